package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
import SwarmStore

/// A promotion or an abort of the canaries of a service or stack.
package struct CanaryRequest: ChangeRequest {
    package enum Kind: Sendable {
        case promote(isFull: Bool)
        case abort
    }

    private let kind: Kind
    private let subject: ObjectReference

    package init(_ kind: Kind, of subject: ObjectReference) {
        self.kind = kind
        self.subject = subject
    }

    package func title(of name: String) -> String {
        switch kind {
        case .promote(let isFull): "rollout promote \(name)" + (isFull ? " --full" : "")
        case .abort: "rollout abort \(name)"
        }
    }

    package func draft(in snapshot: ClusterSnapshot) -> ChangeDraft {
        let store = snapshot.store
        let canaries = Canary.all(of: store.canaries(of: subject), in: store, now: snapshot.now)
        var draft = ChangeDraft(services: canaries.flatMap(\.members).map(\.service))
        draft.subject = subject.service.flatMap { store.service($0)?.name } ?? ""
        if case .stack(let name) = subject { draft.subject = name }
        for canary in canaries where draft.rejection == nil {
            switch kind {
            case .promote(let isFull):
                draft.promote(canary, among: canaries, isFull: isFull, in: store)
            case .abort: draft.abort(canary, in: snapshot)
            }
        }
        if canaries.isEmpty, case .abort = kind {
            draft.abortBypassed(store.services(of: subject), in: snapshot)
        }
        if draft.services.isEmpty { draft.rejection = "no canary is in progress" }
        draft.commands = draft.rejection == nil ? draft.commands.uniqued() : []
        draft.lines = draft.lines.uniqued()
        draft.namesServices = true
        return draft
    }

    package func resolve(
        _ conflicts: [ServiceID],
        of draft: ChangeDraft,
        in snapshot: ClusterSnapshot
    ) -> ConflictResolution {
        let planned = draft.services.filter { conflicts.contains($0.id) }
        let specs = planned.map { snapshot.store.service($0.id)?.spec }
        let isUnchanged = specs == planned.map(\.spec)
        // Another skep may have aborted the canary too.
        if case .abort = kind {
            return isUnchanged || specs.contains { $0?.canary != nil } ? .planAgain : .done
        }
        // The wait completes a promotion that any of the services has accepted.
        if conflicts.count < draft.commands.compactMap(\.service).count { return .done }
        return isUnchanged ? .planAgain : .outdated
    }
}

extension ChangeDraft {
    fileprivate mutating func promote(
        _ canary: Canary,
        among all: [Canary],
        isFull: Bool,
        in store: Store
    ) {
        if case .failed = canary.phase {
            rejection = "\(canary.statusText()). Abort the canary, and then deploy again."
            return
        }
        if case .waitingForJob(let name) = canary.phase, !isFull {
            rejection = "job \(name) has not completed yet; wait, or promote with --full"
            return
        }
        guard canary.isHolding || isFull else {
            rejection =
                "the new tasks of this step are not running yet; wait, or promote with --full"
            return
        }
        let next = isFull ? canary.plan.count - 1 : canary.step + 1
        if canary.isAtLastStep, canary.isHolding {
            // The markers stay until the whole deployment is at its end, because an abort needs them.
            guard canary.peers(among: all).allSatisfy({ $0.isAtLastStep && $0.isHolding }) else {
                return
            }
            remove(canary.prunedServices(in: store)) {
                "\($0) is removed, because it is no longer in the file."
            }
        }
        for member in canary.members where member.state.hasNewTasks(at: next) {
            let count = max(member.updated, member.target(at: next))
            lines.append(
                "\(member.service.name): \(member.updated) → \(count) of \(member.total) tasks run the new release."
            )
        }
        if canary.conditions.contains(.gates) {
            warn("The gates of this step are skipped if they have not run yet.")
        }
        if case .baking(let left) = canary.phase, !canary.isManual {
            details.append("The remaining bake time of \(Age.clock(left)) is skipped.")
        }
        commands += canary.promotion(isFull: isFull)
    }

    private mutating func remove(_ services: [Service], line: (String) -> LocalizedText) {
        lines += services.map { line($0.name) }
        commands += services.map { .removeService($0.id) }
    }

    fileprivate mutating func abort(_ canary: Canary, in snapshot: ClusterSnapshot) {
        remove(canary.createdServices(in: snapshot.store)) {
            "\($0) is removed, because the deployment created it."
        }
        for member in canary.members {
            rollBack(member.service) { () throws(Rollback.Rejection) in
                try member.rollback(in: snapshot.store, now: snapshot.now)
            }
        }
    }

    /// Aborts the canaries that another client has ended without a promotion.
    fileprivate mutating func abortBypassed(_ services: [Service], in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let now = snapshot.now
        for service in services {
            guard
                let release = ReleaseHistory(of: service, in: store, now: now)
                    .releaseBeforeBypassedCanary(now: now)
            else { continue }
            self.services.append(service)
            warn(
                "Another client ended the canary of \(service.name) without a promotion."
            )
            rollBack(service) { () throws(Rollback.Rejection) in
                try Rollback(of: service, to: release.number, in: store, now: now)
            }
        }
    }

    private mutating func rollBack(
        _ service: Service,
        _ plan: () throws(Rollback.Rejection) -> Rollback
    ) {
        do {
            let rollback = try plan()
            lines.append("\(service.name) returns to \(rollback.target.name).")
            if let gap = rollback.gapWarning { warn(gap) }
            rollbacks.append(rollback)
            commands.append(rollback.command)
        } catch {
            rejection = "\(service.name): \(error.text(service: service.name))"
        }
    }
}

extension ObjectReference {
    package var service: ServiceID? { if case .service(let id) = self { id } else { nil } }
}

extension Store {
    package func services(of subject: ObjectReference) -> [Service] {
        if case .stack(let name) = subject { return services { $0.stack == name } }
        return [subject.service.flatMap { service($0) }].compactMap(\.self)
    }

    /// The service, or the services of a stack, that are in a canary release.
    ///
    /// The services that wait for the last step come last, because a screen shows only a few.
    package func canaries(of subject: ObjectReference) -> [Service] {
        let members = services(of: subject).filter { $0.spec.canary != nil }
        return members.filter { $0.spec.canary?.role == nil }
            + members.filter { $0.spec.canary?.role != nil }
    }
}

extension Service {
    /// Why a canary of the service cannot start now, or `nil` if it can.
    package var canaryRejection: LocalizedText? {
        if spec.mode.isJob { return "a job cannot have a canary" }
        switch spec.marker?.kind {
        case .canary: return "the service already has a canary; promote or abort it first"
        case .pause: return "the update is paused; resume it or roll it back first"
        case .rollback: return "a rollback is in progress; wait until it is complete"
        case .drain, .rebalance, .maintenance, .volume, .restore:
            return "another operation holds the service; see :operations"
        // A canary takes over the supervision of an unfinished update.
        case .supervise, nil:
            return spec.isPausedByOperator
                ? "the update is paused; resume it or roll it back first" : nil
        }
    }
}
