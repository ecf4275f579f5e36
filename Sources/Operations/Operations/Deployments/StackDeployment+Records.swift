import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// How a deployment keeps its lock and its entry current.
extension StackDeployment {
    /// Returns the command that takes or renews the lock, and ends the deployment if it cannot.
    mutating func lockRenewal(_ snapshot: ClusterSnapshot) -> ClusterCommand? {
        if case .ending = stage { return nil }
        if lock?.isLost(in: snapshot.store) == true {
            end(.superseded, because: DeploymentLock.lossMessage)
            return nil
        }
        if let record = lock?.foreignRecord(in: snapshot.store) {
            if !setup.isForced,
                let refusal = ChangePlan(using: [.stack(stack)], in: snapshot).refusals.first
            {
                end(.failed, because: refusal.message)
                return nil
            }
            takeOver(record, snapshot)
        }
        return lock?.renewal(in: snapshot)
    }

    private mutating func takeOver(_ record: DeploymentRecord, _ snapshot: ClusterSnapshot) {
        let earlier = UnfinishedDeployment(record, in: snapshot.store, now: snapshot.now)
        guard var undo = rollback?.target else {
            let baselines = earlier?.baselines(for: plan) ?? []
            lock?.progress.jobs = earlier?.record.progress.jobs ?? []
            lock?.progress.baselines = baselines
            guard !baselines.isEmpty else { return }
            lock?.progress.removed = record.progress.removed
            lock?.progress.firstEntry = record.progress.firstEntry
            return
        }
        // The deployment can have started more waves since the user saw the plan.
        if undo.isAbort {
            undo.scope = record.progress.scope(of: stack, limitedTo: earlier?.baselines ?? [])
        }
        rollback?.target = undo
        lock?.progress.jobs = record.progress.jobs
        lock?.progress.baselines = undo.scope.baselines
        lock?.progress.removed = undo.scope.recreated
        lock?.progress.firstEntry = undo.restores + 1
    }

    /// The record stays as long as there is something to resume or to undo.
    func lockRelease(after result: RolloutWatch.Outcome, in store: Store) -> ClusterCommand? {
        let isComplete = rollback?.isComplete ?? (result == .done)
        return lock?.release(keepsRecord: !isComplete && lock?.hasWork == true, in: store)
    }

    mutating func record(_ draft: StackEntry, in log: StackLog, _ snapshot: ClusterSnapshot) {
        stage = .recording
        entry = nil
        guard isRecorded else { return }
        do throws(EngineError) {
            try snapshot.requireAccess(to: ["config"])
            entry = EntryWriter(draft, in: log)
        } catch {
            warnOfMissingEntry(error.message)
        }
    }

    mutating func finishRecording() {
        if let failure = entry?.failure { warnOfMissingEntry(failure) }
        number = number ?? entry?.number
        if lock?.progress.firstEntry == nil, rollback == nil { lock?.progress.firstEntry = number }
        stage = rollback == nil ? .creatingObjects : .restoring
    }

    private mutating func warnOfMissingEntry(_ reason: String) {
        warn("cannot record the deployment in the history: \(reason)")
    }

    mutating func closeEntry(_ snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        let isResultKnown = hasSentAll || (rollback == nil && steps.unanswered.isEmpty)
        if !isResultKnown { entry?.abandon() }
        let accepted = hasSentAll ? nil : Set(steps.accepted.compactMap(\.service))
        guard let commands = entry?.close(accepted: accepted, in: snapshot) else { return nil }
        return send(commands, by: .entry)
    }

    /// Removes the records that the complete change has made obsolete.
    mutating func finishSending(_ snapshot: ClusterSnapshot) {
        hasSentAll = true
        if rollback == nil { housekeeping += setup.cleanup }
        guard !isStaged, rollback?.target.destination != .unchanged, let start,
            let record = DeploymentRecord(of: stack, in: start.store)
        else { return }
        // Another skep has resumed that deployment in the meantime.
        guard DeploymentRecord(of: stack, in: snapshot.store)?.lease.owner == record.lease.owner
        else { return }
        if rollback == nil, UnfinishedDeployment(record, in: start.store, now: start.now) != nil {
            warn("this deployment replaces the unfinished one of \(record.progress.author)")
        }
        housekeeping.append(record.removal)
    }
}
