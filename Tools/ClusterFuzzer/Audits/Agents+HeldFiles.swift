import Basics
import SwarmModel
import SwarmStore
@testable import Agents

extension Agents {
    /// The IDs of the secrets that a node holds, which are the secrets that its live tasks use.
    ///
    /// A removed secret stays on the node until the last task that uses it there terminates.
    ///
    /// - Complexity: O(containers of the node).
    /// - Source: DIS-33, DIS-34, SEC-7.
    func secrets(on node: NodeID, in store: Store) -> [SecretID] {
        let users = users(on: sessionSlot(of: node), store)
        return Set(users.flatMap(\.secrets).map(\.id)).sorted()
    }

    /// The IDs of the configs that a node holds.
    ///
    /// A removed config stays on the node until the last task that uses it there terminates.
    func configs(on node: NodeID, in store: Store) -> [ConfigID] {
        let used = users(on: sessionSlot(of: node), store).flatMap(\.configs).map(\.id)
        return Set(used).sorted()
    }
}
