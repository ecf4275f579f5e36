package import SwarmModel

/// Produces the output of read-only docker commands.
///
/// Inspect commands need the objects' JSON, which the caller loads. ``objects(for:by:)`` lists the
/// objects to load, and ``output(_:by:texts:)`` takes their JSON.
package enum DockerOutput {
    /// Returns whether a command is read-only and handled here.
    package static func covers(_ line: Invocation) -> Bool {
        InspectedKind.isFor(line) || PrintingCommand(line) != nil
    }

    /// Returns the objects whose JSON the command needs from ``ClusterSession/json(of:)``.
    package static func objects(
        for line: Invocation,
        by engine: TargetEngineState
    ) -> [ObjectReference] {
        guard InspectedKind.isFor(line), let inspection = try? Inspection(line, engine: engine)
        else { return [] }
        return inspection.objects.compactMap { object in
            if case .object(let reference, _) = object.finding { return reference }
            return nil
        }
    }

    /// Runs a read-only command.
    ///
    /// - Parameters:
    ///   - line: The command; see ``covers(_:)``.
    ///   - engine: The engine to query.
    ///   - texts: The JSON of the objects from ``objects(for:by:)``, omitting any that no longer
    ///     exist.
    /// - Returns: The output that Docker would print, or `nil` if the command is not handled here.
    package static func output(
        _ line: Invocation,
        by engine: TargetEngineState,
        texts: [ObjectReference: String] = [:]
    ) -> ShellRun.Outcome? {
        do throws(DockerCommandError) {
            if InspectedKind.isFor(line) {
                return try Inspection(line, engine: engine).response(texts)
            }
            return try PrintingCommand(line)?.output(line, by: engine)
        } catch {
            return ShellRun.Outcome(error)
        }
    }
}
