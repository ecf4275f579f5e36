import ClusterSession
import Basics
package import Localization
import Operations
package import SwarmModel
import SwarmStore

/// What needs a secret, a config or a network, other than the current specs that Swarm checks.
package struct ObjectNeeds {
    private let reference: ObjectReference
    private let cluster: ClusterState
    /// The services that no longer use the object, but have an earlier release that does.
    package let services: [String]
    /// What skep keeps in the config, if it is one of skep's records.
    private let record: LocalizedText?

    package init(of reference: ObjectReference, in cluster: ClusterState) {
        self.reference = reference
        self.cluster = cluster
        let store = cluster.store
        let current = cluster.usage.users(of: reference).compactMap { store.service($0)?.name }
        services = cluster.earlierUses
            .services(needing: reference, in: store, revision: cluster.revision)
            .filter { !current.contains($0) }
        if case .config(let id) = reference {
            record = store.config(id)?.recordPurpose
        } else {
            record = nil
        }
    }

    /// The needs in a few words, for a list.
    package var brief: LocalizedText? {
        if let record { return "skep record: \(record)" }
        return services.isEmpty ? nil : "for a rollback of \(Amount.list(services, limit: 2))"
    }

    /// What stops working without the object.
    package var warnings: [LocalizedText] {
        if let record { return ["this is one of skep's own records, so skep loses \(record)"] }
        let next = services.filter(isNeededForNextRollback)
        let older = services.filter { !next.contains($0) }
        var texts: [LocalizedText] = []
        if !next.isEmpty { texts.append("the next rollback of \(Amount.list(next)) needs it") }
        if !older.isEmpty {
            texts.append("a rollback of \(Amount.list(older)) to an earlier release needs it")
        }
        if case .secret = reference, !texts.isEmpty {
            texts.append("a secret cannot be read back, so keep a copy of its value")
        }
        return texts
    }

    private func isNeededForNextRollback(of name: String) -> Bool {
        guard let service = cluster.store.service(named: name) else { return false }
        return EarlierUses.isRollbackTarget(
            of: service,
            using: reference,
            in: cluster.store,
            now: cluster.snapshot.now
        )
    }
}
