import ArgumentParser
import EngineServer
import FoundationEssentials
import Procedures

/// Options for the addresses, node and TLS settings of the Engine API server.
///
/// All commands share this group. If two groups define an option, the root command's group receives
/// it, whichever subcommand it was passed to.
struct ServeOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Serve the Engine API at unix:///PATH or tcp://HOST:PORT.",
            discussion: "The default for `skep serve` is $XDG_RUNTIME_DIR/skep/docker.sock.",
            valueName: "address"
        )
    )
    var listen: String?

    @OptionGroup private var nodeOption: NodeOption

    var node: String? { nodeOption.name }

    @Option(
        name: .customLong("listen-all"),
        help: ArgumentHelp(
            "Also serve each node's engine at DIR/NAME.sock.",
            valueName: "dir"
        ),
        completion: .directory
    )
    var directory: String?

    @Flag(
        name: .customLong("publish"),
        help: "Open the published ports of services at http://localhost:PORT."
    )
    var isPublishing = false

    @Flag(help: "Use TLS on TCP and require client certificates.")
    var tlsverify = false

    @Option(
        help: ArgumentHelp(
            "CA certificates for verifying clients, with --tlsverify.",
            valueName: "file"
        ),
        completion: .file()
    )
    var tlscacert: String?

    @Option(
        help: ArgumentHelp("Server certificate, with --tlsverify.", valueName: "file"),
        completion: .file()
    )
    var tlscert: String?

    @Option(
        help: ArgumentHelp("Server private key, with --tlsverify.", valueName: "file"),
        completion: .file()
    )
    var tlskey: String?

    func validate() throws {
        let files = [("--tlscacert", tlscacert), ("--tlscert", tlscert), ("--tlskey", tlskey)]
        if tlsverify, let missing = files.first(where: { $0.1 == nil }) {
            throw ValidationError("--tlsverify requires \(missing.0) FILE")
        }
        if !tlsverify, let given = files.first(where: { $0.1 != nil }) {
            throw ValidationError(
                "\(given.0) requires --tlsverify, because skep does not serve TLS without "
                    + "verifying client certificates"
            )
        }
    }

    /// The mutual TLS settings, or `nil` if TLS is disabled.
    var tls: ServerTLS? {
        guard tlsverify, let tlscacert, let tlscert, let tlskey else { return nil }
        return ServerTLS(authority: tlscacert, certificate: tlscert, key: tlskey)
    }
}

/// Parses listen addresses from the command line.
enum ServeAddress {
    /// - Throws: an error with a user-facing message.
    static func parse(_ text: String?, isSecured: Bool = false) throws -> ListenAddress {
        do throws(ListenError) {
            guard let text, !text.isEmpty else {
                return try ListenAddress.standard(ProcessInfo.processInfo.environment)
            }
            return try ListenAddress(text, isSecured: isSecured)
        } catch {
            throw RunError(error)
        }
    }
}

/// The root command consumes `--node`, so a subcommand receives it only through this group.
struct NodeOption: ParsableArguments {
    @Option(
        name: .customLong("node"),
        help: ArgumentHelp(
            "Node whose engine to use. (default: for a volume, the node with its data; for a prune, all nodes; otherwise an available manager)",
            valueName: "hostname"
        )
    )
    var name: String?

    /// Rejects `--node` unless the help of the parsed command lists it.
    static func check(_ arguments: [String], of command: any ParsableCommand) throws {
        let options = arguments.prefix { $0 != "--" }
        guard options.contains(where: { $0 == "--node" || $0.hasPrefix("--node=") }),
            let path = path(to: type(of: command), from: Skep.self)
        else { return }
        let reference = try CommandReference().withDescendants.first { $0.path == path }
        let flags = reference?.optionGroups.flatMap(\.options).flatMap(\.flags) ?? []
        if flags.contains("--node") { return }
        let name = path.joined(separator: " ")
        throw ValidationError("--node does not apply to \(name). See `\(name) --help`.")
    }

    /// Returns `nil` for the parser's own help command.
    private static func path(
        to command: any ParsableCommand.Type,
        from root: any ParsableCommand.Type
    ) -> [String]? {
        if root == command { return [root._commandName] }
        let rest = root.configuration.subcommands.compactMap { path(to: command, from: $0) }.first
        return rest.map { [root._commandName] + $0 }
    }
}
