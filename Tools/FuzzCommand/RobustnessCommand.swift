import Agreement
import ArgumentParser
import Foundation

/// `skep-simulate robustness`: judges a skep binary by what happens to an application.
struct RobustnessCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "robustness",
        abstract: "Run a skep binary's commands and keys, and judge them from outside."
    )

    enum Engine: String, ExpressibleByArgument, CaseIterable { case simulated, real }
    enum Kind: String, ExpressibleByArgument, CaseIterable { case rounds, histories, forecasts }

    @Argument(help: "Path of the skep binary to test.")
    var binary: String
    @OptionGroup var selection: SeedOptions
    @Option(help: "Run the scenarios against `skep serve` or in the lab.")
    var engine = Engine.simulated
    @Option(help: "The kind of scenario to generate.")
    var kind = Kind.rounds

    @Option(help: "Run this scenario with its trace, instead of a seed.")
    var scenario: String?
    @Option(help: "File with the expected failures. (default: none)")
    var expected: String?
    @Flag(help: "Only start the cluster of --scenario, and keep it until Ctrl-C.")
    var cluster = false

    private var path: String { URL(filePath: binary).path }

    func run() throws {
        guard FileManager.default.isExecutableFile(atPath: binary) else {
            throw ValidationError("\(binary) is not a program. Pass the path of a skep binary.")
        }
        if kind == .forecasts { return try compareForecasts() }
        RunInterruption.handleSignals()
        let chosen = try scenario.map(RobustnessScenario.init)
        if cluster { return try keepCluster(of: chosen ?? RobustnessScenario("simulated 5 1")) }
        let text = try expected.map { try String(contentsOfFile: $0, encoding: .utf8) }
        let run = RobustnessRun(
            binary: path,
            expected: try ExpectedFailure.list(in: text ?? ""),
            isReal: chosen?.isReal ?? (engine == .real),
            isHistory: kind == .histories,
            isShrinking: !selection.noShrink
        )
        let hasPassed =
            if let single = chosen ?? selection.seed.map(run.scenario) {
                run.trace(single)
            } else {
                run.run(try selection.range())
            }
        if RunInterruption.isRequested { throw ExitCode(130) }
        if !hasPassed { throw ExitCode(1) }
    }

    private func compareForecasts() throws {
        guard engine == .simulated else {
            throw ValidationError("make lab-test compares the forecasts on real engines")
        }
        let run = AgreementRun(binary: path, isTracing: selection.seed != nil)
        if !run.run(try selection.seed.map { $0...$0 } ?? selection.range()) { throw ExitCode(1) }
    }

    private func keepCluster(of scenario: RobustnessScenario) throws {
        let shell = try TestShell(for: scenario, binary: path)
        defer { shell.close() }
        print("In another shell, run: \(shell.entryCommand)\nPress Ctrl-C to remove the cluster.")
        fflush(nil)
        while !RunInterruption.isRequested {
            Thread.sleep(forTimeInterval: 0.2)
        }
    }
}
