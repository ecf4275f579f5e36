/// Watches a cluster through the Engine API, and reports violations of the guarantees.
///
/// It knows what each command asked for, and never reads skep's labels or configs. A change is
/// attributed to the steps that could run when the judge first saw it.
final class GuaranteeJudge {
    private let testbed: any Testbed
    private(set) var cluster: ObservedCluster
    private(set) var databases = ShopService.databases.map(DataModel.init)
    private(set) var releases = (ShopService.subjects + [.agent]).map(ReleaseModel.init)
    private var jobs = ShopService.jobs.map(JobModel.init)
    /// The services as they were first deployed.
    private(set) var originals: ObservedCluster?
    /// The steps that are running, or else the last ones that ran.
    private var active: [RunningStep] = []
    /// The last step to start that can change the release of the round's service.
    private var lastReleaser: RunningStep?
    /// The results of successful commands that no later command was asked to change.
    private var results: [ClusterFact: (value: String, step: ShellStep)] = [:]

    /// What has happened in the current round.
    struct Conditions {
        var subject = ShopService.web
        /// Whether only the first action and its preparation have run.
        var isUndisturbed = true
        var hasFault = false
        /// A restore rightly discards the writes after its backup, so the test makes none.
        var restoresVolume = false
        var updatedByDocker: Set<ShopService> = []
        var hasCrashingRelease = false
        var hasStoppedStack = false
        var lostNode: String?
        var stagedDeployments: [RunningStep] = []
    }

    var conditions = Conditions()
    var report: (GuaranteeViolation) -> Void = { _ in }

    init(_ testbed: any Testbed) throws {
        self.testbed = testbed
        cluster = try ObservedCluster(stack: "shop", at: testbed.cluster.engine)
    }

    func beginRound(on subject: ShopService) throws {
        originals = originals ?? cluster
        conditions = Conditions(subject: subject)
        results = [:]
        for index in jobs.indices { jobs[index].endRound() }
        try write()
    }

    /// Runs a check and reports its violation, so that the round can continue.
    func check(_ body: () throws -> Void) throws {
        do { try body() } catch let violation as GuaranteeViolation {
            conditions.isUndisturbed = false
            report(violation)
        }
    }

    // MARK: - Steps

    /// Call this before a step starts, and again before it continues after a suspension.
    func begin(_ running: RunningStep, alongside others: [RunningStep]) {
        let step = running.step
        let hasReplicas = step.goals[.replicas(.web)] == cluster.value(of: .replicas(.web))
        if !running.wasSuspended { running.keepsReplicas = hasReplicas && step.file != nil }
        active = others + [running]
        var requested = step.mayChange.union(step.goals.keys)
        if running.keepsReplicas { requested.remove(.replicas(.web)) }
        for fact in requested { results[fact] = nil }
        let release = ClusterFact.release(conditions.subject)
        if !running.wasSuspended, step.mayChange.contains(release) || step.goals[release] != nil {
            lastReleaser = running
        }
        // Deploying the release that is paused does not ask to resume it.
        let isSameRelease = step.goals[release] == cluster.value(of: release)
        if step.subcommand == nil || step.mayChange.contains(release) && !isSameRelease {
            results[.pause(conditions.subject)] = nil
        }
        conditions.updatedByDocker.formUnion(step.updatedByDocker)
        if step.goals.values.contains("crash") { conditions.hasCrashingRelease = true }
        if step.has(.isStaged) { conditions.stagedDeployments.append(running) }
        if step.has(.stopsStack) { conditions.hasStoppedStack = true }
        for index in jobs.indices { jobs[index].begin(step, in: cluster) }
        for index in releases.indices {
            releases[index].begin(
                step,
                in: cluster,
                isAlone: others.isEmpty && !running.wasSuspended
            )
        }
        let model = releases.first { $0.service == conditions.subject }
        running.before =
            running.before ?? (cluster[conditions.subject]?.image ?? "", model?.history ?? [])
    }

    /// Reads the cluster and runs the checks that hold at every moment.
    ///
    /// Returns `false` if the managers do not respond, as during an election.
    @discardableResult
    func observe() throws -> Bool {
        guard let latest = try? ObservedCluster(stack: "shop", at: testbed.cluster.engine) else {
            return false
        }
        cluster = latest
        for running in active where !running.hasReachedGoals {
            // As with docker and kubectl, scaling a service does not fail its deployment.
            let count = cluster.value(of: .replicas(.web))
            if running.keepsReplicas, running.goals[.replicas(.web)] != count {
                running.goals[.replicas(.web)] = nil
            }
            running.hasReachedGoals = running.goals.allSatisfy(cluster.hasReached)
        }
        let lostNode = conditions.lostNode
        for index in databases.indices {
            try check {
                try databases[index].observe(
                    cluster,
                    during: active,
                    lostNode: lostNode,
                    on: testbed
                )
            }
        }
        for index in releases.indices {
            try check {
                try releases[index].observe(cluster, during: active, hasFault: conditions.hasFault)
            }
        }
        for index in jobs.indices {
            try check {
                try jobs[index].observe(cluster, during: active, hasLostNode: lostNode != nil)
            }
        }
        return true
    }

