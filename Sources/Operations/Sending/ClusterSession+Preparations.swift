import Basics
import ClusterSession
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// Shows a status and waits for a moment, or returns `false` to end the wait for a container.
package typealias ExitPause = @Sendable (_ status: String) async -> Bool

extension ClusterSession {
    /// How long an accepted write may take to appear in a snapshot.
    private static var visibilityTimeout: Duration { .seconds(10) }

    /// Sends the writes that must precede a command, and waits until no old container uses its data.
    ///
    /// - Returns: The command with the version that its service then has.
    func prepare(_ admitted: AdmittedCommand, pause: ExitPause) async throws(EngineError)
        -> ClusterCommand
    {
        var written: [ServiceID: Service] = [:]
        func rebased(_ command: ClusterCommand) -> ClusterCommand {
            guard let service = command.service.flatMap({ written[$0] }), let spec = command.spec
            else { return command }
            return service.updating(to: spec)
        }
        for planned in admitted.preparations {
            let write = rebased(planned)
            try await sendPreparation(write)
            guard case .updateService(let id, let version, let spec) = write else { continue }
            // If another client has changed the service too, the next write would revert that.
            guard let service = await service(id, after: version), service.spec.isSameSpec(as: spec)
            else { throw .outOfSequence }
            written[id] = service
        }
        while true {
            let snapshot = await snapshot()
            let command = rebased(admitted.command)
            guard let name = snapshot.store.exitingWriter(before: command, now: snapshot.observed)
            else { return command }
            guard await pause("waiting for \(name) to exit") else {
                throw EngineError(
                    status: 400,
                    message:
                        "stopped waiting for \(name) to exit, so the change was not sent"
                )
            }
        }
    }

    /// Waits until the snapshot shows an accepted write, and returns the service.
    func service(_ id: ServiceID, after version: UInt64) async -> Service? {
        let deadline = ContinuousClock.now + Self.visibilityTimeout
        let newest = await currentVersion(of: id) ?? version + 1
        while .now < deadline, let service = await snapshot().store.service(id) {
            if service.meta.version >= newest { return service }
            await Task { try? await Task.sleep(for: .milliseconds(20)) }.value
        }
        return nil
    }
}
