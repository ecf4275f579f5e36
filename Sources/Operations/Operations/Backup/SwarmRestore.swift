import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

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
    private var lastError: String?

    /// The number of consecutive steps that have not reduced ``remaining``.
    private var stalls = 0
    private static let stallLimit = 10

    package init(_ backup: SwarmBackup, _ options: RestorePlan.Options) {
        self.backup = backup
        self.options = options
    }

    package var claim: Claim.Kind? { .pin }
    package var obstacles: [Obstacle] { failure.map { [Obstacle($0)] } ?? [] }

    package var status: String { "restore: objects left: \(remaining)" }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard !isOver else { return [] }
        let store = snapshot.store
        let now = snapshot.now

        let plan: RestorePlan
        do { plan = try RestorePlan(backup, options, in: store, now: now) } catch {
            return fail(error.description)
        }
        guard plan.missing.isEmpty else {
            return fail("these do not exist: \(plan.missing.joined(separator: ", "))")
        }
        if let refusal = plan.refusals.first { return fail(refusal.message) }
        let left = plan.items.filter { $0.action == .create || $0.action == .update }
        stalls = left.count == remaining ? stalls + 1 : 0
        remaining = left.count
        isOver = left.isEmpty
        guard let first = left.first else { return [] }
        guard stalls < Self.stallLimit else {
            return fail(
                "cannot restore \(first.kind) \(first.name): \(lastError ?? "the swarm does not show the change")"
            )
        }
        return plan.commands
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>) {
        guard case .failure(let error) = result else { return }
        lastError = error.message
        if error.isTransient { stalls = 0 }
    }

    package mutating func stop(_ reason: StopReason) { _ = fail(reason.description) }

    private mutating func fail(_ reason: String) -> [ClusterCommand] {
        failure = reason
        isOver = true
        return []
    }
}
