import ArgumentParser
@testable import CLI
import Testing

/// Tests the content and layout of `--help`.
struct HelpTests {
    private func help(_ command: CommandReference?) throws -> [String] {
        HelpPage(try #require(command)).text.split(separator: "\n").map { String($0) }
    }

    /// Parses with the subcommand's own type, which is much faster than starting at the root.
    private func parse(_ arguments: [String]) throws -> any ParsableCommand {
        var (type, rest): (any ParsableCommand.Type, _) = (Skep.self, arguments[...])
        while let child = type.configuration.subcommands.first(where: {
            ([$0._commandName] + $0.configuration.aliases).contains(rest.first ?? "")
        }) {
            (type, rest) = (child, rest.dropFirst())
        }
        return try type.parseAsRoot(Array(rest))
    }

    /// Splits a command line at the spaces that are outside quotes.
    private func arguments(of line: String) -> [String] {
        line.matches(of: #/"[^"]*"|'[^']*'|\S+/#).map { match in
            String(match.output).filter { $0 != "\"" && $0 != "'" }
        }
    }

    @Test func `every command has examples, and they parse`() throws {
        for command in try CommandReference().withDescendants {
            #expect(!command.examples.isEmpty, "\(command.path)")
            for example in command.examples {
                let argv = arguments(of: example)
                guard argv.first == "skep", !argv.contains("|"), !argv.contains(">") else {
                    continue
                }
                do {
                    _ = try parse(ExecCommand.separated(Array(argv.dropFirst())))
                } catch {
                    // `maintenance` looks for `--` in the process's own arguments, so its last
                    // check fails in a test.
                    let message = Skep.message(for: error)
                    let isLastCheck =
                        argv.contains("maintenance") && argv.contains("--")
                        && message.hasPrefix("a command is required")
                    #expect(isLastCheck, "\(example): \(message)")
                }
            }
        }
    }

    @Test func `the root help lists the command groups before any option`() throws {
        let lines = try help(CommandReference())
        let firstOption = try #require(lines.firstIndex { $0.hasPrefix("  -") })
        let titles = lines[..<firstOption].filter { $0.hasSuffix(" commands:") }
        #expect(titles.count > 1)
        #expect(titles == Skep.configuration.groupedSubcommands.map { "\($0.name) commands:" })
    }

    @Test func `a command's own options come first, and inapplicable options are omitted`() throws {
        let root = try CommandReference()
        let lines = try help(root.child(named: "status"))
        let starts = [
            "Options:", "  --checks", "Output options:", "  --format", "Cluster options:",
        ]
        let rows = starts.compactMap { start in lines.firstIndex { $0.hasPrefix(start) } }
        #expect(rows.count == starts.count)
        #expect(rows == rows.sorted())
        #expect(lines.allSatisfy { !$0.contains("--seed") })
        #expect(try help(root.child(named: "demo")).contains { $0.hasPrefix("  --seed") })
    }

    @Test func `every command's help fits in 80 columns`() throws {
        for command in try CommandReference().withDescendants {
            let lines = try help(command)
            let usage = "Usage: \(command.path.joined(separator: " ")) ["
            #expect(lines.contains { $0.hasPrefix(usage) }, "\(usage)")
            #expect(lines.filter { $0.count > 80 } == [])
        }
    }

    @Test(arguments: [
        ("status --se", ""), ("demo --se", "--seed"), ("--context prod drain --sa", "--safe"),
        ("-H tcp://a:1 rollout un", "undo"), ("deploy -c a", ":file"),
        ("deploy --rules=c", "--rules=compose"),
        ("demo --theme nor", "nord"),
    ])
    func `completes the last word`(line: String, expected: String) async throws {
        let lines = try await ShellCompletion(line.split(separator: " ").map(String.init)).lines()
        #expect(lines.map { $0.prefix { $0 != "\t" } }.joined(separator: " ") == expected)
    }

    @Test func `renamed commands keep their old names as aliases`() throws {
        #expect(try parse(["reach"]) is AccessCommand)
        #expect(try parse(["forward", "web", "80"]) is ForwardCommand)
        #expect(try parse(["completions", "bash"]) is CompletionsCommand)
    }

    @Test func `--help prints the page of the named subcommand`() throws {
        var command = try Skep.parseAsRoot(["rollout", "undo", "--help"])
        let error = try #require(throws: (any Error).self) { try command.run() }
        #expect(HelpPage(requestedBy: error)?.text.contains("Usage: skep rollout undo [") == true)
    }
}
