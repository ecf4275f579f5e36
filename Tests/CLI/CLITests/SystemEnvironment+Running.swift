import Procedures

@testable import CLI

extension SystemEnvironment {
    /// Runs a subcommand in this process without any confirmation, and returns its exit code.
    func run(_ words: [String], on channel: RunChannel) async -> Int32 {
        await runSubcommand(words, in: HostingConsole(session, on: channel)).rawValue
    }
}
