import Basics
import SwarmModel
import SwarmStore

/// Of replicas that are about to end, those for which the restart policy brings no other.
///
/// Swarm asks the policy whatever has ended a task: a drain and a lost node, too.
///
/// - Source: RST-3, RST-10 to RST-17.
struct UnreplacedTasks: Sendable {
    /// Services whose policy replaces nothing.
    private(set) var never: Set<String> = []
    /// Those with a place that has had all its restarts; a new leader has forgotten them.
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
                "not replaced, as the restart condition is none: \(Amount.list(never.sorted()))"
            )
        }
        if !usedUp.isEmpty {
            contents.warn(
                "probably not replaced, as the restarts are used up: \(Amount.list(usedUp.sorted()))"
            )
        }
    }
}
