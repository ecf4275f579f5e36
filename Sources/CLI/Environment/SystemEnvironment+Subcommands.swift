import ArgumentParser
import Basics
import Procedures

extension SystemEnvironment {
    /// Runs a typed line with the shell's parser, and returns its exit code.
    func runSubcommand(_ arguments: [String], in console: HostingConsole) async -> SkepExitCode {
        do {
            let words = TypedCommand(arguments).arguments
            var parsed = try Skep.parseAsRoot(words)
            try NodeOption.check(words, of: parsed)
            if let command = parsed as? any ScriptCommand {
                try await command.run(in: console)
            } else {
                // These are the requests for help, which throw their text.
                try parsed.run()
            }
            return .done
        } catch {
            if Task.isCancelled { return .interrupted }
            let code = Skep.exitCode(for: error)
            let message = Skep.message(for: error)
            if code == .validationFailure || error.isMistypedName {
                let hint = TypedCommand(arguments).unknownCommand?.message ?? message
                console.channel.report(
                    .rejected(SafeText(sanitizing: hint.replacing("\n", with: " ")))
                )
            } else if !message.isEmpty {
                console.write(message, isWarning: !code.isSuccess)
            }
            return SkepExitCode(rawValue: code.rawValue) ?? .failed
        }
    }
}