    /// Checks the exit code of a step that has just ended (G4).
    func checkExit(of running: RunningStep, code: Int32) throws {
        let step = running.step
        try observe()
        if code == 0, !running.hasRaced {
            for (fact, value) in step.goals where cluster.value(of: fact) == value {
                results[fact] = (value, step)
            }
        }
        guard step.subcommand != nil else { return }
        if code == 0, step.has(.waits) { CheckTally.count(.falseSuccess) }
        if code == 0, step.has(.waits), !running.hasReachedGoals {
            let missed = running.goals.filter { !cluster.hasReached($0, $1) }.map {
                "\($0) = \($1)"
            }
            let detail =
                "it exited with 0 before it reached \(missed.sorted().joined(separator: ", "))"
            throw GuaranteeViolation(.falseSuccess, by: step, detail)
        }
        let model = releases.first { $0.service == conditions.subject }
        if code == 0, step.subcommand == "rollout promote",
            let promoted = running.before?.image.imageTag,
            model?.abandoned.contains(promoted) == true
        {
            let detail = "it exited with 0, although release \(promoted) was aborted or replaced"
            throw GuaranteeViolation(.falseSuccess, by: step, detail)
        }
        guard !running.hasRaced, !conditions.hasFault else { return }
        // `plan` exits with 2 if it expects changes, and the other dry runs with 0 or 2.
        let wasExpectedToRun =
            running.dryRunCode == 2 || running.dryRunCode == 0 && step.file == nil
        let isRefusal =
            running.writeCount == 0
            || step.has(.failsOnlyByRefusing) && !conditions.hasCrashingRelease
        if wasExpectedToRun, !running.wasSuspended { CheckTally.count(.unpredictedRefusal) }
        if code == 1, wasExpectedToRun, isRefusal, !running.wasSuspended {
            let detail = "the dry run passed, but the command was refused: \(running.lastError)"
            throw GuaranteeViolation(.unpredictedRefusal, by: step, detail)
        }
        guard step.has(.mustSucceed), conditions.isUndisturbed, !running.wasSuspended else {
            return
        }
        CheckTally.count(.noProgress)
        if code != 0 {
            let detail = "it exited with \(code) on a healthy cluster: \(running.lastError)"
            throw GuaranteeViolation(.noProgress, by: step, detail)
        }
    }

    /// Checks the idle cluster after a step (G2, G6).
    ///
    /// `isFinal` is false while another skep process is suspended.
    func checkIdle(after running: RunningStep, code: Int32, isFinal: Bool) throws {
        let step = running.step
        let hasRolledBack =
            code == 0 && step.has(.rollsBack)
            || code == 1 && step.has(.rollsBackOnFailure) && conditions.isUndisturbed
        if hasRolledBack, !running.hasRaced, running === lastReleaser {
            try check { try checkRollback(running) }
        }
        // Swarm itself rolls back after a crash or a fault.
        if step.subcommand != nil, !conditions.hasFault, !conditions.hasCrashingRelease {
            try check { try checkEarlierResults(after: step) }
        }
        guard isFinal else { return }
        for index in releases.indices { releases[index].recordIdle(cluster) }
        try write()
    }

    /// Checks that a deployment or a scale did not make a suspended drain or move fail (G6).
    func checkSurvival(of first: RunningStep, despite second: RunningStep) throws {
        guard first.wasSuspended, first.step.has(.mustSucceed),
            first.step.has(.pinsData) || first.step.has(.failsOnlyByRefusing),
            second.exitCode == 0, ["deploy", "scale"].contains(second.step.subcommand),
            !conditions.hasFault, !conditions.hasCrashingRelease
        else { return }
        CheckTally.count(.brokenOperation)
        guard first.exitCode == 1 else { return }
        let detail = "`\(first.step.command)` failed afterward: \(first.lastError)"
        throw GuaranteeViolation(.brokenOperation, by: second.step, detail)
    }

    private func checkEarlierResults(after step: ShellStep) throws {
        for (fact, result) in results {
            // The models of the data and the jobs judge these.
            if case .location = fact { continue }
            CheckTally.count(.undoneChange)
            guard fact != .migration, let value = cluster.value(of: fact), value != result.value
            else { continue }
            results[fact] = nil
            let detail = "\(fact) is \(value), but `\(result.step.command)` had set \(result.value)"
            throw GuaranteeViolation(.undoneChange, by: step, detail)
        }
    }

