package import Basics
package import SwarmModel
package import SwarmStore

/// Restores a backup by sending the commands of its ``RestorePlan`` until none are left.
///
/// Each step is planned from the swarm's state, so an interrupted restore can simply be repeated.
package struct SwarmRestore: ClusterOperation {
    package private(set) var isOver = false
    /// Why the restore stopped, or `nil` if it has not failed.
    package private(set) var failure: String?
    /// The number of objects that are still to be restored.
    package private(set) var remaining = 0

    private let backup: SwarmBackup
    private let options: RestorePlan.Options
    private var gate = CommandGate()
    /// The number of consecutive steps that have not reduced ``remaining``.
    private var stalls = 0
    private static let stallLimit = 10

    package init(_ backup: SwarmBackup, _ options: RestorePlan.Options) {
        self.backup = backup
        self.options = options
    }

    package var lastError: String? { gate.lastError }

    package mutating func step(_ store: Store, now: Moment) -> [ClusterCommand] {
        guard !isOver, gate.isOpen(store, now: now) else { return [] }
        let plan: RestorePlan
        do { plan = try RestorePlan(backup, options, in: store, now: now) } catch {
            return fail(error.description)
        }
        guard plan.missing.isEmpty else {
            return fail("these do not exist: \(plan.missing.joined(separator: ", "))")
        }
        let left = plan.items.filter { $0.action == .create || $0.action == .update }
        stalls = left.count == remaining ? stalls + 1 : 0
        remaining = left.count
        guard let first = left.first else {
            isOver = true
            return []
        }
        guard stalls < Self.stallLimit else {
            return fail(
                "cannot restore \(first.kind) \(first.name): \(lastError ?? "the swarm does not show the change")"
            )
        }
        return gate.send(plan.commands, now: now)
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        gate.receive(result, now: now)
        if case .failure(let error) = result, error.isTransient { stalls = 0 }
    }

    private mutating func fail(_ reason: String) -> [ClusterCommand] {
        (failure, isOver) = (reason, true)
        return []
    }
}
