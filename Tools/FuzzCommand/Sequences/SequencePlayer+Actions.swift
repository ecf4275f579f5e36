import Basics
import ClusterSession
@testable import Agreement
import Operations
import SwarmModel
import SwarmStore
import UndoKit

// The checks of a single action.
extension SequencePlayer {
    /// Compares the exit code with the state at the moment of the exit (G4).
    func checkExit(
        of action: UserAction,
        _ step: SequenceStep,
        _ result: InProcessCommand.Result,
        since before: SequenceSwarm
    ) throws {
        if let problem = result.ownProblem, !action.crashes {
            throw violation(
                .ownOperation,
                by: step.name,
                "while the command ran, status reported: \(problem)"
            )
        }
        if result.code == 0, step.waits {
            CheckTally.count(.falseSuccess)
            for service in swarm.services {
                let old = before.store.service(service.id)
                // Only the command that stops a service waits for its containers.
                guard service.spec != old?.spec, service.replicas > 0 || old?.replicas != 0 else {
                    continue
                }
                guard let missed = missedGoal(of: service, isRelease: action.changesRelease) else {
                    continue
                }
                throw violation(
                    .falseSuccess,
                    by: step.name,
                    "it exited with 0, and \(service.name) \(missed)"
                )
            }
        }
        let hasAllNodes = before.store.nodes.allSatisfy { $0.spec.availability == .active }
        // Earlier actions can retire every worker.
        let hasTarget =
            ![.drain, .retire].contains(action)
            || before.store.nodes.contains { $0.spec.role == .worker }
        let isRoutine =
            action.mustSucceed(on: stack) && before.isHealthy() && hasAllNodes && hasTarget
        // A failure is also false if the command has done its work.
        // These wait for a paused update, and rightly report that it has failed.
        let crashes =
            action.crashes
            || [.resume, .start].contains(action) && before.main?.tag == "crash"
                && before.main?.spec.isPausedByOperator == true
        let isReached =
            swarm.writeCount != before.writeCount && !crashes && swarm.isHealthy()
            && step.waits
            && swarm.services.allSatisfy { !$0.isRolledBackBySwarm }
        guard isRoutine || isReached else { return }
        CheckTally.count(.noProgress)
        if result.code != 0 {
            throw violation(
                .noProgress,
                by: step.name,
                "it exited with \(result.code) on a healthy cluster: \(result.output.last ?? "")"
            )
        }
    }

    /// Checks that a change has left one entry with its result, and no job.
    func checkHistory(
        after step: SequenceStep,
        _ result: InProcessCommand.Result,
        since before: SequenceSwarm
    ) throws {
        CheckTally.count(.leftoverChange)
        if swarm.store.services.count > before.store.services.count {
            throw violation(.leftoverChange, by: step.name, "it has left a service")
        }
        guard swarm.writeCount != before.writeCount else { return }
        let earlier = ChangeHistory(in: before.store).entries.count
        let results = ChangeHistory(in: swarm.store).entries.dropFirst(earlier).map(\.result)
        // The console's supervision of an earlier release belongs to that release's entry.
        if step.keys != nil, results.isEmpty, before.main?.spec.marker != nil { return }
        let isSuccess = results == [.done] || results == [.sent]
        // A key has no exit code.
        if results.count == 1, step.keys != nil || isSuccess == (result.code == 0) { return }
        throw violation(
            .falseSuccess,
            by: step.name,
            "it exited with \(result.code), and the history has gained \(results)"
        )
    }

    private func missedGoal(of service: Service, isRelease: Bool) -> String? {
        guard service.replicas > 0 else {
            let left = swarm.store.tasks(of: service.id).count {
                swarm.world.startOfContainer(of: $0) != nil
            }
            return left == 0 ? nil : "still runs \(left) containers"
        }
        // A scale does not ask for the end of a canary or a pause.
        let count = swarm.serving(service).count { !isRelease || $0.tag == service.tag }
        return count == service.replicas
            ? nil : "has \(count) of \(service.replicas) working replicas"
    }

    /// Compares an undo with the releases that the test has seen working (G2).
    mutating func checkUndo(
        _ action: UserAction,
        _ result: InProcessCommand.Result,
        since before: SequenceSwarm
    ) throws {
        let (old, new) = (before.tags, swarm.tags)
        defer { releases.undo(from: old, to: new) }
        CheckTally.count(.rollbackToBadRelease, .rollbackTooFar)
        if action == .undoStack { CheckTally.count(.partialUndo) }
        if swarm.writeCount == before.writeCount {
            return CheckTally.excuse(.rollbackToBadRelease, "refusal")
        }
        let fault =
            action == .undoStack
            ? releases.stackFault(from: old, to: new) : releases.fault(from: old, to: new)
        guard let fault else { return }
        if case .badRelease(let name) = fault, almostWorking.contains("\(name):\(new[name] ?? "")")
        {
            return CheckTally.excuse(.rollbackToBadRelease, "it finished during the next action")
        }
        if action == .undoStack, case .tooFar(let name, let skipped) = fault,
            let reason = failedBySwarm["\(name):\(skipped)"],
            releases.omitting(skipped, of: name).stackFault(from: old, to: new) == nil
        {
            return CheckTally.excuse(.rollbackTooFar, reason)
        }
        if case .tooFar(let name, let skipped) = fault, before.failing.contains(name),
            !before.remembers(skipped, of: name),
            sequence.actions.contains(.dockerUpdate)
        {
            return CheckTally.excuse(.rollbackTooFar, "Swarm has forgotten docker's release")
        }
        throw violation(fault.check, by: action.rawValue, fault.detail(from: old, to: new))
    }

