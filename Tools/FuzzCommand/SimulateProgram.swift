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
    @Option(help: "Run only the scenarios of Swarm itself, or only those of skep's operations.")
    var only: ScenarioFamily?

    @Option(help: "Run a scenario from a file instead of a seed.")
    var script: String?
    @Flag(help: "Print every event.")
    var trace = false
    @Flag(help: "Generate storm scenarios, in which machines and links fail constantly.")
    var storms = false
    @Option(help: "Plant the named bug to check that the fuzzer finds it.")
    var flaw: String?
    @Flag(
        help: """
            Plant each known bug, or the one in --flaw, and print the number of seeds needed to \
            find it.
            """
    )
    var flaws = false
    @Option(
        help: ArgumentHelp(
            "Compare this skep binary's dialogs, dry runs and exit codes with the actual outcomes.",
            valueName: "path"
        )
    )
    var agreement: String?

    @Flag(help: ArgumentHelp("Run as the child of a supervising process.", visibility: .hidden))
    var worker = false

    func run() throws {
        if let agreement {
            let run = AgreementRun(binary: agreement, isTracing: trace)
            if !run.run(try selection.seed.map { $0...$0 } ?? selection.range()) {
                throw ExitCode(1)
            }
            return
        }
        TrapReport.install()
        let planted = try flaw.map { name in
            guard let flaw = Flaw(rawValue: name) else {
                throw ValidationError(
                    """
                    unknown bug; valid values: \
                    \(Flaw.allCases.map(\.rawValue).joined(separator: ", "))
                    """
                )
            }
            return flaw
        }
        if flaws {
            return try FlawTable(steps: steps, seeds: try selection.range(), only: planted).print()
        }
        let hunt = FuzzRun(
            steps: steps,
            flaw: planted,
            isStormy: storms,
            isShrinking: !selection.noShrink,
            only: only
        )
        let isClean: Bool
        let trap = CrashSearch(
            steps: steps,
            machines: nodes,
            flaw: flaw,
            isStormy: storms,
            isShrinking: !selection.noShrink,
            only: only
        )
        if let script {
            let scenario = try ScriptFile.read(script)
            isClean = try hunt.run(scenario, isTracing: trace)
        } else if let seed = selection.seed {
            isClean = try (only.map { [$0] } ?? ScenarioFamily.allCases).allSatisfy {
                try hunt.run(
                    $0.scenario(seed: seed, steps: steps, isStormy: storms),
                    isTracing: trace
                )
            }
        } else if worker {
            isClean = try hunt.run(try selection.range(), machines: nodes)
        } else {
            isClean = try trap.run(try selection.range())
        }
        if !isClean { throw ExitCode(1) }
    }
}
