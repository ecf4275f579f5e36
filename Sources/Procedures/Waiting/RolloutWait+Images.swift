import ClusterSession
import NodeAccess
import Operations
import Sending
import Stacks
import SwarmModel

// Whether the nodes can get the images of a release or a rollback.
extension RolloutWait {
    /// Throws if the build of an earlier release is gone, and warns if the nodes may not get it.
    func checkImages(
        of specs: [ServiceSpec],
        accepting accepted: [RiskAcceptance],
        isDryRun: Bool = false
    ) async throws {
        async let logins = logins(for: specs, sendsLogin: sendsRegistryAuth)
        let warnings = try await NodeEngines.using(session) { engines in
            do throws(EngineError) {
                return try await BuildCheck(session: session, engines: engines).warnings(
                    for: specs,
                    accepting: accepted
                )
            } catch {
                throw RunError(refusing: error.message)
            }
        }
        for warning in warnings { progress.warn(warning) }
        let denied = zip(specs, await logins).filter { [.stored, .rejected].contains($0.1) }
        try await provideImages(of: denied.map(\.0), accepting: accepted, isDryRun: isDryRun)
        for (spec, login) in denied { login.warning(for: spec).map(progress.warnOnce) }
    }

    /// Pulls the images that the nodes cannot pull by themselves, or throws.
    ///
    /// See ``ImageCheck``.
    func provideImages(
        of specs: [ServiceSpec],
        accepting accepted: [RiskAcceptance],
        isDryRun: Bool = false
    ) async throws {
        if specs.isEmpty { return }
        if !isDryRun { try await session.writeGate.check() }
        let warnings = try await NodeEngines.using(session) { engines in
            do throws(EngineError) {
                return try await ImageCheck(session: session, engines: engines, isDryRun: isDryRun)
                    .warnings(for: specs, accepting: accepted, onPull: progress.note)
            } catch {
                try Task.checkCancellation()
                throw RunError(refusing: error.message)
            }
        }
        warnings.forEach(progress.warnOnce)
    }

    /// Reports the services to which Swarm's automatic rollback has given their earlier credentials.
    func warnOfCredentials(restoredWith specs: [ServiceSpec]) async {
        for (spec, login) in zip(specs, await logins(for: specs, sendsLogin: false))
        where login == .stored {
            progress.warnOnce(
                "\(spec.name): Swarm's rollback has restored the earlier registry credentials, which may have expired. "
                    + "To send yours, run docker service update --with-registry-auth \(spec.name)."
            )
        }
    }

    /// Other updates keep the stored credentials, because new ones can make Swarm replace every task.
    func requestOptions(for command: ClusterCommand, isStackSpec: Bool) -> RequestOptions {
        // Apart from a stack's specs, only a rollback creates a service.
        let isCreation = if case .createService = command { true } else { false }
        let isStackSpec = isStackSpec && command.spec != nil
        let startsTasks = isStackSpec || isCreation || command.startsRollback
        return RequestOptions(
            sendsRegistryAuth: sendsRegistryAuth && startsTasks,
            replacesSpec: isStackSpec
        )
    }

    private func logins(for specs: [ServiceSpec], sendsLogin: Bool) async -> [RollbackLogin] {
        // Each lookup needs an SSH session, and sshd allows ten per connection by default.
        await specs.mapAtOnce(atMost: 3) { [session] in
            await RollbackLogin(for: $0, sendsLogin: sendsLogin, in: session)
        }
    }
}
