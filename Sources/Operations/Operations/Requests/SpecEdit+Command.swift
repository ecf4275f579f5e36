package import SwarmModel
package import SwarmStore

extension SpecEdit {
    /// Converts the edit to a command for a simulated cluster, or returns `nil` if the edit is
    /// invalid.
    ///
    /// Fields of a live engine's spec that skep does not model are assumed not to move tasks.
    package func command(
        for reference: ObjectReference,
        version: UInt64,
        in store: Store
    ) -> ClusterCommand? {
        guard let before = try? JSONValue(bytes: Array(self.before.utf8)),
            let after = try? JSONValue(bytes: Array(self.after.utf8))
        else { return nil }
        switch reference {
        case .service(let id):
            return store.service(id).flatMap { service in
                Self.edited(service.spec, before, after)
                    .map { .updateService(id, version: version, spec: $0) }
            }
        case .node(let id):
            return store.node(id).flatMap { node in
                Self.edited(node.spec, before, after)
                    .map { .updateNode(id, version: version, spec: $0) }
            }
        default: return nil
        }
    }

    private static func edited<Spec: Codable>(
        _ spec: Spec,
        _ before: JSONValue,
        _ after: JSONValue
    ) -> Spec? {
        let old = try? JSONValue(encoding: spec)
        return try? old?.applying(changeFrom: before, to: after).decoded(Spec.self)
    }
}
