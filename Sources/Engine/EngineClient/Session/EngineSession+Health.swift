package import Basics
import ClusterSession
import SwarmModel

extension EngineSession {
    private static let healthLines = 5

    /// Returns the latest health check output of a task's container.
    ///
    /// Only the engine of the container's node has this output.
    ///
    /// - Returns: the last lines, or `nil` if this engine does not have the container.
    package func healthOutput(of task: TaskID) async -> [String]? {
        guard let container = try? ownContainer(of: task, "the task's container"),
            let bytes = try? await connection.send(
                EngineRequest(.get, "/containers/\(container)/json")
            ),
            let response = try? JSONValue(bytes: bytes),
            let probe = response["State"]?["Health"]?["Log"]?.elements.last
        else { return nil }
        let output = probe["Output"]?.text ?? ""
        return output.split(whereSeparator: \.isNewline).suffix(Self.healthLines).map(String.init)
    }
}
