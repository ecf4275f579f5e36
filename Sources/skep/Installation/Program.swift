import ArgumentParser
import Glibc

/// The entry point, both for direct invocation and as a Docker CLI plugin.
@main
enum Program {
    static func main() async {
        MemoryRelease.begin()
        OpenFiles.raiseLimit()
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
        case .refusal(let words): Skep.exit(withError: ValidationError(words))
        }
    }

    private static func run(_ arguments: [String]) async {
        do {
            var command = try await Skep.asyncParseAsRoot(ExecCommand.separated(arguments))
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch {
            guard let page = HelpPage(requestedBy: error) else { Skep.exit(withError: error) }
            print(page.text)
        }
    }
}
