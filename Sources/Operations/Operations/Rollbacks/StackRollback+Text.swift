import Basics
package import Localization
import SwarmModel
package import SwarmStore

extension StackRollbackPlan {
    package var headline: LocalizedText {
        let stack = rollback.stack
        return switch rollback.destination {
        case .deployment(let number, let time):
            "Stack \(stack) returns to deployment \(number) from \(time.toTheSecond.rfc3339):"
        case .beforeDeployment(let number):
            "Stack \(stack) returns to its last good state before deployment \(number):"
        case .beforeUnfinished(let owner):
            "Stack \(stack) returns to its state before the deployment that \(owner.author) started at \(owner.startedAt.toTheSecond.rfc3339):"
        case .beforeOtherClient:
            "Stack \(stack) returns to its state before the last deployment, which skep did not record:"
        case .unchanged: "Stack \(stack) is already rolling back. This joins that rollback."
        }
    }

    /// What the rollback leaves as it is, and the builds that it cannot guarantee.
    package var notes: [LocalizedText] {
        steps.kept.sentences + steps.releases.compactMap(\.unpinnedWarning).uniqued()
    }
}

extension StackRollback {
    /// One warning for each service of which Swarm may have forgotten a newer good release.
    func gapWarnings(for steps: RollbackSteps) -> [LocalizedText] {
        // The specs in a deployment's lock do not say how certain they are.
        let names = uncertain + (takesLock ? steps.uncertain : [])
        return names.uniqued().filter { steps.kept[$0] == nil }.map(Rollback.gapWarning)
    }
}

extension StackRollbackRequest.Rejection {
    package func text(stack: String) -> LocalizedText {
        switch self {
        case .impossible(let reason), .unclear(let reason, _):
            "cannot roll back stack \(stack): \(reason)"
        case .notAdmitted(let refusal): "\(refusal.reason) \(refusal.remedy)"
        }
    }
}

extension RollbackSteps.Step {
    /// The step as a line of a plan and of the history.
    package func line(in store: Store) -> LocalizedText {
        switch action {
        case .remove: return "- service \(name) is removed"
        case .create: return "+ service \(name) is created again"
        case .resume, .clearStatus: return "~ service \(name) continues its rollback"
        case .restore:
            let current = store.service(named: name)?.userSpec ?? spec
            let all = SpecDifference.between(current, spec) {
                store.network($0)?.name ?? $0.short
            }
            if all.isEmpty { return "~ service \(name) is no longer paused" }
            // docker's label usually only repeats the image.
            let fields = all.filter { all.count == 1 || !$0.field.hasSuffix(StackLabel.image) }
                .map(\.summary)
            return "~ service \(name): \(fields.joined(separator: "; "))"
        }
    }
}

extension [String: RollbackScope.KeepReason] {
    /// One sentence for each reason.
    package var sentences: [LocalizedText] {
        RollbackScope.KeepReason.allCases.filter(values.contains).map { reason in
            let names = Amount.list(filter { $0.value == reason }.keys.sorted(), limit: 20)
            return switch reason {
            case .laterRelease: "Not rolled back because of a later release: \(names)"
            case .job: "Jobs are not rerun, and their migrations are not undone: \(names)"
            case .noGoodRelease:
                "Not rolled back, because no earlier release is known to be good: \(names)"
            case .addedByOtherClient:
                "Kept, because skep removes only the services of its own deployments: \(names)"
            }
        }
    }
}

extension RollbackSender {
    /// The result of a complete rollback.
    package var summary: [LocalizedText] {
        let hasOnlyNewServices =
            scope.recreated.isEmpty && scope.baselines.allSatisfy { $0.spec == nil }
        let result: LocalizedText =
            (hasOnlyNewServices && !sent.isEmpty) || scope.kept.values.contains { $0 != .job }
            ? "The deployment of stack \(scope.stack) has ended."
            : "Stack \(scope.stack) is back at its last good release."
        return [result] + scope.kept.sentences
    }
}
