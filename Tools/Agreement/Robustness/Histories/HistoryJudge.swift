import SwarmModel
import Basics
import UndoKit

/// Knows which action made each release, and checks that no other action reverts it (G2, G4, G9).
struct HistoryJudge {
    /// One command, with the idle cluster before and after it.
    struct Observation {
        let step: HistoryStep
        let code: Int32
        let output: String
        let before: ObservedCluster
        let after: ObservedCluster

        /// Whether a failing service may skip a release, because Swarm has forgotten it and skep has warned (G2).
        func maySkip(_ tag: String, of name: String) -> Bool {
            guard !before.isWorking, let service = before.service(named: "shop_" + name) else {
                return false
            }
            let previous = service.previousSpec[path: "TaskTemplate.ContainerSpec.Image"].text
            let isRemembered =
                previous?.imageTag == tag
                || before.tasks(of: service).contains { $0.release == tag }
            guard !isRemembered, output.contains("may have forgotten") else { return false }
            CheckTally.excuse(.rollbackTooFar, "Swarm has forgotten the release")
            return true
        }

        func violation(_ check: GuaranteeViolation.Check, _ detail: String) -> GuaranteeViolation {
            GuaranteeViolation(check, by: ShellStep(step.command), detail)
        }
    }

    private struct KnownRelease {
        let tag: String
        let action: Int
        let createsService: Bool
        var isGood = false
        /// Whether it was deployed into a canary that has not ended since (G3).
        var awaitsPromotion = false
    }

    /// The number of the current action.
    private var action = 0
    /// The releases of each service that have not been rolled back, oldest first.
    private var releases: [String: [KnownRelease]] = [:]
    /// The services whose replica count a scale has set since the last deployment.
    private var scaled: Set<String> = []
    /// The services that a deployment has asked to remove, which a canary does later.
    private var pruned: Set<String> = []
    private var unfinished: Set<Int> = []
    private var unrepaired: Set<Int> = []
    private var undone: Set<Int> = []
    /// The releases of each service whose deployment Swarm has partly rolled back.
    private var abandoned: [String: Set<String>] = [:]
    /// Only Swarm's task history tells skep about the actions up to this one.
    private var forgotten = 0
    /// Has the releases since the last canary or loss of records, which it does not cover.
    private var model = UndoModel()
    /// Whether the last action was a new release that skep has deployed to a stack without failures.
    private var isUndoRoutine = false
    /// Whether a rollback has timed out, so that the next undo only has to complete it (G6).
    private var isRollbackOpen = false

    mutating func noteLostRecords() {
        forgotten = action
        model = UndoModel()
        isUndoRoutine = false
    }

    mutating func check(_ seen: Observation) throws(GuaranteeViolation) {
        action += 1
        let step = seen.step
        let revertible = revertibleActions(seen)
        if step.isDeployment { scaled = [] }
        pruned = pruned.subtracting(step.releases.keys).union(step.isDeployment ? step.removes : [])
        for old in seen.before.services where seen.after.service(named: old.name) == nil {
            try checkRemoval(of: old, revertible, seen)
        }
        CheckTally.count(.removedService)
        for service in seen.after.services {
            CheckTally.count(.revertedChange)
            try checkRelease(of: service, revertible, seen)
            try checkCanary(of: service, seen)
            try checkReplicas(of: service, seen)
        }
        try checkResult(seen)
        record(seen, reverted: revertible)
    }

    private func revertibleActions(_ seen: Observation) -> Set<Int> {
        switch seen.step.reverts {
        case .nothing: return []
        case .unrepaired: return unrepaired
        case .unfinished: return seen.step.isAdvice ? unrepaired : unfinished
        case .lastRelease: return []
        case .lastDeployment:
            let known = seen.before.services.flatMap { releases[$0.shortName] ?? [] }
            let actions = Set(known.map(\.action)).subtracting(undone).sorted(by: >)
            // An undo that skips one release of a failed deployment leaves its other releases in place.
            let remains = unfinished.filter { $0 > actions.first ?? 0 }
            // Without its records, skep cannot tell an earlier rollback from a deployment.
            if actions.first ?? 0 <= forgotten { return remains.union(0...forgotten) }
            return remains.union(
                actions.prefix(1) + actions.dropFirst().prefix(while: unfinished.contains)
            )
        }
    }

    private mutating func checkRemoval(
        of service: ObservedCluster.Service,
        _ revertible: Set<Int>,
        _ seen: Observation
    ) throws(GuaranteeViolation) {
        let name = service.shortName
        if seen.step.removes.contains(name) || pruned.contains(name) { return }
        let known = releases[name] ?? []
        let sinceCreation = known[(known.lastIndex(where: \.createsService) ?? 0)...]
        // A failed canary takes the services of its deployment with it.
        let allowed =
            seen.before.services.contains(where: \.isHeld)
            ? revertible.union(unrepaired) : revertible
        guard sinceCreation.allSatisfy({ allowed.contains($0.action) }),
            seen.output.contains(service.name),
            !seen.step.isAdvice || known.last?.isGood != true
        else { throw seen.violation(.removedService, "\(service.name) is gone") }
        releases[name]?.removeLast(sinceCreation.count)
    }