    /// Checks that the service has the settings that no action asks to change, unless a marker holds them (G6).
    func checkSettings(by culprit: String) throws {
        guard let spec = swarm.main?.spec, let original, spec.marker == nil else { return }
        CheckTally.count(.leftoverChange)
        // A move replaces the constraint that selects a database's node.
        let lacksConstraint =
            !stack.hasData && spec.task.placement.constraints != original.task.placement.constraints
        let changes = [
            "update config": spec.update != original.update,
            "rollback config": spec.rollback != original.rollback,
            "restart policy": spec.task.restart != original.task.restart,
            "placement": lacksConstraint,
        ]
        guard let name = changes.filter(\.value).keys.min() else { return }
        throw violation(.leftoverChange, by: culprit, "the \(name) is no longer the user's")
    }

    /// Checks that skep has not left Swarm to roll back to a release that crashes (G2).
    func checkRollbackBySwarm() throws {
        guard let cause, swarm.hasRestoredCrash, !swarm.hasLabeled,
            !sequence.actions.contains(where: \.isDocker)
        else { return }
        throw violation(.rollbackToBadRelease, by: cause.name, "Swarm rolled back to the crash")
    }

    /// Checks that an action does not stop half a stack (G6), change a release (G9) or spread one (G3).
    mutating func checkSideEffects(by action: UserAction, since before: SequenceSwarm) throws {
        if action == .stop {
            CheckTally.count(.serviceLeftDown)
            if let left = swarm.services.first(where: { $0.replicas > 0 }) {
                throw violation(
                    .serviceLeftDown,
                    by: action.rawValue,
                    "it stopped the stack, except \(left.name)"
                )
            }
        }
        for service in swarm.services {
            guard let old = before.store.service(service.id) else { continue }
            CheckTally.count(.revertedChange)
            if service.replicas == 0, before.isUnfinished(old) {
                unfinished.insert("\(old.name):\(old.tag)")
            }
            if service.replicas == 0, old.updateStatus?.state == .paused, !before.works(old) {
                stoppedWhileFailing.insert("\(old.name):\(old.tag)")
            }
            let isUnproven =
                old.spec.canary != nil || stoppedWhileFailing.contains("\(old.name):\(old.tag)")
            if old.replicas == 0, isUnproven, service.tag != old.tag {
                CheckTally.excuse(.revertedChange, "a start returns from an unfinished release")
                continue
            }
            if old.replicas == 0, service.replicas > 0,
                unfinished.contains("\(old.name):\(old.tag)")
            {
                CheckTally.count(.spreadRelease)
                if service.tag != old.tag { continue }
                throw violation(
                    .spreadRelease,
                    by: action.rawValue,
                    "every task got the unfinished release \(old.tag)"
                )
            }
            // Swarm itself rolls back a release that crashes.
            if service.tag != old.tag, old.tag != "crash" {
                throw violation(
                    .revertedChange,
                    by: action.rawValue,
                    "\(service.name) went from release \(old.tag) to \(service.tag)"
                )
            }
            let had = before.serving(old).count { $0.tag != old.tag }
            guard had > 0, service.name == SequenceStack.main,
                ![.scaleToZero, .stop, .quickStop, .drainNow].contains(action)
            else { continue }
            CheckTally.count(.spreadRelease)
            let has = swarm.serving(service).count { $0.tag != old.tag }
            if has >= had { continue }
            if [.drain, .retire].contains(action), has > 0 {
                CheckTally.excuse(.spreadRelease, "a drain leaves an old task")
                continue
            }
            if action == .pause, has > 0 {
                CheckTally.excuse(.spreadRelease, "a pause replaces one more task")
                continue
            }
            if old.updateStatus?.state == .updating, old.spec.marker == nil, old.tag != "crash" {
                CheckTally.excuse(.spreadRelease, "a good update finishes by itself")
                continue
            }
            if old.updateStatus?.state == .updating, old.tag == "crash", has > 0 {
                CheckTally.excuse(
                    .spreadRelease,
                    "the update itself goes on, and leaves an old task"
                )
                continue
            }
            if action == .scale, old.tag != "crash", has > 0 {
                CheckTally.excuse(.spreadRelease, "a healthy canary can be scaled")
                continue
            }
            throw violation(
                .spreadRelease,
                by: action.rawValue,
                "\(had) tasks ran the release before \(old.tag), and \(has) still do"
            )
        }
    }
}
