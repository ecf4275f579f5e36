package import ClusterSession
import Grammar
import Localization
package import Operations
import Reports
package import SwarmModel

/// A request to deploy a stack.
package struct StackCall: Hashable, Sendable {
    package var files: [String]
    package var name: String
    package var options: StackOptions
    package var rollout = RolloutOptions()
    /// Whether the files are read and merged with the rules of `docker compose` (`--rules
    /// compose`).
    package var isForCompose = false
    /// Whether the deployment ends once Swarm has it, unless skep must stay.
    package var isDetached = false
    /// The content of the file named `-` (stdin).
    package var input: String?
    /// Services from another cluster, which are written to the stack file before it is read.
    package var moved: StackSpecs?

    package init(files: [String], name: String, options: StackOptions = StackOptions()) {
        self.files = files
        self.name = name
        self.options = options
    }

    /// Reads the arguments of `skep deploy`, or returns `nil` if the plan page cannot show them.
    init?(_ typed: [String]) {
        // The prompt has also released docker's boolean syntax and --detach, and a file without -c.
        let words = typed.compactMap { word -> String? in
            if ["-d", "--detach", "-q", "--quiet"].contains(word.prefix { $0 != "=" }) {
                return nil
            }
            guard
                let flag = word.wholeMatch(
                    of: #/(--(?:prune|renew|ordered|atomic|force|with-registry-auth))=(true|false)/#
                )
            else { return word }
            return flag.2 == "true" ? String(flag.1) : nil
        }
        let spellings =
            [words]
            + (words.contains("-c")
                ? [] : words.indices.map { Array(words[..<$0] + ["-c"] + words[$0...]) })
        guard let arguments = spellings.lazy.compactMap({ try? DeployArguments(words: $0) }).first
        else { return nil }
        let stack = arguments.stack
        self.init(
            files: stack.input.files.flatMap { $0.split(separator: ",").map(String.init) },
            name: stack.name,
            options: stack.options
        )
        rollout = arguments.rollout
        isForCompose = stack.isForCompose
        isDetached = typed.contains(where: ["-d", "--detach", "--detach=true"].contains)
    }

    static let usage = "deploy -c FILE NAME [FLAGS]"

    /// The equivalent Docker command.
    package var docker: QuotedCommand {
        let names: [QuotedCommand] = files.map { "-c \($0)" }
        var arguments: [QuotedCommand] = ["docker stack deploy"] + names
        if isForCompose {
            // `docker stack deploy` does not accept the output of `docker compose config`.
            arguments = ["skep stack config"] + names + ["| docker stack deploy -c -"]
        }
        if options.prune { arguments.append("--prune") }
        if options.sendsRegistryAuth { arguments.append("--with-registry-auth") }
        if options.resolveImage != .always {
            arguments.append("--resolve-image \(options.resolveImage.rawValue)")
        }
        let command = QuotedCommand.joining(arguments + ["\(name)"])
        if rollout.isStaged || rollout.steps ?? RolloutOptions.noCanary != RolloutOptions.noCanary {
            return command.noting(
                "Docker deploys without waves, canaries and rollback of the stack"
            )
        }
        // Docker cannot update a config or secret, but it creates a new one if the name differs.
        return options.renewsData
            ? command.noting(
                "first set a new name: in the file for each changed config or secret"
            ) : command
    }
}