    private mutating func checkRelease(
        of service: ObservedCluster.Service,
        _ revertible: Set<Int>,
        _ seen: Observation
    ) throws(GuaranteeViolation) {
        let (name, old) = (service.shortName, seen.before.service(named: service.name))
        guard old?.release != service.release else { return }
        var known = releases[name] ?? []
        defer { releases[name] = known }
        if seen.step.releases[name] == service.release || !seen.step.isSkep {
            var release = KnownRelease(
                tag: service.release,
                action: action,
                createsService: old == nil
            )
            release.awaitsPromotion =
                seen.step.isSkep && seen.step.isDeployment
                && seen.after.services.contains(where: \.isHeld)
            return known.append(release)
        }
        let change =
            "\(service.name) went from release \(old?.release ?? "none") to \(service.release)"
        if old == nil, !pruned.contains(name) { throw seen.violation(.revertedChange, change) }
        let hasCanary = seen.before.services.contains(where: \.isHeld)
        func mayRevert(_ release: KnownRelease) -> Bool {
            !release.isGood || revertible.contains(release.action)
                || (hasCanary || release.awaitsPromotion) && unrepaired.contains(release.action)
        }
        let isNamed = seen.step.reverts == .lastRelease(of: name)
        if let last = known.last, old != nil, !isNamed, !mayRevert(last) {
            throw seen.violation(.revertedChange, change)
        }
        CheckTally.count(.rollbackToBadRelease, .rollbackTooFar)
        guard let index = known.lastIndex(where: { $0.tag == service.release && $0.isGood }) else {
            guard forgotten > 0, service.release != "crash" else {
                throw seen.violation(.rollbackToBadRelease, change)
            }
            CheckTally.excuse(.rollbackToBadRelease, "deleted records")
            // Without its records, skep cannot know that a release was undone or never promoted.
            known =
                known.dropLast() + [
                    KnownRelease(tag: service.release, action: forgotten, createsService: false)
                ]
            return
        }
        if let skipped = known[index...].dropFirst().dropLast().last(where: {
            !mayRevert($0) && !$0.awaitsPromotion && $0.tag != old?.release
        }),
            skipped.action > forgotten, !undone.contains(skipped.action),
            !isAbandoned(skipped.tag, of: name, seen), !seen.maySkip(skipped.tag, of: name)
        {
            throw seen.violation(
                .rollbackTooFar,
                "\(change), but the last good release is \(skipped.tag)"
            )
        }
        if seen.step.reverts == .lastDeployment {
            undone.formUnion(known[(index + 1)...].map(\.action))
        }
        known.removeSubrange((index + 1)...)
    }

    private func checkCanary(of service: ObservedCluster.Service, _ seen: Observation)
        throws(GuaranteeViolation)
    {
        guard seen.step.reverts != .nothing, !seen.step.isDeployment,
            let old = seen.before.service(named: service.name), old.isHeld,
            old.release == service.release, seen.after.works(service)
        else { return }
        let known = releases[service.shortName] ?? []
        if known.contains(where: { $0.tag == old.release && $0.isGood }) { return }
        throw seen.violation(
            .canaryAdvanced,
            "the rollback promoted release \(old.release) of \(service.name)"
        )
    }

    private mutating func checkReplicas(of service: ObservedCluster.Service, _ seen: Observation)
        throws(GuaranteeViolation)
    {
        let (name, step) = (service.shortName, seen.step)
        guard let old = seen.before.service(named: service.name) else { return }
        // The undo of a service that has only one release reverts its last change.
        if step.reverts == .lastRelease(of: name), old.release == service.release, seen.code != 1 {
            scaled.remove(name)
        }
        let requested = seen.code == 0 || step.isDeployment ? step.scales[name] : nil
        if let requested, requested != old.replicas { scaled.insert(name) }
        guard scaled.contains(name), let count = requested ?? old.replicas,
            service.replicas != count
        else { return }
        throw seen.violation(
            .revertedChange,
            "\(service.name) was scaled to \(count), and has \(service.replicas ?? 0) replicas"
        )
    }

    private func checkResult(_ seen: Observation) throws(GuaranteeViolation) {
        let (step, tags) = (seen.step, seen.after.tags)
        if seen.code == 0, step.waits { CheckTally.count(.falseSuccess) }
        if seen.code == 0, step.waits,
            let name = step.releases.first(where: { tags[$0] != $1 || $1 == "crash" })?.key
        {
            throw seen.violation(
                .falseSuccess,
                "it exited with 0, and \(name) has release \(tags[name] ?? "none")"
            )
        }
        guard step.command.contains("rollout undo") else { return }
        if seen.code == 0, !isRollbackOpen,
            seen.before.services.map(\.version) == seen.after.services.map(\.version),
            seen.before.isWorking
        {
            throw seen.violation(.falseSuccess, "it exited with 0, and restored nothing")
        }
        if step.reverts == .lastDeployment { try checkStackUndo(seen) }
    }

