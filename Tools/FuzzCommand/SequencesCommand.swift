import Agreement
import ArgumentParser
import Foundation

/// `skep-simulate sequences`: plays every short sequence of ordinary actions in this process.
struct SequencesCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sequences",
        abstract:
            "Play every short sequence of actions on each kind of service, and check the guarantees."
    )

    @Option(help: "Number of actions in the longest sequences.")
    var length = 2

    @Option(
        help:
            "Play only the sequences that start with this text, such as `database` or `web past; stop`."
    )
    var slice = ""

    @Option(help: "Play this sequence with its trace, such as `database new; stop start`.")
    var sequence: String?

    @Option(help: "File with the expected failures. (default: none)")
    var expected: String?

    @OptionGroup var planted: FlawOptions

    func run() throws {
        let text = try expected.map { try String(contentsOfFile: $0, encoding: .utf8) }
        let run = SequenceRun(
            length: length,
            flaw: try planted.chosen(),
            expected: try SequenceRun.expectedFailures(in: text ?? "")
        )
        let single = try sequence.map(ActionSequence.init)
        let beginnings = try beginnings()
        MaintenanceFile.prepare()
        // The other subcommands block their threads, so the program itself is synchronous.
        Task {
            do {
                let hasPassed =
                    if planted.flaws { try await run.findFlaws() } else if let single {
                        try await run.trace(single)
                    } else {
                        try await run.run(beginnings)
                    }
                Self.exit(withError: hasPassed ? nil : ExitCode(1))
            } catch {
                Self.exit(withError: error)
            }
        }
        dispatchMain()
    }

    private func beginnings() throws -> [ActionSequence] {
        if let chosen = try? ActionSequence(slice), !chosen.actions.isEmpty { return [chosen] }
        let all = SequenceStack.allCases.flatMap { stack in
            ActionSequence.Start.allCases.flatMap { start in
                stack.actions.map { ActionSequence(stack: stack, start: start, actions: [$0]) }
            }
        }
        let chosen = all.filter { $0.description.hasPrefix(slice) }
        if chosen.isEmpty { throw ValidationError("no sequence starts with \"\(slice)\"") }
        return chosen
    }
}
