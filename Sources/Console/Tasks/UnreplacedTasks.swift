import Basics
import SwarmModel
import SwarmStore

/// The services whose restart policy will not replace tasks that are about to stop.
///
/// Swarm applies the restart policy regardless of why a task stopped, including drains and node
/// failures.
///
/// - Source: RST-3, RST-10 to RST-17.
struct UnreplacedTasks: Sendable {
    /// The services whose restart condition is `none`.
    private(set) var never: Set<String> = []
    /// The services with a slot that has used all its restart attempts.
    ///
    /// A leader election resets the count.
    private(set) var usedUp: Set<String> = []

    init(_ tasks: [SwarmTask], in store: Store) {
        for task in tasks {
            guard let policy = task.spec.value.restart else { continue }
            if policy.condition == .none {
                never.insert(task.serviceName)
            } else if policy.maxAttempts > 0, policy.window ?? .zero == .zero {
                let alike = store.tasks(of: task.serviceID, shownIn: store.shownPlace(of: task))
                    .count { $0.specVersion == task.specVersion && $0.spec == task.spec }
                if alike > policy.maxAttempts { usedUp.insert(task.serviceName) }
            }
        }
    }

    func warn(_ contents: inout DialogContent) {
        if !never.isEmpty {
            contents.warn(
                "not replaced because the restart condition is none: \(Amount.list(never.sorted()))"
            )
        }
        if !usedUp.isEmpty {
            contents.warn(
                "probably not replaced because no restart attempts are left: \(Amount.list(usedUp.sorted()))"
            )
        }
    }
}
