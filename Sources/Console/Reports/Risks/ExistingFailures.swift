import Basics
package import ClusterSession
package import Localization
import Operations
import SwarmModel
import SwarmStore

/// The services that are failing before a change, which its forecast does not warn about.
package struct ExistingFailures: Sendable {
    package let names: [String]
    /// The names without the services whose spec the change replaces, which it is meant to fix.
    private let others: [String]
    private let areUnaffected: Bool

    package init(besides forecast: Forecast? = nil, in cluster: ClusterState) {
        let returning = Set(
            (forecast?.services ?? []).filter { $0.wasDown && $0.after > 0 }.map(\.service)
        )
        let failing = cluster.serviceOrder.filter { !returning.contains($0) }.compactMap {
            cluster.store.service($0)
        }
        .filter { cluster.diagnosis(of: $0).health >= .degraded }
        names = failing.map(\.name)
        let specs = Dictionary(
            (forecast?.services ?? []).map { ($0.service, $0.spec?.withoutMarker) }
        ) { $1 }
        let untouched = failing.filter { service in
            guard let planned = specs[service.id] else { return true }
            return planned == service.userSpec
        }
        others = untouched.map(\.name)
        let changed = forecast.map { Set($0.replicas.map(\.service)) }
        // The repair of one service can also repair those that need it.
        let repairsNothing = returning.isEmpty && untouched.count == failing.count
        areUnaffected = repairsNothing && changed?.isDisjoint(with: untouched.map(\.id)) == true
    }

    package var text: LocalizedText? {
        if others.isEmpty { return nil }
        let list = Amount.list(others, limit: 3)
        return areUnaffected
            ? "Already failing, and not affected: \(list)" : "Already failing: \(list)"
    }
}
