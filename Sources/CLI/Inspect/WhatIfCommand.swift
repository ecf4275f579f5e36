import ArgumentParser
import Basics
import ClusterSession
import Console
import NodeAccess
import POSIX
import Procedures
import SwarmModel
import SwarmStore

/// `skep what-if`: forecasts the result of a change or failure without applying it.
struct WhatIfCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "what-if",
        abstract: "Predict the result of a change or failure.",
        discussion: """
            Runs the scenario on a copy of the cluster, so the cluster itself is not changed. \
            For a real swarm, the result is an estimate. Pass a sentence such as "node3 fails", \
            or any command that :what-if accepts in the console, such as drain, safe-drain, \
            scale or image.

            Examples:
              skep what-if node3 fails
              skep what-if --all --exit-code
              skep what-if safe-drain node2 --exit-code
              skep what-if scale web 9
              skep what-if image web shop/web:2.0
            """
    )

    @Argument(help: ArgumentHelp("Change or failure to simulate.", valueName: "scenario"))
    var arguments: [String] = []

    @Flag(
        name: .customLong("all"),
        help: "Lose each node and each zone in turn, and list what stays broken."
    )
    var isFireDrill = false

    @Flag(name: .customLong("exit-code"), help: "Exit with 1 if the forecast finds a problem.")
    var setsExitCode = false

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard isFireDrill != arguments.isEmpty else { return }
        throw ValidationError("Pass either a scenario, such as \"node3 fails\", or --all.")
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            if isFireDrill {
                let drill = try await FireDrill(of: snapshot, progress: progress)
                try output.print(drill.report, after: progress)
                return setsExitCode && drill.hasWeakness ? .failed : .done
            }
            let question = try WhatIfQuestion(
                arguments[0],
                followedBy: Array(arguments.dropFirst()),
                in: snapshot,
                at: .now
            )
            let forecast =
                switch question.work {
                case .forecast(let request): try await session.forecast(request)
                case .rehearsal(let script): try await session.rehearse(script)
                }
            let moved = forecast.replicas.filter { $0.from != nil }.map(\.service).uniqued()
            let inventories = await NodeEngines.inventories(
                for: moved.compactMap { snapshot.store.service($0) },
                in: session
            )
            let expected = ExpectedResult(
                forecast,
                before: snapshot.store,
                inventories: inventories
            )
            var response = CommandReport(schema: "skep.what-if/2", list: nil, titles: [])
            var row = CommandReport.Row(name: expected.verdict.message, json: [:], cells: [])
            let json = expected.json(question: question.title, rejection: question.rejection)
            if case .object(let members) = json { row.json = members }
            response.rows = [row]
            let printing = PagePrinting(output: output, progress: progress)
            try printing.print(
                question.page(forecast, inventories: inventories, width: printing.width),
                or: response
            )
            let hasProblem = expected.verdict.severity != nil || question.rejection != nil
            return setsExitCode && hasProblem ? .failed : .done
        }
    }
}
