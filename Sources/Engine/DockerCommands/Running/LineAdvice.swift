import SwarmModel
import SwarmStore

/// Adds advice to errors whose own message is not actionable in skep.
enum LineAdvice {
    /// - Parameters:
    ///   - failure: The error.
    ///   - line: The failed command; `nil` if it could not be parsed.
    ///   - directory: The working directory for relative paths.
    /// - Returns: A line of advice, or `nil` if the error is sufficient.
    static func text(
        after failure: DockerCommandError,
        of line: Invocation?,
        in directory: String
    ) -> String? {
        let isInSwarm = failure.message.contains("already part of a swarm")
        switch line?.command {
        case ["swarm", "init"] where isInSwarm:
            return "The current cluster is already a swarm. Run 'docker node ls' to list its nodes."
        case ["swarm", "join"] where isInSwarm:
            return "All machines have already joined the swarm. Run 'docker node ls' to list them."
        case ["image", "pull"]: return "Nodes pull the images for their tasks automatically."
        case ["network", "connect"], ["network", "disconnect"]:
            let flag = line?.command.last == "connect" ? "add" : "rm"
            return
                "For a service, use 'docker service update --network-\(flag) NETWORK SERVICE'."
        default: break
        }
        guard let path = failure.message.firstMatch(of: /open (.+): no such file or directory/)?.1,
            !path.hasPrefix("/"), !path.hasPrefix("~")
        else { return nil }
        return "Paths are relative to \(directory). Use 'cd DIRECTORY' to change the directory."
    }

    /// Lists the nodes behind each name that Docker rejected as ambiguous.
    static func namesakes(in errors: String, store: Store) -> String {
        errors.matches(of: /node (\S+) is ambiguous/).map { match in
            let nodes = store.nodesSharing(name: String(match.1)).map(\.idAndStatus)
            return nodes.isEmpty ? "" : "Use an ID: \(nodes.joined(separator: ", "))\n"
        }.joined()
    }
}
