package import ClusterSession

/// The output of a failed `ssh`, as its cause and the line that shows it.
package struct SSHFailure: Hashable, Sendable {
    package let problem: SSHProblem
    package let message: String

    /// ssh prints these before its last line if it has tried many keys, or has used a jump host.
    ///
    /// They are exact, because a banner or a warning can also mention keys and permissions.
    private static let rejections: [(SSHProblem, [String])] = [
        (.hostKey, ["host key verification failed", "no matching host key type"]),
        (.loginDenied, [": permission denied (", "too many authentication failures"]),
    ]
    /// The first match decides, because a denied socket also names the daemon.
    private static let phrases: [(SSHProblem, [String])] = [
        (
            .socketDenied,
            ["connect: permission denied", "permission denied while trying to connect"]
        ),
        (.noRoute, ["connect to host"]),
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

    package init(_ problem: SSHProblem, _ message: String) {
        self.problem = problem
        self.message = message
    }

    package init(output: String) {
        let lines = output.split(whereSeparator: \.isNewline).map {
            String($0.trimmingPrefix("ssh: "))
        }
        // A jump host's own error is followed by a line that only says that the connection closed.
        let last = lines.last { !Self.isAftermath($0) } ?? lines.last ?? ""
        self =
            lines.reversed().lazy.compactMap { Self($0, by: Self.rejections) }.first
            ?? Self(last, by: Self.phrases) ?? Self(.other, last)
    }

    private init?(_ line: String, by table: [(SSHProblem, [String])]) {
        let text = line.lowercased()
        guard let row = table.first(where: { $0.1.contains { text.contains($0) } }) else {
            return nil
        }
        self.init(row.0, line)
    }

    private static func isAftermath(_ line: String) -> Bool {
        [
            "kex_exchange_identification:", "Connection closed by UNKNOWN",
            "stdio forwarding failed", "Killed by signal",
        ]
        .contains(where: line.hasPrefix)
    }

    var fix: String {
        switch problem {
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
