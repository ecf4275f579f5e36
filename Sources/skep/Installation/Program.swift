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
            await Skep.main(ExecCommand.separated(Array(CommandLine.arguments.dropFirst())))
        case .metadata: print(DockerPlugin.metadata)
        case .run(let arguments, let environment):
            for (name, value) in environment { setenv(name, value, 1) }
            await Skep.main(ExecCommand.separated(arguments))
        case .refusal(let words): Skep.exit(withError: ValidationError(words))
        }
    }
}
