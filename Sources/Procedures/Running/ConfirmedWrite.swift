import Basics
package import ClusterSession
package import Operations
import Sending
import Stacks
package import SwarmModel
import Synchronization

/// A write whose plan a dialog has shown.
///
/// The console follows its effect in the cluster.
package enum ConfirmedWrite: Hashable, Sendable {
    /// `rollbacks` has the specs that the whole plan returns to, so that a canary is never aborted in part.
    case command(AdmittedCommand, RequestOptions, rollbacks: [ServiceSpec])
    case creation(ClusterCommand)
    case editedSpec(ObjectReference, version: UInt64, SpecEdit)

    package func send(to session: any ClusterSession) async throws(EngineError) -> CommandOutcome {
        switch self {
        case .command(let command, let options, let rollbacks):
            let warnings = try await Self.checkImages(of: command, options, rollbacks, in: session)
            var outcome = try await session.send(
                command,
                options: options,
                isRollback: !rollbacks.isEmpty
            )
            outcome.warnings += warnings
            return outcome
        case .creation(let command): return try await session.submit(command)
        case .editedSpec(let reference, let version, let edit):
            return try await session.changeSpecRecorded(of: reference, version: version, by: edit)
        }
    }

    /// Returns the warnings, or throws if the nodes cannot get an image.
    private static func checkImages(
        of command: AdmittedCommand,
        _ options: RequestOptions,
        _ rollbacks: [ServiceSpec],
        in session: any ClusterSession
    ) async throws(EngineError) -> [String] {
        let warnings = Mutex<[String]>([])
        let channel = RunChannel { event in
            if case .line(let text, isWarning: true) = event {
                warnings.withLock { $0.append(text.string) }
            }
        }
        let wait = RolloutWait(session: session, progress: HostingConsole(session, on: channel))
        do {
            if !rollbacks.isEmpty, await !session.snapshot().source.isSimulated {
                try await wait.checkImages(of: rollbacks, accepting: [])
            }
            if options.resolvesImage, !command.isVerbatim, let spec = command.command.spec,
                await ImageResponse(spec.withoutMarker.task.container.image, from: session, options)
                    .rulesOutPull
            {
                try await wait.provideImages(of: [spec], accepting: [])
            }
        } catch {
            throw EngineError(status: 409, message: errorText(error))
        }
        return warnings.withLock { $0 }
    }
}
