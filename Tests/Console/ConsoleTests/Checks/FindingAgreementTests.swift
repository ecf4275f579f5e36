import Basics
import Cells
import ClusterSession
import Forecasting
import DockerCommands
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import CLI
@testable import Console
@testable import Reports

/// Produces every kind of finding, checks that all readers agree, and applies the fix.
struct FindingAgreementTests {
    @Test func `every kind of finding has a case`() {
        // `ReleaseErrorTests` has the finding that needs logs.
        #expect(
            Set(FindingCase.all.map(\.kind) + [Finding.Kind.errors.name])
                == Set(Finding.Kind.all.map(\.name))
        )
    }

    @Test(arguments: FindingCase.all)
    func `all readers report the finding, and its fix removes it`(row: FindingCase) throws {
        var live = try row.cluster()
        let others = try row.networkFindings(in: live)
        let cluster = try #require(live.driver.model.cluster)
        let checks = FindingList(cluster, withRisks: true, adding: others)
        let finding = try #require(checks.all.first { $0.kind.name == row.kind })
        #expect(finding.severity == .note || !finding.fixes.isEmpty || finding.kind == .caution)
        if others.isEmpty { try checkReaders(of: finding, in: &live) }
        checkAlert(for: finding, in: FindingList(cluster, adding: others))
        if others.isEmpty { try checkFix(of: finding, among: checks, row, in: &live) }
    }

    private func checkFix(
        of finding: Finding,
        among before: FindingList,
        _ row: FindingCase,
        in live: inout LiveCluster
    ) throws {
        if let repair = row.repair {
            try repair(&live)
        } else {
            try live.confirmFix(of: finding)
        }
        live.run(.seconds(90))
        let after = FindingList(try #require(live.driver.model.cluster), withRisks: true)
        let left = after.all.filter { $0.kind == finding.kind && $0.severity >= finding.severity }
        #expect(left.map(\.message) == [])
        let known = before.all.map(\.kind)
        #expect(
            after.all.filter { $0.severity == .failure && !known.contains($0.kind) }.map(\.message)
                == []
        )
    }

    private func checkReaders(of finding: Finding, in live: inout LiveCluster) throws {
        let cluster = try #require(live.driver.model.cluster)
        let findings = FindingList(cluster)
        let count = findings.problems.count
        #expect(findings.all.contains(finding) == !finding.kind.isRisk)
        #expect(live.driver.model.findings.problems.map(\.line) == findings.problems.map(\.line))

        let status = try StatusCommand.response(findings).text(
            .table,
            ansi: ANSIColors(isColored: false),
            isShown: false
        ).string
        #expect(status.contains("no problems found") == (count == 0))
        #expect(
            status.split(separator: "\n").count { $0.hasPrefix("✗") || $0.hasPrefix("▲") }
                == findings.listed.count(where: \.needsAttention)
        )

        live.command("checks")
        #expect(
            live.text.contains(count == 0 ? "No current problems" : Amount.count(count, "problem"))
        )
        guard finding.isProblem else { return }
        let whole = try #require(findings.problems.first { $0.id == finding.id })
        #expect(finding.fixes.allSatisfy { status.contains($0.command?.text ?? $0.title.english) })
        let report = IncidentReport(.init(about: nil, events: []), in: cluster).markdown
        #expect(report.contains(whole.message))
        guard let service = finding.service else { return }
        let question = try WhyQuestion(finding.name, in: cluster.snapshot, at: cluster.receivedAt)
        let why = question.page(
            try live.world.placement(of: .next(service)),
            findings: findings.listed.about(service),
            width: 60
        ).map(\.text.string)
        for command in finding.fixes.filter({ !$0.asksWhy }).compactMap(\.command) {
            #expect(why.contains { $0.hasSuffix(command.text) }, "\(why)")
        }
    }

    private func checkAlert(for finding: Finding, in findings: FindingList) {
        var tracker = AlertTracker()
        let timeout = AlertTracker.Timeout(shortage: .zero, gathering: .zero)
        let notice = tracker.read(findings.all, at: ClusterBuilder.epoch, timeout)
        let item = notice?.begun.first { $0.kind == finding.kind.name }
        if finding.severity == .failure, !finding.isPart { #expect(item != nil) }
        guard let item else { return }
        #expect(finding.isProblem && item.words == finding.explanation.english)
        #expect(item.fix ?? "" == finding.fixes.text.english)
        #expect(notice.map(\.open) ?? 0 <= findings.problems.count)
    }
}

extension LiveCluster {
    /// Selects a finding in the problems view, presses Enter and confirms the dialog.
    fileprivate mutating func confirmFix(of finding: Finding) throws {
        let fix = try #require(finding.fixes.first { $0.opensDialog })
        if fix == finding.fixes.first {
            if !finding.needsAttention { type("G<enter>") }
            for _ in 0..<10 where driver.model.selectedProblem?.fix != fix { type("j") }
            type("<enter>")
        } else {
            // Enter runs only the first fix.
            command(try #require(fix.command).text)
        }
        if let command = fix.command, command.text.hasPrefix("docker ") {
            // The console runs docker's commands outside its model, with the same dialogs.
            try #require(driver.model.surface == .docker, "\(driver.text)")
            return try docker(command.text)
        }
        let name = try #require(driver.dialog.map(\.contents.confirmName), "\(driver.text)")
        if let name { type(name) }
        for _ in 0..<4 where ![.accept, .field].contains(driver.dialog?.focus) { type("<tab>") }
        type("<enter>")
        let isClosed = driver.dialog == nil
        try #require(isClosed, "\(driver.text)")
    }

    private mutating func docker(_ line: String) throws {
        var shell = ShellRun(try ShellScript.read(line))
        while case .run(let call) = shell.next(),
            case .call(let invocation) = try DockerGrammar.read(call.arguments)
        {
            let caller = CallerEnvironment(store: store, volumeNode: try node("node1").id)
            for command in try CommandPlan(invocation, in: caller).commands { try perform(command) }
            run(.seconds(5))
            shell.respond(ShellRun.Outcome())
        }
    }
}
