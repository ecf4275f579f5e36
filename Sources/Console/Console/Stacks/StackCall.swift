package import ClusterSession
import Localization
package import Operations
package import Reports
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
    /// The content of the file named `-` (stdin).
    package var input: String?
    /// Services from another cluster, which are written to the stack file before it is read.
    package var moved: StackSpecs?

    package init(files: [String], name: String, options: StackOptions = StackOptions()) {
        self.files = files
        self.name = name
        self.options = options
    }

    /// Parses `[FLAGS] FILE[,FILE…] NAME`, or Docker's form `[FLAGS] -c FILE… NAME`.
    ///
    /// - Throws: A usage error, with Docker's message if Docker has an equivalent.
    init(_ arguments: [String]) throws(CommandRejection) {
        self.init(files: [], name: "")
        var rest = arguments[...]
        var plain: [String] = []
        while let word = rest.popFirst() {
            guard word.hasPrefix("-"), word != "-" else {
                plain.append(word)
                continue
            }
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            func value() throws(CommandRejection) -> String {
                if parts.count > 1 { return parts[1] }
                guard let next = rest.popFirst() else {
                    throw CommandRejection("flag needs an argument: \(word)")
                }
                return next
            }
            switch parts[0] {
            case "-c", "--compose-file": files += Self.list(try value())
            case "--rules":
                let text = try value()
                guard ["stack", "compose"].contains(text) else {
                    throw CommandRejection(
                        "invalid option \(text) for flag --rules: expected stack or compose"
                    )
                }
                isForCompose = text == "compose"
            case "--prune": options.prune = try Self.flag(parts)
            case "--with-registry-auth": options.sendsRegistryAuth = try Self.flag(parts)
            case "--renew": options.renewsData = try Self.flag(parts)
            case "--canary", "--steps": rollout.steps = try value()
            case "--bake": rollout.bake = try CanaryCommands.bake(try value())
            case "--gate": rollout.gates.append(try value())
            case "--ordered": rollout.isOrdered = try Self.flag(parts)
            case "--atomic": rollout.isAtomic = try Self.flag(parts)
            case "--force": rollout.isForced = try Self.flag(parts)
            case "--resolve-image":
                let text = try value()
                guard let resolution = ImageResolution(rawValue: text) else {
                    throw CommandRejection("invalid option \(text) for flag --resolve-image")
                }
                options.resolveImage = resolution
            // Ignore these flags, because the console never blocks and always shows progress on a
            // page.
            case "-d", "--detach", "-q", "--quiet": _ = try Self.flag(parts)
            default: throw CommandRejection("unknown flag: \(parts[0])")
            }
        }
        if files.isEmpty, !plain.isEmpty { files = Self.list(plain.removeFirst()) }
        guard plain.count == 1, !files.isEmpty else {
            throw CommandRejection("usage: \(Self.usage)")
        }
        name = plain[0]
    }

    static let usage = "deploy [FLAGS] FILE[,FILE…] NAME"

    private static func list(_ text: String) -> [String] {
        text.split(separator: ",").map(String.init)
    }

    private static func flag(_ parts: [String]) throws(CommandRejection) -> Bool {
        guard parts.count > 1 else { return true }
        guard let value = Bool(parts[1]) else {
            throw CommandRejection(
                "invalid argument \"\(parts[1])\" for \"\(parts[0])\" flag: expected true or false"
            )
        }
        return value
    }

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
            return command.commented(
                "Docker deploys without waves, canaries and rollback of the stack"
            )
        }
        // Docker cannot update a config or secret, but it creates a new one if the name differs.
        return options.renewsData
            ? command.commented(
                "first set a new name: in the file for each changed config or secret"
            ) : command
    }
}
