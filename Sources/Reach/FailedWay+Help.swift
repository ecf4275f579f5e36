import Console
import EngineClient

extension FailedWay {
    /// Why a way led nowhere, in the words of whoever refused, and what would help.
    init(_ failure: AttachFailure, on target: EngineTarget) {
        let reason =
            switch failure {
            case .noShell(_, let why), .unreachable(_, let why), .refusedCertificate(_, let why),
                .noEngine(_, let why):
                why
            default: "\(failure)"
            }
        var help: LocalizedText = ""
        if case .ssh(let destination) = target.address { help = Self.help(reason, destination) }
        self.init(address: "\(target.address)", reason: reason, help: help)
    }

    /// What a user types so that `ssh` lets skep in without a question.
    private static func help(_ complaint: String, _ destination: SSHDestination) -> LocalizedText {
        let words = complaint.lowercased()
        let line = destination.typed
        if words.contains("host key") {
            return "\(line)  shows its key, and remembers it once you have agreed"
        }
        if words.contains("docker daemon socket") || words.contains("docker.sock") {
            return
                "\(line)  and join the group docker there, or name another user: nodes: in config.yml"
        }
        if words.contains("permission denied") || words.contains("too many authentication") {
            let copy = line.replacing("ssh ", with: "ssh-copy-id ", maxReplacements: 1)
            return "\(copy)  lets your key in; ssh-add unlocks one that has a passphrase"
        }
        if words.contains("not found") {
            return
                "there is no docker command for this user there: install it, or name another way: nodes: in config.yml"
        }
        if words.contains("resolve") || words.contains("no route") || words.contains("no answer") {
            return "if it has another address from here, name it: nodes: in config.yml"
        }
        return "\(line) docker version  shows more"
    }
}
