package import ClusterSession
package import SwarmModel

/// A stack that is to be deployed, as the user calls for it.
package struct StackCall: Hashable, Sendable {
    package var files: [String]
    package var name: String
    package var options: StackOptions
    /// Whether the files are read, and merged, as `docker compose` does (`--rules compose`).
    package var isForCompose = false
    /// What `-` stands for among the files.
    package var input: String?
    /// Another cluster's services, which are written as the file before that is read.
    package var moved: StackSpecs?

    package init(files: [String], name: String, options: StackOptions = StackOptions()) {
        self.files = files
        self.name = name
        self.options = options
    }

    /// Reads `[FLAGS] FILE[,FILE…] NAME`, or the same as docker has it: `[FLAGS] -c FILE… NAME`.
    ///
    /// - Throws: what is wrong, in docker's words where it has some.
    init(_ words: [String]) throws(CommandRefusal) {
        self.init(files: [], name: "")
        var rest = words[...]
        var plain: [String] = []
        while let word = rest.popFirst() {
            guard word.hasPrefix("-"), word != "-" else {
                plain.append(word)
                continue
            }
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            func value() throws(CommandRefusal) -> String {
                if parts.count > 1 { return parts[1] }
                guard let next = rest.popFirst() else {
                    throw CommandRefusal("flag needs an argument: \(word)")
                }
                return next
            }
            switch parts[0] {
            case "-c", "--compose-file": files += Self.list(try value())
            case "--rules":
                let text = try value()
                guard ["stack", "compose"].contains(text) else {
                    throw CommandRefusal(
                        "invalid option \(text) for flag --rules: stack or compose"
                    )
                }
                isForCompose = text == "compose"
            case "--prune": options.prune = try Self.flag(parts)
            case "--with-registry-auth": options.sendsRegistryAuth = try Self.flag(parts)
            case "--renew": options.renewsData = try Self.flag(parts)
            case "--resolve-image":
                let text = try value()
                guard let resolution = ImageResolution(rawValue: text) else {
                    throw CommandRefusal("invalid option \(text) for flag --resolve-image")
                }
                options.resolveImage = resolution
            // A console never waits, and says what it does on a page.
            case "-d", "--detach", "-q", "--quiet": _ = try Self.flag(parts)
            default: throw CommandRefusal("unknown flag: \(parts[0])")
            }
        }
        if files.isEmpty, !plain.isEmpty { files = Self.list(plain.removeFirst()) }
        guard plain.count == 1, !files.isEmpty else {
            throw CommandRefusal("usage: \(Self.usage)")
        }
        name = plain[0]
    }

    static let usage = "deploy [FLAGS] FILE[,FILE…] NAME"

    private static func list(_ text: String) -> [String] {
        text.split(separator: ",").map(String.init)
    }

    private static func flag(_ parts: [String]) throws(CommandRefusal) -> Bool {
        guard parts.count > 1 else { return true }
        guard let value = Bool(parts[1]) else {
            throw CommandRefusal(
                "invalid argument \"\(parts[1])\" for \"\(parts[0])\" flag: it is true or false"
            )
        }
        return value
    }

    /// The same on docker's command line.
    package var docker: QuotedCommand {
        let names: [QuotedCommand] = files.map { "-c \($0)" }
        var words: [QuotedCommand] = ["docker stack deploy"] + names
        if isForCompose {
            // Docker does not take what `docker compose config` prints.
            words = ["skep stack config"] + names + ["| docker stack deploy -c -"]
        }
        if options.prune { words.append("--prune") }
        if options.sendsRegistryAuth { words.append("--with-registry-auth") }
        if options.resolveImage != .always {
            words.append("--resolve-image \(options.resolveImage.rawValue)")
        }
        let command = QuotedCommand.joining(words + ["\(name)"])
        // Docker changes no config or secret; it makes one that has another name.
        return options.renewsData
            ? command.commented("with a new name: in the file for what has changed") : command
    }
}
