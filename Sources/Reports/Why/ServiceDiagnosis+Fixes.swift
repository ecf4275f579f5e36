import Basics
import ClusterSession
import Localization
package import Operations
import SwarmModel
import SwarmStore

extension ServiceDiagnosis {
    package func fixes(for remedy: Remedy?) -> [Fix] {
        (remedy.map(alternatives) ?? []).withRisks(for: service, in: store)
    }

    private func alternatives(for remedy: Remedy) -> [Fix] {
        let name = service.name
        let logs = Fix("find the cause in the logs", .readLogs(service: name))
        switch remedy {
        case .rollBack: return rollback + [Fix("deploy a fixed release")]
        case .resume where worksAgain:
            return [Fix("its new tasks run now, so continue it", .rollout(.resume, of: name))]
        case .resume: return [Fix("continue it", .rollout(.resume, of: name))] + rollback
        case .promote:
            return [
                Fix("continue it", .rollout(.promote, of: name)),
                Fix("roll it back", .rollout(.abort, of: name)),
            ]
        case .forceUpdate where tasks == .notRestarted && service.hasJustChanged(\.forceUpdate):
            // The tasks of the last restart have failed too.
            return [engineErrorFix ?? logs]
        case .forceUpdate:
            // New tasks would fail in the same way, so the fix for a node's problem comes first.
            let title: LocalizedText =
                startProblem.map { "\($0.fix.text); then replace the tasks" } ?? "replace the tasks"
            return [Fix(title, .restart(service: name))]
        case .readLogs: return [engineErrorFix ?? (hasOnlyCleanExits ? .keepRunning : logs)]
        case .readHealthCheck:
            let fix = Fix("see the result of the health check", .askWhy(service: name))
            return [service.spec.healthCheckFix ?? fix]
        case .checkPlacement:
            return PlacementAdvice(service, in: store)?.fixes
                ?? [Fix("see why each node is rejected", .askWhy(service: name))]
        case .restartAlways:
            return [Fix("restart it after every exit", .change(service, .restartAlways))]
        case .handleError(let error): return [advice(for: error).fix ?? logs]
        case .inspect(let task):
            // An agent that could not save an assignment does not start that task later.
            let restart = Fix(
                "if the node's disk was full, replace the task",
                .restart(service: name)
            )
            return [task.fix(service: name)]
                + (task.state == .accepted ? [restart.needingInput()] : [])
        case .restoreNode:
            return [Fix("restore the node"), Fix("rerun the job", .restart(service: name))]
        }
    }

    /// Whether the command keeps finishing without an error.
    private var hasOnlyCleanExits: Bool {
        let failures = runtimeFailures
        return !failures.isEmpty
            && failures.allSatisfy { $0.state == .complete && !$0.mayHaveFailedHealthCheck }
    }

    /// The rollback, if its dry run passes.
    var rollback: [Fix] {
        let plan = ServiceRequest(.rollback(to: nil), of: service.id).plan(
            in: ClusterSnapshot(of: store, now: now)
        )
        guard plan.draft.rejection == nil, plan.refusals.isEmpty else { return [] }
        return [Fix("roll it back", .rollout(.undo, of: service.name))]
    }
}
