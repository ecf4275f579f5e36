import ArgumentParser
import Basics
import Glibc
import Grammar
import NodeAccess
import Operations
import Procedures
import Stacks
import Synchronization

/// The entry point, both for direct invocation and as a Docker CLI plugin.
package enum Program {
    @MainActor
    package static func main() async {
        MemoryRelease.begin()
        OpenFiles.raiseLimit()
        OperationOwner.signReleases()
        NodeEngines.connect(by: UserConfig.engines)
        let commands = Skep.configuration.subcommands.flatMap { command -> [String] in
            [command._commandName] + command.configuration.aliases
        }
        switch DockerPlugin.call(CommandLine.arguments, commands: commands + ["help"]) {
        case nil:
            await run(Array(CommandLine.arguments.dropFirst()))
        case .metadata: print(DockerPlugin.metadata)
        case .run(let arguments, let environment):
            for (name, value) in environment { setenv(name, value, 1) }
            await run(arguments)
        case .rejection(let message): StandardOutput.exit(with: ValidationError(message))
        }
    }

    private static func run(_ arguments: [String]) async {
        // ArgumentParser handles `--version` itself and ignores other flags.
        if arguments.sorted() == ["--verbose", "--version"] { return print(BuildInfo.details) }
        if arguments.first == "__complete" {
            for line in (try? await ShellCompletion(Array(arguments.dropFirst())).lines()) ?? [] {
                print(line)
            }
            return
        }
        let typed = TypedCommand(arguments)
        do {
            let words = ExecCommand.separated(typed.arguments)
            let command = try await Skep.asyncParseAsRoot(words)
            try NodeOption.check(words, of: command)
            try await run(command)
        } catch {
            if let completion = NameCompletion.requested.withLock({ $0 }) {
                // ArgumentParser's own script for zsh drops the last line, which is in the message.
                let lines =
                    await completion.names() + [Skep.message(for: error)].filter { !$0.isEmpty }
                return print(lines.joined(separator: "\n"))
            }
            let isUsage = Skep.exitCode(for: error) == .validationFailure
            if isUsage, let unknown = typed.unknownCommand { StandardOutput.exit(with: unknown) }
            guard let page = HelpPage(requestedBy: error) else { StandardOutput.exit(with: error) }
            print(page.text)
        }
    }

    private static func run(_ command: any ParsableCommand) async throws {
        var command = command
        if !(command is ConfigCheckCommand) {
            for note in UserConfig.load().notes {
                StandardOutput.writeError(
                    TerminalText(SafeText(sanitizing: "skep: \(note)")) + "\n"
                )
            }
        }
        do {
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch  where !(error is ExitCode) && Skep.exitCode(for: error) == .failure {
            // ArgumentParser would print Swift's dump of the error.
            throw RunError(error)
        }
    }
}
