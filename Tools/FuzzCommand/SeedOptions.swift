import ArgumentParser

/// The options that select seeds.
///
/// The root command consumes its own options wherever they appear, so a subcommand must share them.
struct SeedOptions: ParsableArguments {
    @Option(help: "Number of seeds, or a range such as 100..199.")
    var seeds = "200"
    @Option(help: "Run a single seed. The same seed always generates the same scenario.")
    var seed: UInt64?
    @Flag(help: "Do not minimize failing scenarios.")
    var noShrink = false

    func range() throws -> ClosedRange<UInt64> {
        let ends = seeds.split(separator: ".", omittingEmptySubsequences: true)
            .compactMap { UInt64($0) }
        if ends.count == 1, ends[0] > 0 { return 1...ends[0] }
        guard ends.count == 2, ends[0] <= ends[1] else {
            throw ValidationError("--seeds takes a count or a range such as 100..199")
        }
        return ends[0]...ends[1]
    }
}
