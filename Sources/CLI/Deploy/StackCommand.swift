import ArgumentParser
import Basics
import Compose
import Grammar
import Procedures
import SwarmModel

/// `skep stack`: the commands for Compose files and whole stacks.
struct StackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stack",
        abstract: "Inspect Compose files, or export, stop, start or remove a stack.",
        discussion: """
            Use `skep plan` to compare Compose files with a running stack, and `skep deploy` to \
            deploy them.

            Examples:
              skep stack config -c base.yml -c prod.yml
              skep stack stop staging
            """,
        subcommands: [
            StackSpecsCommand.self, StackConfigCommand.self, StackExportCommand.self,
            StackStopCommand.self, StackStartCommand.self, StackRemoveCommand.self,
        ]
    )

    /// Prints the result of `work`.
    ///
    /// If it throws, prints the error to stderr and exits with 1.
    fileprivate static func complaining(
        in console: HostingConsole?,
        _ work: (ProgressLine) throws -> String
    ) throws {
        let progress = ProgressLine(in: console)
        do {
            try progress.write(TerminalText(work(progress)))
        } catch {
            progress.writeError(errorText(error))
            throw ExitCode.failure
        }
    }
}

/// `skep stack config -c FILE…`: merges Compose files into one.
struct StackConfigCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Merge Compose files and print the result.",
        discussion: """
            Merges the files by the rules of `docker compose`. You can pipe the output to \
            `docker stack deploy`, which rejects the output of `docker compose config` because \
            of its top-level name and quoted ports.

            Examples:
              skep stack config -c base.yml -c prod.yml
              skep stack config -c a.yml -c b.yml | docker stack deploy -c - shop
            """
    )

    @OptionGroup var input: StackFileOptions

    func run(in console: HostingConsole?) async throws {
        try StackCommand.complaining(in: console) { _ in
            try ComposeLoader.config(StackFiles.input(input.files, .compose))
        }
    }
}

/// `skep stack specs -c FILE… NAME`: prints the objects that a deployment would create.
struct StackSpecsCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "specs",
        abstract: "Print the API requests of a deployment as JSON.",
        discussion: """
            Prints each network, secret, config and service as {"POST": path, "body": spec}. \
            `docker stack deploy` sends the same requests for a new stack. An object's ID is \
            shown as "id-of-" followed by its name. The output includes secret data.

            Examples:
              skep stack specs -c stack.yml shop
              skep stack specs -c base.yml -c prod.yml --rules compose shop
            """
    )

    @OptionGroup var input: StackFileOptions

    @Option(
        help: ArgumentHelp(
            """
            Read the files as `docker stack deploy` does (stack), or as `docker compose config` \
            does (compose), which also loads the .env file next to the first file.
            """,
            valueName: "mode"
        )
    )
    var rules: StackRules = .stack

    @Argument(help: ArgumentHelp("Name of the stack.", valueName: "stack"))
    var name: String

    func run(in console: HostingConsole?) async throws {
        try StackCommand.complaining(in: console) { progress in
            let stack = try StackFiles.load(input.files, rules: rules)
            for warning in stack.warnings { progress.writeError(warning.message) }
            let requests = try stack.requests(of: StackName(name)) { "id-of-\($0)" }
            let list = requests.map { request in
                JSONValue.object([
                    .init(key: "POST", value: .string(request.path)),
                    .init(key: "body", value: request.body),
                ])
            }
            return try OrderedJSON.indented(JSONValue.array(list).sorted) + "\n"
        }
    }
}

extension JSONValue {
    /// The value with its object keys sorted recursively.
    fileprivate var sorted: JSONValue {
        switch self {
        case .object(let members):
            .object(
                members.map { Member(key: $0.key, value: $0.value.sorted) }.sorted {
                    $0.key < $1.key
                }
            )
        case .array(let elements): .array(elements.map(\.sorted))
        case .null, .bool, .number, .string: self
        }
    }
}
