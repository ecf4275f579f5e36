import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel

/// `skep status`: lists the cluster's problems and their causes.
struct StatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show cluster problems and their causes.",
        discussion: """
            Lists problems such as down nodes, a quorum at risk, missing replicas and failed \
            updates, with the most severe first. Run `skep why NAME` for details about a \
            service. With --checks, it also reports potential risks, with reasons and fixes.

            Examples:
              skep status
              skep status --context production --format json
              skep status --checks --exit-code
            """
    )

    @Flag(name: .customLong("exit-code"), help: "Exit with 1 if there are errors or warnings.")
    var tellsByExitCode = false

    @Flag(name: .customLong("checks"), help: "Also check the whole swarm for potential risks.")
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
        let head = all.isEmpty ? [] : ["", "RESOURCE", "STATUS", "REASON"]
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
            answer.remarks.append(.init("✓ no problems found", .good))
        }
        return answer
    }
}
