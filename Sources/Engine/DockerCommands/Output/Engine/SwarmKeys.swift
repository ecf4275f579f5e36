import SwarmModel
import SwarmStore

/// Implements the read-only forms of `swarm join-token` and `swarm unlock-key`.
struct SwarmKeys {
    let engine: TargetEngineState

    func joinToken(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let role = line.arguments.first ?? ""
        guard let desired = NodeRole(rawValue: role) else {
            throw DockerCommandError("unknown role \(role)")
        }
        try check()
        guard let tokens = engine.store.cluster.joinTokens else {
            throw DockerCommandError(
                "Error response from daemon: the join tokens are not available"
            )
        }
        let token = desired == .worker ? tokens.worker : tokens.manager
        if line.isOn("quiet") { return ShellRun.Outcome(output: token + "\n") }
        return ShellRun.Outcome(
            output: CommandReply.joining(as: desired, via: engine.node, engine.store)
        )
    }

    func unlockKey(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        try check()
        guard let key = engine.store.cluster.unlockKey, !key.isEmpty else {
            throw DockerCommandError("no unlock key is set")
        }
        if line.isOn("quiet") { return ShellRun.Outcome(output: key + "\n") }
        return ShellRun.Outcome(output: CommandReply.advice(on: key))
    }

    private func check() throws(DockerCommandError) {
        do throws(EngineError) { try engine.requireManager() } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }
}
