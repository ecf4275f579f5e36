package import Basics
package import ClusterSession
package import Localization
package import Operations
import SwarmModel
import SwarmStore

/// A request to roll back a stack, from any front end.
package struct StackRollbackRequest: Sendable {
    package enum Target: Sendable {
        /// The last good state before the last deployment, by any client.
        case previous
        /// Exactly the specs of a recorded deployment.
        case deployment(Int)
        /// The state before a deployment with `--ordered` or `--atomic` that has not finished.
        case beforeUnfinished
        /// The state before the completed steps of a deployment that the engine rejected.
        case before([CompletedStep])
    }

    package enum Rejection: Error, Sendable {
        case impossible(LocalizedText)
        /// The user must choose the services.
        case unclear(LocalizedText, choices: [RollbackChoice])
        case notAdmitted(Refusal)
    }

    package let stack: String
    package let target: Target
    package let accepted: [RiskAcceptance]

    package init(
        _ stack: String,
        to target: Target = .previous,
        accepting accepted: [RiskAcceptance] = []
    ) {
        self.stack = stack
        self.target = target
        self.accepted = accepted
    }

    /// Returns the admitted plan, which a dry run and a dialog show and a real run sends.
    package func plan(in snapshot: ClusterSnapshot) throws(Rejection) -> StackRollbackPlan {
        let requester = Requester(.deployment, accepting: accepted)
        let isAbort = if case .beforeUnfinished = target { true } else { false }
        if !isAbort,
            let refusal = ChangePlan(using: [.stack(stack)], by: requester, in: snapshot).refusals
                .first
        {
            throw .notAdmitted(refusal)
        }
        var plan = try unadmittedPlan(in: snapshot)
        if let obstacle = plan.steps.obstacle { throw .impossible(obstacle) }
        let change = ChangePlan(plan.steps.all.map(\.command), by: requester, in: snapshot)
        if let refusal = change.refusals.first { throw .notAdmitted(refusal) }
        plan.warnings = change.pins + change.warnings
        if case .deployment = target { return plan }
        plan.warnings += plan.steps.releases.compactMap {
            snapshot.store.service(named: $0.name)?.gapWarning(
                returningTo: $0,
                in: snapshot.store,
                now: snapshot.now
            )
        }
        return plan
    }

    /// Removes the record of an unfinished deployment, which the rollback has made useless.
    package func removeUnfinishedRecord(in session: any ClusterSession) async {
        guard let record = DeploymentRecord(of: stack, in: await session.snapshot().store) else {
            return
        }
        let takesOver = accepted.accepts(.operation, service: stack, node: stack)
        _ = try? await session.submit(record.removal, by: Requester(takesOver ? .deployment : nil))
    }

    private func unadmittedPlan(in snapshot: ClusterSnapshot) throws(Rejection) -> StackRollbackPlan
    {
        if case .before(let steps) = target {
            return StackRollbackPlan(
                steps.scope(of: stack, in: snapshot.store),
                .unrecorded,
                in: snapshot
            )
        }
        if let warning = snapshot.hiddenRecordsWarning { throw .impossible(warning) }
        let unfinished = UnfinishedDeployment(of: stack, in: snapshot.store, now: snapshot.now)
        switch target {
        case .deployment(let number): return try plan(restoring: number, in: snapshot)
        case .beforeUnfinished:
            guard let unfinished else { throw .impossible("it has no unfinished deployment") }
            return StackRollbackPlan(unfinished.scope, .unfinished(unfinished.record), in: snapshot)
        case .previous, .before:
            // An unfinished deployment is not in the history, but can be the last one.
            if let unfinished, unfinished.released.isEmpty {
                return try plan(undoing: unfinished, in: snapshot)
            }
            let recorded = RecordedDeployments(of: stack, in: snapshot)
            if let inferred = InferredDeployment(after: recorded) { return try inferred.plan() }
            return try recorded.plan()
        }
    }

    private func plan(undoing unfinished: UnfinishedDeployment, in snapshot: ClusterSnapshot)
        throws(Rejection) -> StackRollbackPlan
    {
        guard !unfinished.removesWorkingStack else {
            throw .impossible(
                "it has no earlier release, and its services work. Deploy it again to finish its first deployment."
            )
        }
        let plan = StackRollbackPlan(unfinished.scope, .unfinished(unfinished.record), in: snapshot)
        guard !plan.steps.changes.isEmpty || unfinished.isRollingBack else {
            throw .impossible(
                "its unfinished deployment has left nothing to restore. End it with skep rollout abort \(stack)."
            )
        }
        return plan
    }

    private func plan(restoring number: Int, in snapshot: ClusterSnapshot) throws(Rejection)
        -> StackRollbackPlan
    {
        let history = StackHistory(of: stack, in: snapshot.store)
        guard let record = history.record(number) else {
            let known = history.records.map { "\($0.number)" }.joined(separator: ", ")
            throw .impossible(
                "deployment \(number) is not in its history (available: \(known.isEmpty ? "none" : known))"
            )
        }
        guard let specs = record.services else { throw .specsNotSaved(record) }
        let byName = record.specsByName
        var scope = RollbackScope(stack: stack)
        scope.baselines = snapshot.store.services.filter { $0.stack == stack }
            .map { ServiceBaseline(returning: $0, to: byName[$0.name]) }
        scope.recreated = specs.filter { snapshot.store.service(named: $0.name) == nil }
        scope.networks = record.networks
        let plan = StackRollbackPlan(scope, .restoring(record), in: snapshot)
        guard !plan.steps.changes.isEmpty else {
            throw .impossible(
                "its services already have the specs of deployment \(number), apart from jobs"
            )
        }
        return plan
    }
}

extension StackRollbackRequest.Rejection {
    static func specsNotSaved(_ record: StackRecord) -> Self {
        .impossible(
            "the service specs of deployment \(record.number) were not saved. Deploy the files again."
        )
    }
}

/// What the rollback of a stack does.
package struct StackRollbackPlan: Sendable {
    package enum Kind: Sendable {
        case restoring(StackRecord)
        /// Returns to the state before a recorded deployment, which no record has.
        case undoing(StackRecord)
        case unfinished(DeploymentRecord)
        /// Reverts a deployment that is not in the history.
        case unrecorded
    }

    package let scope: RollbackScope
    package let kind: Kind
    package let steps: RollbackSteps
    package fileprivate(set) var warnings: [LocalizedText] = []

    init(_ scope: RollbackScope, _ kind: Kind, in snapshot: ClusterSnapshot) {
        self.scope = scope
        self.kind = kind
        steps = RollbackSteps(scope, in: snapshot.store, now: snapshot.now)
    }

    /// The history's entry for the rollback, which makes the next undo go further back.
    package func record(by owner: OperationOwner) -> StackRecord? {
        var record = StackRecord(moment: owner.startedAt, author: owner.author, files: [])
        switch kind {
        case .restoring(let restored):
            record.files = restored.files
            record.message = StackRecord.restoringPrefix + "\(restored.number)"
        case .undoing(let undone): record.message = StackRecord.undoingPrefix + "\(undone.number)"
        case .unfinished, .unrecorded: return nil
        }
        return record
    }
}

/// A service that the user can roll back alone.
package struct RollbackChoice: Hashable, Sendable {
    package let service: ServiceID
    package let name: String
    /// What the rollback changes.
    package let summary: String
    package let releasedAt: Moment
    /// Whether the service was part of the last deployment, as far as skep can tell.
    package var isSelected: Bool
}
