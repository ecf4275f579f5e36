package import Basics
package import SwarmModel
package import SwarmStore

// What the history records about one write, given the cluster before it.
extension ClusterCommand {
    /// The verb and the object's name, or `nil` for skep's own records and for simulated events.
    package func summary(in store: Store) -> (verb: String, name: String)? {
        func about(_ name: String?, _ verb: String) -> (String, String)? { name.map { (verb, $0) } }
        func userConfig(_ id: ConfigID) -> String? {
            store.config(id).flatMap { $0.isInternal ? nil : $0.name }
        }
        switch self {
        case .createService(let spec): return ("service create", spec.name)
        case .updateService(let id, _, _): return about(store.service(id)?.name, "service update")
        case .rollbackService(let id, _): return about(store.service(id)?.name, "rollout undo")
        case .removeService(let id): return about(store.service(id)?.name, "service rm")
        case .updateNode(let id, _, _): return about(store.node(id)?.displayName, "node update")
        case .removeNode(let id, _): return about(store.node(id)?.displayName, "node rm")
        case .createNetwork(let spec): return ("network create", spec.name)
        case .removeNetwork(let id): return about(store.network(id)?.name, "network rm")
        case .createSecret(let spec): return ("secret create", spec.name)
        case .updateSecret(let id, _, _): return about(store.secret(id)?.name, "secret update")
        case .removeSecret(let id): return about(store.secret(id)?.name, "secret rm")
        case .createConfig(let spec):
            return spec.labels.keys.contains(where: InternalLabel.contains)
                ? nil : ("config create", spec.name)
        case .updateConfig(let id, _, _): return about(userConfig(id), "config update")
        case .removeConfig(let id): return about(userConfig(id), "config rm")
        case .removeVolume(let name, _, _): return ("volume rm", name)
        case .updateCluster: return ("update", "swarm")
        case .rotateJoinToken(let role): return ("rotate", "\(role.rawValue) join token")
        case .rotateUnlockKey: return ("rotate", "unlock key")
        case .removeContainer(let id), .stopContainer(let id, _), .signalContainer(let id, _):
            return about(store.task(id)?.rowName, "kill")
        default: return nil
        }
    }

    /// The items that the write adds to ``ChangeEntry/subjects``.
    package func subjects(in store: Store) -> [String] {
        if let node { return [store.node(node)?.displayName].compactMap(\.self) }
        let target = spec ?? affectedServices(in: store).first.flatMap { store.service($0)?.spec }
        return [target?.name, target?.labels[StackLabel.namespace]].compactMap(\.self)
    }

    /// The items that the write adds to ``ChangeEntry/effects``.
    package func effects(in store: Store) -> [String] {
        guard let name = summary(in: store)?.name else { return [] }
        var values: [String] = []
        switch self {
        case .createService: values = ["create"]
        case .removeService, .removeNode: values = ["remove"]
        case .updateNode(let id, _, let new):
            let old = store.node(id)?.spec
            if new.availability != old?.availability { values.append(new.availability.rawValue) }
            if new.role != old?.role { values.append(new.role.rawValue) }
        default:
            guard let old = service.flatMap({ store.service($0) })?.spec,
                let new = resultingSpec(in: store)
            else { break }
            values = ["updating"]
            if new.mode.replicas != old.mode.replicas { values.append("\(new.mode.replicas ?? 0)") }
            if new.task.container.image != old.task.container.image { values.append("image") }
        }
        return values.map { ChangeEntry.effect(on: name, $0) }
    }

    /// The services whose tasks the write can stop.
    package func affectedServices(in store: Store) -> [ServiceID] {
        switch self {
        case .removeContainer(let id), .stopContainer(let id, _), .signalContainer(let id, _):
            return [store.task(id)?.serviceID].compactMap(\.self)
        case .removeService(let id): return [id]
        default:
            let onNode = node.map { store.tasks(on: $0).filter(\.isServing).map(\.serviceID) }
            return onNode?.uniqued() ?? [service].compactMap(\.self)
        }
    }

    private var node: NodeID? {
        switch self {
        case .updateNode(let id, _, _), .removeNode(let id, _): id
        default: nil
        }
    }
}
