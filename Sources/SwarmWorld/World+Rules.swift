package import SwarmModel
import SwarmStore

extension World {
    /// The version of the simulation rules in effect.
    package var rules: RuleEdition {
        get { store.rules }
        set {
            changeStores { store in
                if store.rules < .second, newValue >= .second { store.noteMissingEndpointSpecs() }
                store.rules = newValue
            }
        }
    }

    /// Applies a change to the current store and to every past or proposed state that a manager
    /// still needs.
    private mutating func changeStores(_ change: (inout Store) -> Void) {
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
