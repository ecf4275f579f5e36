import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

// How a deployment sends the specs that an undo has taken from the log.
extension StackDeployment {
    /// The undo of an unfinished deployment holds its lock until the services have converged.
    package init(
        _ undo: StackRollback,
        owner: OperationOwner,
        describedBy text: (any RolloutDescribing)?
    ) {
        var setup = DeploymentSetup()
        setup.isStaged = undo.takesLock
        setup.isForced = true
        self.init(
            of: undo.stack,
            DeploymentPlan(waves: []),
            setup: setup,
            owner: owner,
            describedBy: text
        )
        rollback = RollbackSender(undo)
        isRecorded = undo.destination != .unchanged
        lock?.progress.isUndoing = true
        lock?.progress.baselines = undo.scope.baselines
    }

    mutating func turnBack(_ snapshot: ClusterSnapshot) {
        guard let progress = lock?.progress else { return end(.failed) }
        let log = StackLog(of: stack, in: snapshot.store, now: snapshot.now)
        rollback = RollbackSender(log.abort(progress, progress.scope(of: stack)))
        rollback?.target.isAutomatic = true
        stage = .planning
    }

    mutating func planUndo(_ snapshot: ClusterSnapshot) {
        let store = snapshot.store
        if isStaged { rollback?.target.scope.includeCanaries(in: store, now: snapshot.now) }
        guard let undo = rollback?.target, let steps = possibleSteps(snapshot) else { return }
        if checksImages {
            checksImages = false
            stage = .checkingImages(steps.releases)
            return
        }
        // The front end has shown the warnings of any other undo with its plan.
        for gap in undo.gapWarnings(for: steps) where undo.isAutomatic { warn(gap.english) }
        let log = StackLog(of: stack, in: store, now: snapshot.now)
        var draft = StackEntry(by: owner)
        draft.restores = undo.restores
        draft.isAutomatic = undo.isAutomatic
        draft.message = undo.message
        draft.files = log.entries.first { $0.number == undo.restores }?.files ?? []
        // Later readers of the history have not asked for the credentials.
        draft.summary = CredentialMask.$isRevealed.withValue(false) {
            steps.changes.map { $0.line(in: store).english }
        }
        draft.changes = steps.changes.map { step in
            ServiceChange(
                step.name,
                from: store.service(named: step.name)?.userSpec,
                to: step.action == .remove ? nil : step.spec
            )
        }
        record(draft, in: log, snapshot)
    }

    /// Returns the next commands, or `nil` once all steps are sent.
    mutating func restore(_ snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        guard let steps = possibleSteps(snapshot), var undo = rollback else { return nil }
        let (commands, lines) = undo.send(steps, in: snapshot.store)
        rollback = undo
        // The front end has just shown the plan of any other undo.
        if isStaged { note(lines) }
        if !commands.isEmpty { return send(commands, by: .rollback) }

        let overtaken = steps.kept.filter { name, reason in
            reason == .laterRelease && undo.scope.kept[name] == nil
        }
        rollback?.target.scope.kept = steps.kept
        if !isStaged, let name = overtaken.keys.min() {
            end(.superseded, because: "another client has changed \(name) during the rollback")
            return nil
        }
        finishSending(snapshot)
        watchRestoredServices(of: undo, keeping: Set(steps.kept.keys), snapshot)
        return nil
    }

    private mutating func watchRestoredServices(
        of undo: RollbackSender,
        keeping kept: Set<String>,
        _ snapshot: ClusterSnapshot
    ) {
        let covered = Set(undo.scope.baselines.map(\.name) + undo.sent.keys).subtracting(kept)
        let services = snapshot.store.services.filter {
            isStaged ? covered.contains($0.name) : undo.covers($0.name)
        }
        let watches = services.map { service in
            let sent = undo.sent[service.name]?.spec
            let unsent: ServiceWatch.WaitPurpose = undo.covers(service.name) ? .rollback : .presence
            return ServiceWatch(
                service,
                after: sent == nil ? unsent : .change,
                now: snapshot.now,
                describedBy: text
            )
            .expecting(sent, of: service)
        }
        wait(for: watches)
    }

    /// Ends the undo if an earlier release can no longer run.
    private mutating func possibleSteps(_ snapshot: ClusterSnapshot) -> RollbackSteps? {
        let steps = rollback?.steps(in: snapshot)
        guard let obstacle = steps?.obstacle else { return steps }
        fail(obstacle.english)
        return nil
    }
}