    private func checkRollback(_ running: RunningStep) throws {
        let subject = conditions.subject
        guard let before = running.before, let after = cluster[subject],
            let index = releases.firstIndex(where: { $0.service == subject })
        else { return }
        CheckTally.count(.rollbackToBadRelease)
        // An abort must not revert another client's release, even a bad one (G9).
        let isKept =
            after.image == before.image && after.release == "crash"
            && conditions.updatedByDocker.contains(subject)
        if isKept, running.step.subcommand != "rollout undo",
            !running.output.contains("last good release.")
        {
            return CheckTally.excuse(.rollbackToBadRelease, "another client's release")
        }
        // The abort of a deployment leaves an earlier canary alone (G6).
        let endsDeployment =
            running.step.subcommand != "rollout undo"
            && conditions.stagedDeployments.contains { $0.exitCode != 0 }
        if endsDeployment, after.image == before.image, releases[index].isCanary(after.release) {
            return CheckTally.excuse(.rollbackToBadRelease, "earlier canary")
        }
        try releases[index].checkRollback(
            by: running.step,
            from: before.image,
            history: before.history,
            to: after.image
        )
        if running.step.has(.mustSucceed), conditions.isUndisturbed, after.image == before.image {
            let detail = "it exited with 0, and \(subject.name) still has release \(after.release)"
            throw GuaranteeViolation(.falseSuccess, by: running.step, detail)
        }
        guard subject == .web, !after.isUpdating, cluster.isConverged(.web),
            let served = try testbed.servedReleases(), !served.isSubset(of: [after.release])
        else { return }
        let detail = "releases \(served.sorted()) serve requests instead of \(after.release)"
        throw GuaranteeViolation(.rollbackToBadRelease, by: running.step, detail)
    }

    /// Gives each running database a write that only its current node has.
    private func write() throws {
        if conditions.restoresVolume { return }
        for model in databases where !model.isAbandoned && model.isVerified(in: cluster) {
            guard let node = cluster.location(of: model.database), node == model.home else {
                continue
            }
            try testbed.write(to: model.database, on: node)
        }
    }

    // MARK: - The end of a round

    /// Checks that resuming or canceling everything has restored service (G6).
    func endRound(blaming step: ShellStep) throws {
        for index in databases.indices { databases[index].forgetVerifications() }
        try testbed.cluster.poll("the databases to respond") {
            try observe() && databases.allSatisfy { $0.isVerified(in: cluster) } ? () : nil
        }
        guard conditions.lostNode == nil else { return }
        if let node = cluster.nodes.first(where: { $0.availability == "pause" }) {
            throw GuaranteeViolation(.leftoverChange, by: step, "\(node.name) is still paused")
        }
        for service in ShopService.subjects + [.proxy] {
            guard let current = cluster[service], let original = originals?[service] else {
                continue
            }
            CheckTally.count(.leftoverChange, .serviceLeftDown)
            // An update that is still in progress may need its temporary settings.
            let change = current.temporaryChange(comparedTo: original)
            if let change, !current.isUpdating || current.isHeld {
                throw GuaranteeViolation(.leftoverChange, by: step, "\(service.name) has \(change)")
            }
            // Swarm stops scheduling a pending task when any client updates its service, and
            // docker's rollback can return to the spec of a stopped service.
            let isStuck =
                conditions.updatedByDocker.contains(service)
                && (cluster.tasks(of: service).contains(where: \.isPending)
                    || current.replicas == 0)
            guard cluster.liveTasks(of: service).isEmpty else { continue }
            guard conditions.hasCrashingRelease || conditions.hasFault || isStuck else {
                throw GuaranteeViolation(.serviceLeftDown, by: step, "\(service.name) has no task")
            }
            CheckTally.excuse(.serviceLeftDown, isStuck ? "another client" : "crash or fault")
        }
    }

    /// Whether the next round can rely on the cluster.
    var isHealthy: Bool {
        let hasAllNodes = cluster.nodes.allSatisfy { $0.isReady && $0.availability == "active" }
        let hasGoodReleases = releases.allSatisfy { model in
            guard let current = cluster[model.service] else { return false }
            return model.history.last == current.image && current.image.contains("@")
                && current.hasFinishedUpdating
                && cluster.isConverged(model.service)
        }
        return hasAllNodes && hasGoodReleases && cluster.isConverged(.proxy)
            && cluster.managers == min(3, cluster.nodes.count)
            && cluster.hasCompleted(.migrate) && cluster.hasCompleted(.setup)
            && !databases.contains(where: \.isAbandoned)
    }
}