    private func checkStackUndo(_ seen: Observation) throws(GuaranteeViolation) {
        let (before, after) = (seen.before.tags, seen.after.tags)
        if isUndoRoutine {
            CheckTally.count(.noProgress)
            if before == after {
                throw seen.violation(.noProgress, "it exited with \(seen.code), and undid nothing")
            }
        }
        let isCovered = after.allSatisfy { name, tag in
            tag == before[name] || model.lastGoodRelease(of: name, before: before[name]) != nil
        }
        guard isCovered else { return }
        CheckTally.count(.partialUndo)
        guard let fault = model.stackFault(from: before, to: after) else { return }
        if case .tooFar(let name, let skipped) = fault {
            if seen.maySkip(skipped, of: name) { return }
            if isAbandoned(skipped, of: name, seen),
                model.omitting(skipped, of: name).stackFault(from: before, to: after) == nil
            {
                return CheckTally.excuse(.rollbackTooFar, "Swarm rolled back its deployment")
            }
        }
        throw seen.violation(fault.check, fault.detail(from: before, to: after))
    }

    /// Whether the undo of a stack may skip a release, because its deployment has failed.
    private func isAbandoned(_ tag: String, of name: String, _ seen: Observation) -> Bool {
        seen.step.reverts == .lastDeployment && abandoned[name]?.contains(tag) == true
    }

    private mutating func noteRollbackBySwarm(_ seen: Observation) {
        let isRolledBack = seen.after.services.contains { service in
            seen.step.releases[service.shortName] == "crash"
                && service.update == "rollback_completed"
        }
        guard isRolledBack else { return }
        for (name, tag) in seen.step.releases where seen.before.tags[name] != tag {
            abandoned[name, default: []].insert(tag)
        }
    }

    private mutating func updateModel(_ seen: Observation) {
        let (step, before, after) = (seen.step, seen.before, seen.after)
        let hasCanary = (before.services + after.services).contains(where: \.isHeld)
        isUndoRoutine =
            step.isSkep && step.isDeployment && seen.code == 0 && before.tags != after.tags
            && before.isWorking && after.isWorking && !before.services.isEmpty && unfinished.isEmpty
            && forgotten == 0
        if hasCanary {
            model = UndoModel()
            return
        }
        if step.reverts != .nothing {
            // An atomic deployment can also succeed.
            let undone = before.tags.filter { name, _ in
                step.releases[name] == nil || step.releases[name] != after.tags[name]
            }
            model.undo(from: undone, to: after.tags)
        }
        model.observe(after.tags, working: after.services.filter(after.works).map(\.shortName))
    }

    private mutating func record(_ seen: Observation, reverted: Set<Int>) {
        let (step, before, after) = (seen.step, seen.before, seen.after)
        let hasCanary = after.services.contains(where: \.isHeld)
        for service in after.services where after.works(service) {
            guard let last = releases[service.shortName]?.indices.last else { continue }
            releases[service.shortName]?[last].isGood = true
            // A fix of another service can end the hold of a canary without completing it.
            let isCovered = step.releases[service.shortName] != nil || step.isAdvice
            if !hasCanary, isCovered, seen.code == 0 {
                releases[service.shortName]?[last].awaitsPromotion = false
            }
        }
        updateModel(seen)
        noteRollbackBySwarm(seen)
        if step.reverts != .nothing || step.isDeployment {
            isRollbackOpen = step.reverts != .nothing && seen.code == 124
        }
        if step.reverts == .lastDeployment, before.tags != after.tags {
            undone.formUnion(reverted.max().map { [$0] } ?? [])
        }
        let isFinished = seen.code == 0 && !hasCanary && !step.releases.values.contains("crash")
        if step.isDeployment && isFinished
            || !step.releases.isEmpty && isFinished && !before.isWorking && after.isWorking
        {
            unrepaired = []
        } else if !step.releases.isEmpty, !isFinished {
            unfinished.insert(action)
            unrepaired.insert(action)
        }
    }
}

extension ObservedCluster {
    fileprivate var tags: [String: String] {
        Dictionary(services.map { ($0.shortName, $0.release) }) { $1 }
    }

    fileprivate var isWorking: Bool { services.allSatisfy(works) }

    fileprivate func works(_ service: Service) -> Bool {
        service.release != "crash" && !service.isHeld
            && tasks(of: service).count { $0.isServing && $0.image == service.image }
                == service.replicas
    }
}
