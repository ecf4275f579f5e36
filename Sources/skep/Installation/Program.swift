import ArgumentParser
import Glibc

/// Where the program begins, whether a shell has started it or the docker command.
@main
enum Program {
    static func main() async {
        MemoryRelease.begin()
        OpenFiles.raiseLimit()
        let commands = Skep.configuration.subcommands.compactMap { $0.configuration.commandName }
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
