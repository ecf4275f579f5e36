package import SwarmModel
import Scheduling
import SwarmStore

extension World {
    /// The version of the simulation rules in effect.
    package var rules: RuleVersion {
        get { store.rules }
        set {
            let addsLogDrivers = store.rules < .fourth && newValue >= .fourth
            changeStores { store in
                if addsLogDrivers { store.mirror(nodes: store.nodes.map(Self.withNewestPlugins)) }
                if store.rules < .second, newValue >= .second { store.noteMissingEndpointSpecs() }
                store.rules = newValue
            }
            for node in addsLogDrivers ? store.nodes : [] {
                scheduler.observe(.node(before: node, after: node), now: now)
            }
        }
    }

    private static func withNewestPlugins(_ node: Node) -> Node {
        var node = node
        node.description.plugins = enginePlugins(.newest)
        return node
    }

    /// Applies a change to the current store and to every past or proposed state that a manager
    /// still needs.
    mutating func changeStores(_ change: (inout Store) -> Void) {
        change(&store)
        if var other = draft {
            change(&other.store)
            draft = other
        }
        for ticket in stores.keys.sorted() {
            guard var other = stores[ticket] else { continue }
            change(&other)
            stores[ticket] = other
        }
    }
}
