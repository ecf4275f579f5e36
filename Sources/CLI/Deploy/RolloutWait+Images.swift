import ClusterSession
import NodeAccess
import Operations
import Stacks
import SwarmModel

// Whether the nodes can pull the images that a rollback returns to.
extension RolloutWait {
    /// Throws if the build of an earlier release is gone, and warns if the nodes may not get it.
    func checkImages(of specs: [ServiceSpec], accepting accepted: [RiskAcceptance]) async throws {
        async let logins = logins(for: specs, sendsLogin: sendsRegistryAuth)
        let warnings = try await NodeEngines.using(session) { engines in
            do throws(EngineError) {
                return try await BuildCheck(session: session, engines: engines).warnings(
                    for: specs,
                    accepting: accepted
                )
            } catch {
                throw CLIError(error.message)
            }
        }
        for warning in warnings { progress.warn(warning) }
        for (spec, login) in zip(specs, await logins) {
            if let warning = login.warning(for: spec) { progress.warnOnce(warning) }
        }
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
