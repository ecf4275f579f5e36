import Foundation
import ProgramKit

/// Deploys the shop stack on a new cluster, and plays rounds on it.
final class RoundPlayer {
    let runner: StepRunner
    /// The pairs of operations that have met.
    private(set) var pairs: Set<OperationPair> = []
    private(set) var setting: RoundSetting
    var judge: GuaranteeJudge { runner.judge }
    var testbed: any Testbed { runner.shell.testbed }

    init(_ runner: StepRunner) {
        self.runner = runner
        let shell = runner.shell
        setting = RoundSetting(
            file: ShopFile(defaults: shell.environment),
            speed: shell.testbed.cluster.speed
        )
    }

    /// Returns `false` if skep has already violated a guarantee.
    func deployStack() throws -> Bool {
        try runner.run(setting.deploy("--wait", .waits, .mustSucceed))
        guard runner.violations.isEmpty else { return false }
        guard judge.isHealthy else { throw ProgramError("the first deployment is not healthy") }
        if let served = try testbed.servedReleases(), served != ["1"] {
            throw ProgramError("the proxy serves the releases \(served) instead of the first one")
        }
        return true
    }

    func play(_ round: ScenarioRound) throws {
        try begin(round)
        for step in round.first.prepare(&setting) { try runner.run(step) }
        aim(keepingNode: true)
        let overlap = round.overlap
        let step = round.first.step(&setting)
        if overlap == .race, let second = round.second {
            var later = setting
            runner.racerWarnings = try runner.warnings(of: second.step(&later))
        }
        let canPause = overlap.pauses && step.subcommand != nil
        let first = try runner.start(
            step,
            as: canPause || overlap == .race ? "first" : nil,
            pausingAt: canPause ? round.write : nil
        )
        var isRunning = try overlap == .race || canPause && runner.waitForSuspension(of: first)
        if isRunning, overlap == .term || overlap == .kill {
            try runner.release(first, with: overlap == .term ? SIGTERM : SIGKILL)
            isRunning = false
        }
        if !isRunning {
            // Only an update of the web service may still be in progress when the second action
            // starts. Otherwise the test could not tell which of the two has moved a task.
            let isWebUpdate = round.subject == .web && step.updatedByDocker.isSubset(of: [.web])
            let rollsBack = step.has(.rollsBack) || step.has(.rollsBackOnFailure)
            try runner.finish(first, settles: overlap == .after || !isWebUpdate || rollsBack)
        } else if first.wasSuspended, round.subject != .web {
            try runner.settle()
        }

        judge.conditions.isUndisturbed = false
        let repair = try disturb(round.disturbance, spareIsInUse: round.first.operation == .move)
        let second = try playSecond(of: round, whileRunning: isRunning ? first : nil)
        if round.disturbance == .lostQuorum { return try judge.check(loseQuorum) }
        for command in repair { try runner.perform(command) }
        try runner.checkScreens()
        try close(first, second, round.recovery)
        if round.disturbance == .cronRun {
            try runner.run(setting.docker("service scale -d \(ShopService.cron.name)=0"))
        }
        let culprit = step.subcommand == nil ? second?.step ?? step : step
        try judge.check { try judge.endRound(blaming: culprit) }
        try runner.checkScreens()
    }

    private func playSecond(of round: ScenarioRound, whileRunning first: RunningStep?) throws
        -> RunningStep?
    {
        guard let action = round.second else {
            if let first {
                if first.wasSuspended { try runner.release(first) }
                try runner.finish(first)
            }
            return nil
        }
        aim(keepingNode: round.first.operation != .move)
        let step = action.step(&setting)
        if let pair = round.pair { pairs.insert(pair) }
        guard let first else { return try runner.run(step) }
        let second = try runner.start(step, alongside: first.wasSuspended ? nil : first)
        if first.wasSuspended {
            let timeout = Duration.seconds(setting.speed > 1 ? 12 : 60)
            let hasEnded = try runner.watch(for: timeout) { second.exitCode != nil }
            if hasEnded { try runner.finish(second) }
            // The second command may be waiting for the first.
            try runner.release(first, alongside: hasEnded ? nil : second)
        } else {
            runner.record("wait $first")
        }
        if second.hasRaced { try runner.finish(second, settles: false) }
        try runner.finish(first)
        try judge.check { try judge.checkSurvival(of: first, despite: second) }
        return second
    }

