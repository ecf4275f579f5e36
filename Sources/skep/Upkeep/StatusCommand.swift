import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel

/// `skep status`: what is not as it should be, and why.
struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Say what is not as it should be in a cluster, and why.",
        discussion: """
            Lost nodes, managers without a spare, services short of replicas, updates that stopped: one \
            line each, the worst first. `skep why NAME` tells more of a service. With --checks also what \
            may go wrong one day, with reasons and ways out.
            """
    )

    @Flag(name: .customLong("exit-code"), help: "Exit with 1 if anything is wrong.")
    var tellsByExitCode = false

    @Flag(name: .customLong("checks"), help: "Look over the whole swarm, for risks as well.")
    var looksForRisks = false

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            if looksForRisks {
                let checks = SwarmChecks(snapshot, at: .current)
                let printing = PagePrinting(output: output, progress: progress)
                try printing.print(checks.page(width: printing.width), or: Self.answer(checks))
                let isWrong = checks.severity.map { $0 > .note } ?? false
                return tellsByExitCode && isWrong ? .failed : .done
            }
            let findings = ClusterFindings(snapshot, at: .current)
            try output.print(Self.answer(findings), after: progress)
            let isWrong = findings.severity.map { $0 > .note } ?? false
            return tellsByExitCode && isWrong ? .failed : .done
        }
    }

    static func answer(_ checks: SwarmChecks) -> Answer {
        var answer = Answer(schema: "skep.checks/1", list: "Findings", titles: [])
        answer.facts = [
            .init(key: "Status", value: .string(checks.severity?.rawValue ?? "well")),
            .init(key: "Answer", value: .string(checks.answer.english)),
        ]
        answer.rows = checks.all.map { finding in
            Answer.Row(
                name: finding.check,
                json: [
                    "Severity": .string(finding.severity.rawValue),
                    "Check": .string(finding.check),
                    "Message": .string(finding.words.english),
                    "Reason": .string(finding.reason.english),
                    "WayOut": .string(finding.wayOut.english),
                    "Objects": .array(
                        finding.subjects.map {
                            [
                                "Kind": .string($0.kind), "ID": .string($0.id),
                                "Name": .string($0.name), "Detail": .string($0.detail.english),
                            ]
                        }
                    ),
                ],
                cells: []
            )
        }
        return answer
    }

    static func answer(_ findings: ClusterFindings) -> Answer {
        let all = findings.all
        let head = all.isEmpty ? [] : ["", "WHAT", "HOW IT IS", "WHY"]
        var answer = Answer(schema: "skep.status/1", list: "Findings", titles: head)
        answer.facts = [
            .init(key: "Status", value: .string(findings.severity?.rawValue ?? "well")),
            .init(key: "Summary", value: .strings(findings.summary)),
        ]
        answer.rows = all.map { finding in
            var row = Answer.Row(
                name: finding.name.isEmpty ? finding.kind.rawValue : finding.name,
                json: [:],
                cells: [
                    .init(finding.severity.sign, finding.severity.color), .init(finding.subject),
                    .init(finding.words), .init(finding.reason, .dim),
                ]
            )
            if case .object(let members) = finding.json { row.json = members }
            return row
        }
        answer.remarks = [.init(findings.summary.joined(separator: " · "), .dim)]
        if findings.severity.map({ $0 == .note }) ?? true {
            answer.remarks.append(.init("✓ nothing is wrong", .good))
        }
        return answer
    }
}
