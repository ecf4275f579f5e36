import Basics
import ClusterSession
import DockerCommands
import Operations
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore

@testable import Agreement
@testable import CLI

// The checks of the idle cluster after a sequence. Each of them works on its own copy.
extension SequencePlayer {
    /// The checks of `status --checks` that warn of a constraint that the stack file lacks.
    private static let tomorrowWarnings = ["pin-not-in-file", "leftover-constraint"]

    private static let restTime = Duration.seconds(120)
    /// A task that has run for this long is healthy, whatever happened before it.
    private static let steadyTime = Duration.seconds(90)
    private static let fixLimit = 3

    /// Lets the cluster come to rest, and returns the violations of all the checks.
    func violationsAtRest(undoes: Bool) async throws -> [SequenceViolation] {
        var found: [SequenceViolation] = []
        func check(_ player: SequencePlayer, _ body: (inout SequencePlayer) async throws -> Void)
            async throws -> SequencePlayer
        {
            var copy = player
            do {
                try await body(&copy)
                if copy.sequence != player.sequence, let report = copy.wrongReport {
                    found.append(report)
                }
            } catch let violation as SequenceViolation {
                found.append(violation)
            }
            return copy
        }
        let idle = try await check(self) { try $0.pass(Self.restTime) }
        guard found.isEmpty, !idle.hasLostData else { return found }
        let findings = await idle.findings()
        _ = try await check(idle) { try $0.checkStatus(findings) }
        _ = try await check(idle) { try await $0.checkWait() }
        _ = try await check(idle) { try await $0.checkTomorrow() }
        _ = try await check(idle) { try await $0.checkAdvice(findings) }
        if undoes {
            _ = try await check(self) {
                try await $0.play(stack.actions.contains(.undoStack) ? .undoStack : .undo)
            }
        }
        return found
    }

    private func findings(withRisks: Bool = false) async -> FindingList {
        let session = SequenceSession(swarm, engines: engines)
        var cluster = ClusterState(session.snapshot(), receivedAt: .now)
        return await session.findings(in: &cluster, withRisks: withRisks)
    }

    // MARK: - Truth

    private func checkStatus(_ findings: FindingList) throws {
        if let name = swarm.failing.first {
            CheckTally.count(.missedProblem)
            if findings.problems.isEmpty {
                throw violation(.missedProblem, by: "status", "\(name) is failing")
            }
        }
        guard swarm.isHealthy(for: Self.steadyTime) else { return }
        CheckTally.count(.falseProblem)
        // After Swarm's own rollback, the release that the user asked for is not running.
        let rolledBack = swarm.services.filter(\.isRolledBackBySwarm).map(\.name)
        guard
            let problem = findings.problems.first(where: {
                $0.kind != .rollout || !rolledBack.contains($0.name)
            })
        else { return }
        throw violation(
            .falseProblem,
            by: "status",
            "every task has run for \(Self.steadyTime), and status reports: \(problem.name) \(problem.message)"
        )
    }

    private mutating func checkWait() async throws {
        guard swarm.isHealthy(for: Self.steadyTime),
            !swarm.services.contains(where: \.isRolledBackBySwarm)
        else { return }
        CheckTally.count(.noProgress)
        let result = try await run(SequenceStep("wait", "skep wait shop"))
        if result.code != 0 {
            throw violation(
                .noProgress,
                by: "wait",
                "it exited with \(result.code) on a healthy cluster: \(result.output.last ?? "")"
            )
        }
    }

    // MARK: - Tomorrow

    /// A colleague deploys the stack file, which has the running release, with a new registry token.
    ///
    /// Without skep, every task would have the placement of that file, and Swarm would replace none.
    private mutating func checkTomorrow() async throws {
        guard stack.hasData, swarm.isHealthy(), let service = swarm.main else { return }
        CheckTally.count(.restartedTomorrow)
        let today = self
        var spec = service.spec
        spec.task.placement.constraints = constraints
        try swarm.perform(service.updating(to: spec))
        try swarm.perform(.setRegistryAuth(service.id, checksum: 1))
        swarm.run(Self.pause)
        if Set(swarm.serving(service).map(\.id)) == Set(today.swarm.serving(service).map(\.id)) {
            return
        }

        // A warning is enough only if the constraint was necessary.
        if constraints.isEmpty, stack.nodeCount > 1 {
            let hasWarned = await today.findings(withRisks: true).all.contains {
                Self.tomorrowWarnings.contains($0.kind.name)
                    && $0.objects.contains { $0.name == service.name }
            }
            if hasWarned { return CheckTally.excuse(.restartedTomorrow, "typed warning") }
        }
        throw violation(
            .restartedTomorrow,
            by: "docker",
            "the unchanged stack file with a new registry token replaced a task of \(service.name)"
        )
    }

    // MARK: - Advice

    /// Runs the first fix that `status` prints, until the cluster has no problem (G8).
    private mutating func checkAdvice(_ first: FindingList) async throws {
        var findings = first
        guard !findings.problems.isEmpty else { return }
        CheckTally.count(.uselessFix)
        for attempt in 0...Self.fixLimit {
            if findings.problems.isEmpty, swarm.failing.isEmpty { return }
            let finding = findings.listed.first {
                $0.needsAttention && $0.origin?.source == nil && !$0.fixes.isEmpty
            }
            guard let finding, let line = finding.dialogFix?.command?.text else {
                return CheckTally.excuse(
                    .uselessFix,
                    swarm.failing.isEmpty ? "no command, and nothing fails" : "no command"
                )
            }
            if attempt == Self.fixLimit {
                throw violation(
                    .uselessFix,
                    by: "fix",
                    "after \(attempt) fixes, \(finding.name) \(finding.message): \(line)"
                )
            }
            try await apply(line, for: finding)
            if hasLostData { return }
            findings = await self.findings()
        }
    }

    private mutating func apply(_ line: String, for finding: Finding) async throws {
        let before = swarm
        var shell = ShellRun(try ShellScript.read(line))
        while case .run(let call) = shell.next() {
            _ = try await run(SequenceStep("fix", words: call.arguments))
            shell.respond(ShellRun.Outcome())
        }
        try pass(Self.restTime)
        CheckTally.count(.harmfulFix)
        for service in before.services where before.works(service, for: Self.steadyTime) {
            let isReverted = service.name == finding.name && swarm.tags[service.name] != service.tag
            guard isReverted || swarm.failing.contains(service.name) else { continue }
            throw violation(
                .harmfulFix,
                by: "fix",
                "\(service.name):\(service.tag) worked, and `\(line)` \(isReverted ? "replaced" : "broke") it"
            )
        }
    }
}
