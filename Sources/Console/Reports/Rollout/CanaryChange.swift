import Basics
package import ClusterSession
package import Localization
import Operations
package import SwarmModel
import SwarmStore

/// A promotion or an abort of the canaries of a service or stack, with its risks.
package struct CanaryChange: Sendable {
    package enum Kind: Sendable {
        case promote(isFull: Bool)
        case abort
    }

    package private(set) var commands: [ClusterCommand] = []
    package private(set) var rejection: LocalizedText?
    package private(set) var warnings: [LocalizedText] = []
    /// One line for each service.
    package private(set) var lines: [LocalizedText] = []
    package private(set) var details: [LocalizedText] = []

    package init(_ kind: Kind, of subject: ObjectReference, in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let canaries = Canary.all(of: store.canaries(of: subject), in: store, now: snapshot.now)
        if canaries.isEmpty { rejection = "no canary is in progress" }
        for canary in canaries where rejection == nil {
            switch kind {
            case .promote(let isFull): promote(canary, isFull: isFull)
            case .abort: abort(canary, in: snapshot)
            }
        }
        if rejection != nil { commands = [] }
    }

    private mutating func promote(_ canary: Canary, isFull: Bool) {
        if case .failed = canary.phase {
            rejection = "\(canary.statusText()). Abort the canary, and then deploy again."
            return
        }
        guard canary.isHolding || isFull else {
            rejection =
                "the new tasks of this step are not running yet; wait, or promote with --full"
            return
        }
        let next = isFull ? canary.plan.count - 1 : canary.step + 1
        for member in canary.members {
            let count = max(member.updated, member.target(at: next))
            lines.append(
                "\(member.service.name): \(member.updated) → \(count) of \(member.total) tasks run the new release."
            )
        }
        if canary.hasGates {
            warnings.append("The gates of this step are skipped if they have not run yet.")
        }
        if case .baking(let left) = canary.phase, !canary.isManual {
            details.append("The remaining bake time of \(Age.clock(left)) is skipped.")
        }
        commands += canary.promotion(isFull: isFull)
    }

    private mutating func abort(_ canary: Canary, in snapshot: ClusterSnapshot) {
        for member in canary.members {
            guard let rollback = member.rollback(in: snapshot.store, now: snapshot.now) else {
                rejection = "the service has no earlier release to roll back to"
                return
            }
            lines.append("\(member.service.name) returns to \(rollback.target.name).")
            commands.append(rollback.command)
        }
    }
}

extension Store {
    /// The service, or the services of a stack, that are in a canary release.
    package func canaries(of subject: ObjectReference) -> [Service] {
        var found = [subject.service.flatMap { service($0) }].compactMap(\.self)
        if case .stack(let name) = subject { found = services.filter { $0.stack == name } }
        return found.filter { $0.spec.canary != nil }
    }
}
