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

        var hasRefused: Bool { code == 1 && before.tags == after.tags }

        /// A failing service may return to the best release that skep knows (G2).
        var hasWarnedOfGap: Bool { !before.isWorking && output.contains("may have forgotten") }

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
    /// Only Swarm's task history tells skep about the actions up to this one.
    private var forgotten = 0
    /// Has the deployments since the last canary, removal or loss of records, which it does not cover.
    private var model = UndoModel()
    /// Whether a rollback has timed out, so that the next undo only has to complete it (G6).
    private var isRollbackOpen = false

    mutating func noteLostRecords() {
        forgotten = action
        model = UndoModel()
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
        for service in seen.after.services {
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
        guard let index = known.lastIndex(where: { $0.tag == service.release && $0.isGood }) else {
            guard forgotten > 0, service.release != "crash" else {
                throw seen.violation(.rollbackToBadRelease, change)
            }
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
            skipped.action > forgotten, !undone.contains(skipped.action), !seen.hasWarnedOfGap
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
        guard step.reverts == .lastDeployment, !model.isEmpty else { return }
        let prediction = model.predictUndo(of: seen.before.modelStack)
        if seen.after.modelStack == prediction.stack { return }
        if prediction.involvesOtherClient, seen.hasRefused || seen.hasWarnedOfGap { return }
        let expected = prediction.stack.map { "\($0):\($1.tag)" }.sorted().joined(separator: " ")
        throw seen.violation(
            .noProgress,
            "it exited with \(seen.code), and the rule gives \(expected)"
        )
    }

    private mutating func updateModel(_ seen: Observation) {
        let step = seen.step
        let before = seen.before.modelStack
        let after = seen.after.modelStack
        let prediction = model.predictUndo(of: before)
        // Each step of a history waits for an idle cluster.
        defer { model.converge() }
        let hasCanary = (seen.before.services + seen.after.services).contains(where: \.isHeld)
        let isComplete = step.releases.allSatisfy { name, tag in after[name]?.tag == tag }
        let isRepeated = before == after && isComplete && !(step.isSkep && step.isDeployment)
        let hasKnownStart = !model.isEmpty || (seen.before.isWorking && unrepaired.isEmpty)
        let isRolledBack = step.reverts != .nothing && seen.code != 0
        let recreates = after.keys.contains {
            before[$0] == nil && !step.command.contains("--prune")
        }

        if step.reverts == .lastDeployment, after == prediction.stack, after != before {
            model.undo(as: prediction)
        } else if isRepeated, step.reverts == .nothing || seen.code == 1 {
            return
        } else if step.releases.isEmpty || before == after || hasCanary || isRolledBack || recreates
            || !hasKnownStart
        {
            model = UndoModel()
        } else {
            model.deploy(
                from: before,
                to: after,
                isRecorded: step.isSkep && step.isDeployment,
                isComplete: isComplete,
                isRolledBackBySwarm: seen.after.services.contains {
                    step.releases[$0.shortName] == "crash" && $0.update == "rollback_completed"
                }
            )
        }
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

    fileprivate var modelStack: UndoModel.Stack { tags.mapValues { UndoModel.Service(tag: $0) } }

    fileprivate var isWorking: Bool { services.allSatisfy(works) }

    fileprivate func works(_ service: Service) -> Bool {
        service.release != "crash" && !service.isHeld
            && tasks(of: service).count { $0.isServing && $0.image == service.image }
                == service.replicas
    }
}
