import Agreement
import ArgumentParser
import Foundation

/// `skep-simulate random-user`: looks for crashes and hangs in the console of a skep binary.
struct RandomUserCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "random-user",
        abstract: "Use the console of a skep binary at random."
    )

    private static let actionsPerSeed = 1_000

    @Argument(help: "Path of the skep binary to test.")
    var binary: String

    @OptionGroup var selection: SeedOptions

    func run() throws {
        let path = URL(filePath: binary).path
        let seeds = try selection.seed.map { $0...$0 } ?? selection.range()
        // A user mostly waits for the next frame.
        let results = seeds.map(threads: 8 * ProcessInfo.processInfo.activeProcessorCount) {
            seed -> Set<String>? in
            do {
                let user = try RandomUser(binary: path, seed: seed)
                try user.play(actions: Self.actionsPerSeed)
                return user.reached
            } catch {
                print("FAILED seed \(seed): \(error)")
                fflush(nil)
                return nil
            }
        }
        let passed = results.compactMap(\.self)
        let missed = try OfferedAction.missed(by: Set(passed.joined()), binary: path)
        print("Never chosen from a menu (\(missed.count)): \(missed.joined(separator: " "))")
        print(
            "Random user: \(passed.count) of \(seeds.count) seeds passed, with \(Self.actionsPerSeed) actions each."
        )
        if passed.count < seeds.count { throw ExitCode(1) }
    }
}
