package import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// A change that edits no service's or node's spec, such as a removal.
package enum DirectRequest: Sendable {
    /// For a task, this kills its container. For a stack, it covers only the services.
    case remove(ObjectReference)
    case createNetwork(String)
    case addNode(NewNode)
    case leave(Node)
    case unlock(Node, key: String)
    case forceNewCluster(Node)
    case rotateJoinToken(NodeRole)
    case rotateUnlockKey
    case autolock(Bool)
    case faults([Fault])
    case sendRequests(ServiceID, count: Int)
    case request(RequestTarget, count: Int)

    package func plan(in snapshot: ClusterSnapshot, accepting accepted: [RiskAcceptance] = [])
        -> ChangePlan
    {
        let store = snapshot.store
        let draft = ChangeDraft(commands: commands(in: store), rejection: rejection(in: snapshot))
        return ChangePlan(draft, by: Requester(accepting: accepted), in: store, now: snapshot.now)
    }

    private func commands(in store: Store) -> [ClusterCommand] {
        switch self {
        case .remove(let object): Self.removal(of: object, in: store)
        case .createNetwork(let name): [.createNetwork(NetworkSpec(name: name))]
        case .addNode(let node): [.addNode(node)]
        case .leave(let node): [.leaveSwarm(node.id, force: node.manager != nil)]
        case .unlock(let node, let key): [.unlockSwarm(node.id, key: key)]
        case .forceNewCluster(let node): [.forceNewCluster(node.id)]
        case .rotateJoinToken(let role): [.rotateJoinToken(role)]
        case .rotateUnlockKey: [.rotateUnlockKey]
        case .autolock(let isOn): [store.cluster.settingAutolock(isOn)]
        case .faults(let faults): faults.map { .fault($0) }
        case .sendRequests(let service, let count): [.sendRequests(service, count: count)]
        case .request(let target, let count): [.request(target, count: count)]
        }
    }

    private static func removal(of object: ObjectReference, in store: Store) -> [ClusterCommand] {
        switch object {
        case .node(let id): [.removeNode(id, force: store.node(id)?.status.state == .ready)]
        case .service(let id): [.removeService(id)]
        case .stack(let name): store.services(of: .stack(name)).map { .removeService($0.id) }
        case .task(let id): [.removeContainer(id)]
        case .network(let id): [.removeNetwork(id)]
        case .secret(let id): [.removeSecret(id)]
        case .config(let id): [.removeConfig(id)]
        case .volume(let name, let node): [.removeVolume(name: name, node: node, force: false)]
        case .image, .container: []
        }
    }

    private func rejection(in snapshot: ClusterSnapshot) -> LocalizedText? {
        let store = snapshot.store
        let locksManagers = store.cluster.spec.locksManagers
        switch self {
        case .remove(.node(let id)) where store.node(id)?.manager != nil:
            return "demote the node first: a manager cannot be removed, even with --force"
        case .remove(.task(let id)):
            return store.task(id).flatMap { Self.rejection(ofKilling: $0, in: snapshot) }
        case .createNetwork(let name):
            return NameRules.rejection(ofObjectName: name).map { LocalizedText($0.message) }
        case .unlock(let node, _), .forceNewCluster(let node):
            return node.manager == nil ? "the node is not a manager" : nil
        case .rotateUnlockKey where !locksManagers:
            return "autolock is disabled; enable it first with :lock on"
        case .autolock(locksManagers):
            return locksManagers ? "autolock is already enabled" : "autolock is already disabled"
        default: return nil
        }
    }

    private static func rejection(ofKilling task: SwarmTask, in snapshot: ClusterSnapshot)
        -> LocalizedText?
    {
        guard task.isLive, task.state >= .starting else {
            return "the task has no running container (state: \(task.state.word))"
        }
        guard let attached = snapshot.attachedNode, let id = task.nodeID, id != attached else {
            return nil
        }
        let node = snapshot.store.node(id)?.displayName ?? id.short
        return "only the engine of \(node) can kill this container, so run docker on that node"
    }
}
