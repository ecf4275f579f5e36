package import Basics
package import ClusterSession
package import Localization
import SwarmModel
import SwarmStore

/// A request to roll back a stack, from any front end.
package struct StackRollbackRequest: Hashable, Sendable {
    package enum Target: Hashable, Sendable {
        /// The last good state before the last deployment, by any client.
        case previous
        /// Exactly the specs of a recorded deployment.
        case deployment(Int)
        /// The state before a deployment that is running or has stopped halfway.
        case beforeUnfinished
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
    package var allAtOnce: Bool

    package init(
        _ stack: String,
        to target: Target = .previous,
        allAtOnce: Bool = false,
        accepting accepted: [RiskAcceptance] = []
    ) {
        self.stack = stack
        self.target = target
        self.allAtOnce = allAtOnce
        self.accepted = accepted
    }

    /// Returns the admitted plan, which a dry run and a dialog show and a real run sends.
    package func plan(in snapshot: ClusterSnapshot) throws(Rejection) -> StackRollbackPlan {
        var requester = Requester(.deployment, accepting: accepted)
        let lock = ChangePlan(using: [.stack(stack)], by: requester, in: snapshot)
        let record = DeploymentRecord(of: stack, in: snapshot.store)
        let joinsLock = target == .previous && record?.isRunningUndo(at: snapshot.now) == true
        if target != .beforeUnfinished, !joinsLock, let refusal = lock.refusals.first {
            throw .notAdmitted(refusal)
        }
        if let warning = snapshot.hiddenRecordsWarning { throw .impossible(warning) }

        let log = StackLog(of: stack, in: snapshot.store, now: snapshot.now)
        var rollback = log.joiningRollbacks(try log.undo(target))
        rollback.allAtOnce = allAtOnce
        let steps = RollbackSteps(
            rollback.scope,
            allAtOnce: allAtOnce,
            in: snapshot.store,
            now: snapshot.now
        )
        if !rollback.joined.isEmpty, steps.changes.allSatisfy({ $0.action == .resume }) {
            rollback.destination = .unchanged
        }
        if steps.changes.isEmpty, rollback.destination != .unchanged,
            let reason = rejection(ofEmpty: rollback, log)
        {
            throw .impossible(reason)
        }
        if let obstacle = steps.obstacle { throw .impossible(obstacle) }

        for case .removeService(let id) in steps.all.map(\.command) { requester.removed.append(id) }
        let change = ChangePlan(steps.all.map(\.command), by: requester, in: snapshot)
        if let refusal = change.refusals.first { throw .notAdmitted(refusal) }
        return StackRollbackPlan(
            rollback: rollback,
            steps: steps,
            warnings: change.pins + change.warnings.map(\.text) + rollback.gapWarnings(for: steps)
        )
    }

    private func rejection(ofEmpty rollback: StackRollback, _ log: StackLog) -> LocalizedText? {
        switch target {
        case .beforeUnfinished: return nil
        case .deployment(let number):
            return "its services already have the specs of deployment \(number), apart from jobs"
        case .previous where rollback.takesLock:
            if UnfinishedDeployment(of: stack, in: log.store, now: log.now)?.isRollingBack == true {
                return nil
            }
            return
                "its unfinished deployment has left nothing to restore. End it with skep rollout abort \(QuotedCommand.quoted(stack))."
        case .previous:
            return
                "its last deployment has left nothing to restore, because it was rejected, is already rolled back or changed only jobs. \(log.advice(goingPast: rollback.restores))"
        }
    }
}

/// What the rollback of a stack does.
package struct StackRollbackPlan: Sendable {
    package let rollback: StackRollback
    package let steps: RollbackSteps
    package let warnings: [LocalizedText]

    /// The recorded deployment that the stack returns to, if there is one.
    package var deployment: Int? {
        if case .deployment(let number, _) = rollback.destination { number } else { nil }
    }
}

/// A service that the user can roll back alone.
package struct RollbackChoice: Hashable, Sendable {
    package let service: ServiceID
    package let name: String
    /// What the rollback changes.
    package let summary: String
    package let releasedAt: Moment
    /// The value for `--to`, if skep does not choose that release by itself.
    package let release: Int?
    /// Whether the service was part of the last deployment, as far as skep can tell.
    package var isSelected: Bool

    init?(_ service: Service, _ history: ReleaseHistory, needsNumber: Bool, isSelected: Bool) {
        guard let good = history.previousGood else { return nil }
        let fields = SpecDifference.between(service.userSpec, good.spec).filter {
            $0.effect != .none
        }
        let images = [service.userSpec, good.spec].map {
            ImageMessages.short($0.task.container.image)
        }
        self.service = service.id
        self.isSelected = isSelected
        name = service.name
        summary =
            images[0] == images[1]
            ? Amount.list(fields.map(\.field)) : images.joined(separator: " → ")
        releasedAt = history.start(of: history.current, of: service)
        let isUncertain = history.mayLackRelease(between: good, and: history.current)
        release = needsNumber || isUncertain ? good.number : nil
    }
}
