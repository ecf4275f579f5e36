/// The cause of a failed `ssh` connection, as far as its error message shows.
package enum SSHProblem: Sendable {
    case hostKey
    /// In batch mode, a key with a passphrase gives the same message as an unknown key.
    case loginDenied
    case socketDenied, noDaemon, noDocker, noRoute, other

    /// The first match decides, because a denied socket also reports "permission denied".
    private static let phrases: [(SSHProblem, [String])] = [
        (.hostKey, ["host key"]),
        (
            .socketDenied,
            ["connect: permission denied", "permission denied while trying to connect"]
        ),
        // The message can start with an address that ends in docker.sock.
        (.loginDenied, ["permission denied (", "too many authentication"]),
        (.noDaemon, ["docker.sock", "docker daemon"]),
        (.loginDenied, ["permission denied", "passphrase"]),
        (.noDocker, ["not found"]),
        (
            .noRoute,
            [
                "resolve", "no route", "no answer", "timed out", "is unreachable",
                "connection refused",
            ]
        ),
    ]

    package init(message: String) {
        let text = message.lowercased()
        self = Self.phrases.first { $0.1.contains { text.contains($0) } }?.0 ?? .other
    }

    /// Whether another login fails in the same way until the user changes something.
    package var isRejection: Bool { self == .hostKey || self == .loginDenied }

    var fix: String {
        switch self {
        case .hostKey: "Log in once with ssh to check the host key"
        case .loginDenied:
            "The login must work without a prompt. If your key has a passphrase, load it with ssh-add"
        case .socketDenied:
            "The login works, but the user may not open the docker socket. Add the user to the docker group on that host"
        case .noDaemon: "The login works. Start the Docker daemon on that host"
        case .noDocker: "The login works, but the docker CLI is not in the user's PATH on that host"
        case .noRoute, .other: "The login must work without a prompt"
        }
    }
}
