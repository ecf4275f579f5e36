import Basics
import ClusterSession
import Reports
import SwarmModel
import SwarmStore

/// The kind of objects that a table lists.
enum TableKind: Hashable, Sendable {
    case nodes
    /// The manager nodes, shown as Raft members.
    case managers
    case services(ServiceScope)
    case tasks(TaskScope)
    case stacks
    case networks
    case configs
    case secrets
    case volumes(VolumeScope)
    /// The images that services use.
    case images
}

/// Which volumes a table lists.
enum VolumeScope: Hashable, Sendable {
    case all
    case node(NodeID)
}

/// Which services a table lists.
enum ServiceScope: Hashable, Sendable {
    case all
    case stack(String)
    /// The services that use a network, config, secret, volume or image.
    case using(ObjectReference)
}

/// Which tasks a table lists.
enum TaskScope: Hashable, Sendable {
    case all
    case service(ServiceID)
    case stack(String)
    case node(NodeID)
    /// The tasks that have an address on the network.
    case network(NetworkID)
}

extension TableKind {
    /// The plural name of the listed objects.
    var noun: String { surface.title }

    /// The name of the pane, which is that of its tab.
    var title: String { self == .tasks(.all) ? "replicas" : noun }

    /// Returns the name of the table's scope for breadcrumbs and titles, or `nil` if the table
    /// lists all objects.
    func scopeName(in cluster: ClusterState?) -> SafeText? {
        switch self {
        case .services(.stack(let name)), .tasks(.stack(let name)): name.safe
        case .services(.using(let reference)): cluster?.name(of: reference)
        case .tasks(.service(let id)): cluster?.name(of: .service(id))
        case .tasks(.node(let id)): cluster?.name(of: .node(id))
        case .tasks(.network(let id)): cluster?.name(of: .network(id))
        case .volumes(.node(let id)): cluster?.name(of: .node(id))
        default: nil
        }
    }

    /// The object that the table is scoped to, such as the service of a task list, or `nil` if
    /// there is none.
    var owner: ObjectReference? {
        switch self {
        case .tasks(.service(let id)): .service(id)
        case .tasks(.stack(let name)): .stack(name)
        case .tasks(.node(let id)): .node(id)
        case .tasks(.network(let id)): .network(id)
        case .volumes(.node(let id)): .node(id)
        case .services(.using(let reference)): reference
        default: nil
        }
    }

    /// Whether finished tasks are listed by default.
    var showsFinishedAtFirst: Bool {
        switch self {
        case .tasks(.service), .tasks(.stack): true
        default: false
        }
    }
}
