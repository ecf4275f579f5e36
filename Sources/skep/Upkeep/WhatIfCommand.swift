import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel
import SwarmStore

/// `skep what-if`: forecasts the result of a change or failure without applying it.
struct WhatIfCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "what-if",
        abstract: "Predict the result of a change or failure.",
        discussion: """
            Runs the scenario on a copy of the cluster, so the cluster itself is not changed. \
            For a real swarm, the result is an estimate. Pass a sentence such as "node3 fails", \
            or any command that :whatif accepts in the console, such as drain, safe-drain, \
            scale or image.

            Examples:
              skep what-if node3 fails
              skep what-if safe-drain node2 --exit-code
              skep what-if scale web 9
              skep what-if image web shop/web:2.0
            """
    )

    @Argument(help: ArgumentHelp("Change or failure to simulate.", valueName: "scenario"))
    var words: [String]

    @Flag(name: .customLong("exit-code"), help: "Exit with 1 if the forecast finds a problem.")
    var tellsByExitCode = false

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        let line = words.count == 1 ? words[0] : words.joined(separator: " ")
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            let question = try WhatIfQuestion(line, in: snapshot, at: .current)
            let forecast =
                switch question.work {
                case .forecast(let request): try await session.forecast(request)
                case .rehearsal(let script): try await session.rehearse(script)
                }
            let printing = PagePrinting(output: output, progress: progress)
            try printing.print(
                question.page(forecast, width: printing.width),
                or: ForecastAnswers.answer(forecast, to: question, in: snapshot)
            )
            let isBad = WhatIfQuestion.verdict(on: forecast).severity != nil
            return tellsByExitCode && isBad ? .failed : .done
        }
    }
}

/// Converts forecasts to JSON output.
enum ForecastAnswers {
    static func answer(
        _ forecast: Forecast,
        to question: WhatIfQuestion,
        in snapshot: ClusterSnapshot
    ) -> Answer {
        let verdict = WhatIfQuestion.verdict(on: forecast)
        var answer = Answer(schema: "skep.what-if/1", list: nil, titles: [])
        answer.rows = [
            Answer.Row(
                name: verdict.words,
                json: [
                    "Question": .string(question.title), "Answer": .string(verdict.words),
                    "Severity": .string(verdict.severity?.rawValue ?? "well"),
                    "Refused": question.refusal.map { .string($0) } ?? .null,
                    "Basis": .string(forecast.basis.rawValue),
                    "Seconds": .seconds(forecast.duration),
                    "IsSettled": .bool(forecast.isSettled),
                    "Refusals": .strings(forecast.refusals),
                    "Obstacles": .strings(forecast.obstacles),
                    "Services": .array(forecast.services.map(service)),
                    "Tasks": .array(forecast.replicas.map { task($0, in: snapshot) }),
                    "Managers": [
                        "Before": managers(forecast.managersBefore),
                        "After": managers(forecast.managersAfter),
                    ],
                ],
                cells: []
            )
        ]
        return answer
    }

    private static func service(_ outlook: Forecast.Outlook) -> JSONValue {
        [
            "Name": .string(outlook.name), "Before": .number("\(outlook.before)"),
            "Lowest": .number("\(outlook.lowest)"), "After": .number("\(outlook.after)"),
            "SecondsBelow": .seconds(outlook.below),
            "Update": outlook.update.map { .string($0.rawValue) } ?? .null,
        ]
    }

    private static func task(_ task: Forecast.Replica, in snapshot: ClusterSnapshot) -> JSONValue {
        func name(_ node: NodeID?) -> JSONValue {
            node.map { .string(snapshot.store.node($0)?.displayName ?? $0.description) } ?? .null
        }
        let (outcome, reason): (String, String) =
            switch task.outcome {
            case .running: ("running", "")
            case .stopped: ("stopped", "")
            case .waiting(let reason): ("waiting", reason)
            case .underWay(let state): ("under way", state.word)
            case .failing(let error), .failed(let error): ("failing", error)
            case .complete: ("complete", "")
            }
        return [
            "Name": .string(task.name), "From": name(task.from), "To": name(task.to),
            "Outcome": .string(outcome), "Reason": .string(reason),
            "SecondsAfter": task.after.map { .seconds($0) } ?? .null,
        ]
    }

    private static func managers(_ managers: ManagersSummary) -> JSONValue {
        [
            "Total": .number("\(managers.total)"), "Reachable": .number("\(managers.reachable)"),
            "HasQuorum": .bool(managers.hasQuorum), "Tolerance": .number("\(managers.tolerance)"),
        ]
    }
}
