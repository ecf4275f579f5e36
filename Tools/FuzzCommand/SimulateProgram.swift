import ArgumentParser
import ClusterFuzzer
import Foundation
import SwarmStore

/// `skep-simulate` runs scenarios on simulated clusters and reports invariant violations.
@main
struct SimulateProgram: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "skep-simulate",
        abstract: "Test simulated clusters with random requests and faults.",
        subcommands: [RobustnessCommand.self, SequencesCommand.self, RandomUserCommand.self]
    )

    @OptionGroup var selection: SeedOptions
    @Option(help: "Number of steps in each scenario.")
    var steps = 40
    @Option(help: "Run only scenarios that start with this number of nodes.")
    var nodes: Int?

    @Option(help: "Run a scenario from a file instead of a seed.")
    var script: String?
    @Flag(help: "Print every event.")
    var trace = false
    @Flag(help: "Generate storm scenarios, in which machines and links fail constantly.")
    var storms = false
    @OptionGroup var planted: FlawOptions

    @Flag(help: ArgumentHelp("Run as the child of a supervising process.", visibility: .hidden))
    var worker = false

    func run() throws {
        TrapReport.install()
        let flaw: Flaw? = try planted.chosen()
        if planted.flaws {
            return try FlawTable(steps: steps, seeds: try selection.range(), only: flaw).print()
        }
        let hunt = FuzzRun(
            steps: steps,
            flaw: flaw,
            isStormy: storms,
            isShrinking: !selection.noShrink
        )
        let isClean: Bool
        let trap = CrashSearch(
            steps: steps,
            machines: nodes,
            flaw: flaw?.rawValue,
            isStormy: storms,
            isShrinking: !selection.noShrink
        )
        if let script {
            let scenario = try ScriptFile.read(script)
            isClean = try hunt.run(scenario, isTracing: trace)
        } else if let seed = selection.seed {
            let scenario = Scenario(seed: seed, steps: steps, isStormy: storms)
            isClean = try hunt.run(scenario, isTracing: trace)
        } else if worker {
            isClean = try hunt.run(try selection.range(), machines: nodes)
        } else {
            isClean = try trap.run(try selection.range())
        }
        if !isClean { throw ExitCode(1) }
    }
}
