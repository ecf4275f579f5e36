import ClusterSession
import SwarmModel
import SwarmStore

/// Waits until a command's changes are visible to later commands on the same line.
///
/// skep reloads the state of a real engine only after a short delay, so the next command could see
/// outdated state.
struct WriteVisibility: Sendable {
    let session: any ClusterSession
    /// The versions of all user-modifiable objects before the command ran.
    private let before: [ObjectReference: UInt64]

    /// Returns `nil` for a cluster that runs in this process, where changes are visible
    /// immediately.
    init?(_ session: any ClusterSession) async {
        let snapshot = await session.snapshot()
        if snapshot.source.isEmbedded { return nil }
        self.session = session
        before = Self.versions(in: snapshot.store)
    }

    /// Waits for a change to appear and settle, with a short timeout because there may be no
    /// change.
    func wait() async {
        var (known, calm) = (before, 0)
        for _ in 0..<20 {
            guard (try? await Task.sleep(for: .milliseconds(100))) != nil else { return }
            let now = Self.versions(in: await session.snapshot().store)
            calm = now == known ? calm + 1 : 0
            known = now
            if known != before, calm == 3 { return }
        }
    }

    private static func versions(in store: Store) -> [ObjectReference: UInt64] {
        var versions: [ObjectReference: UInt64] = [:]
        for node in store.nodes { versions[.node(node.id)] = node.meta.version }
        for service in store.services { versions[.service(service.id)] = service.meta.version }
        for network in store.networks { versions[.network(network.id)] = network.meta.version }
        for config in store.configs { versions[.config(config.id)] = config.meta.version }
        for secret in store.secrets { versions[.secret(secret.id)] = secret.meta.version }
        return versions
    }
}