    /// Resumes or cancels whatever is unfinished, as the manual says.
    private func close(
        _ first: RunningStep,
        _ second: RunningStep?,
        _ recovery: ScenarioRound.Recovery
    )
        throws
    {
        var steps = [first]
        if recovery == .resume, first.exitCode != 0, first.step.subcommand != nil {
            let again = first.step.with {
                $0.command = $0.resume ?? $0.command
                ($0.edit, $0.dryRun) = (nil, nil)
                if $0.has(.resumesByWaiting) { $0.traits = [] }
            }
            steps = [try runner.run(again)]
        }
        var cancellations: [RunningStep] = []
        for running in (second.map { [$0] } ?? []) + steps {
            let isOpen = running.step.has(.staysOpen) || running.step.has(.startsCanary)
            guard running.exitCode != 0 || isOpen else { continue }
            for step in running.step.cancel { cancellations.append(try runner.run(step)) }
        }
        // A preparation can leave the node paused.
        if judge.cluster.node(named: setting.node)?.availability != "active" {
            try runner.run(setting.activate)
        }
        try runner.run(ShellStep("skep cleanup"))
        // A stack cannot start while an unfinished operation holds one of its services.
        for start in cancellations
        where start.step.subcommand == "stack start" && start.exitCode != 0 {
            try runner.run(start.step)
        }
    }

    // MARK: - The setting

    private func begin(_ round: ScenarioRound) throws {
        try judge.beginRound(on: round.subject)
        setting.subject = round.subject
        setting.isKilled = round.overlap == .kill
        setting.hasCronRun = round.disturbance == .cronRun
        updateFile()
        if round.second?.operation == .restore {
            try runner.perform(Disturbance.backupStep.command)
        }
        if round.disturbance == .cronRun, let step = round.disturbance.command(in: setting) {
            try runner.run(step)
        }
        aim(keepingNode: false)
        if [round.first.operation, round.second?.operation].contains(.volumeRestore) {
            judge.conditions.restoresVolume = true
            testbed.ignoreLaterWrites(to: round.subject)
            try runner.run(setting.backUpVolume())
        }
    }

    /// Brings the stack file up to date with the last round, as its user would.
    private func updateFile() {
        let cluster = judge.cluster
        setting.file.edits = [:]
        for service in ShopService.subjects + [.agent] {
            setting.file[service.variable] = cluster[service]?.release ?? "1"
        }
        setting.file["REPLICAS"] = cluster.value(of: .replicas(.web)) ?? "1"
        setting.file["MIGRATION"] = cluster.value(of: .migration) ?? "1"
        setting.file["DB_NODE"] = cluster.location(of: .db) ?? ""
        let isMoved = cluster[.cache]?.constraints.contains { $0.contains("==") } == true
        if isMoved, let node = cluster.location(of: .cache) {
            setting.file["CACHE_NODES"] = "== \(node)"
        }
    }

    /// Chooses the nodes for the next action.
    private func aim(keepingNode: Bool) {
        let (cluster, subject, entry) = (judge.cluster, setting.subject, testbed.cluster.entry)
        func residents(of node: String) -> [ShopService] {
            [.db, .cache, .cron, .proxy].filter { cluster.location(of: $0) == node }
        }
        let data = judge.databases.first { $0.database == subject }
        if !keepingNode {
            let hosts = cluster.liveTasks(of: subject).compactMap { cluster.node(of: $0)?.name }
            let preferred =
                subject == .web
                ? cluster.location(of: .cron) ?? hosts.sorted().first { residents(of: $0).isEmpty }
                : data?.home
            setting.node = preferred ?? hosts.first ?? entry
        }
        setting.role = testbed.cluster.nodes.prefix(3).contains(setting.node) ? "manager" : "worker"
        setting.residents = residents(of: setting.node)
        setting.home = data?.home ?? setting.node
        setting.spare = testbed.cluster.nodes.last {
            $0 != entry && $0 != setting.node && data?.usedNodes.contains($0) != true
        }
    }

    /// Whether the next round can use this cluster.
    var isReusable: Bool {
        runner.violations.isEmpty && runner.isWatching && judge.conditions.lostNode == nil
            && judge.isHealthy && !judge.conditions.restoresVolume
    }
}
