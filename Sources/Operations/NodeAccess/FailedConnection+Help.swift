import ClusterSession
import EngineClient
import Localization
import NodeCalls

extension FailedConnection {
    /// Creates a failure with the original error message and a suggested fix.
    init(_ failure: AttachError, on target: EngineTarget) {
        let reason =
            switch failure {
            case .noShell(_, let ssh): ssh.message
            case .unreachable(_, let why), .refusedCertificate(_, let why),
                .noEngine(_, let why):
                why
            default: "\(failure)"
            }
        self.init(address: "\(target.address)", reason: reason)
        guard case .ssh(let destination) = target.address else { return }
        if case .noShell(_, let ssh) = failure { sshProblem = ssh.problem }
        help = Self.help(sshProblem ?? .other, destination)
    }

    /// Returns the steps that let skep log in with `ssh` without a prompt.
    private static func help(_ problem: SSHProblem, _ destination: SSHDestination) -> LocalizedText
    {
        let line = destination.typed
        switch problem {
        case .hostKey: return "\(line)  shows the host key and saves it when you accept"
        case .socketDenied:
            return
                "\(line)  and add the user to the docker group, or set another user under nodes: in config.yml"
        case .loginDenied:
            let copy = line.replacing("ssh ", with: "ssh-copy-id ", maxReplacements: 1)
            return
                "if your key has a passphrase, run ssh-add; if the node has no such account, set user: under nodes: in config.yml; otherwise install the key with \(copy)"
        case .noDocker:
            return
                "docker was not found for this user on the node: install it, or set another connection under nodes: in config.yml"
        case .noRoute:
            return "if the node is reachable at another address, set it under nodes: in config.yml"
        case .noDaemon, .other: return "\(line) docker version  shows the full error"
        }
    }
}

extension UnreachedNode {
    /// Suggests the attached manager as a jump host, where this machine has no route to the node.
    func offeringJump(through manager: EngineAddress?) -> UnreachedNode {
        guard case .ssh(var jump)? = manager else { return self }
        jump.socket = nil
        var failure = self
        for index in attempts.indices where attempts[index].sshProblem == .noRoute {
            failure.attempts[index].help =
                "to connect through the manager, add \"*\": {jump: \"\(jump)\"} under nodes: in config.yml"
        }
        return failure
    }
}
