package import Basics
package import ClusterSession
import Localization
package import SwarmModel
package import SwarmStore

/// The source of a log.
package enum LogTarget: Hashable, Sendable {
    case task(TaskID)
    case service(ServiceID)
    /// All tasks on a node.
    case node(NodeID)
    /// A stack, or several services, tasks, nodes or stacks.
    case merged([ObjectReference])

    /// Returns `nil` if none of the objects has a log.
    package init?(_ references: [ObjectReference]) {
        switch references.first {
        case .task(let id) where references.count == 1: self = .task(id)
        case .service(let id) where references.count == 1: self = .service(id)
        case .node(let id) where references.count == 1: self = .node(id)
        case .task, .service, .node, .stack: self = .merged(references)
        default: return nil
        }
    }

    package var references: [ObjectReference] {
        switch self {
        case .task(let id): [.task(id)]
        case .service(let id): [.service(id)]
        case .node(let id): [.node(id)]
        case .merged(let references): references
        }
    }

    /// The only object, or `nil` if there are several.
    package var reference: ObjectReference? { references.count == 1 ? references.first : nil }

    /// Returns the streams to merge, because the Engine API has logs only for tasks and services.
    package func sources(in store: Store) -> [LogRequest.Target] {
        references.flatMap { reference -> [LogRequest.Target] in
            switch reference {
            case .task(let id): [.task(id)]
            case .service(let id): [.service(id)]
            case .stack(let name):
                store.services { $0.stack == name }.map { .service($0.id) }
            case .node(let id):
                store.tasks(on: id).filter { $0.state >= .starting }
                    .sorted { ($0.isDead ? 1 : 0, $0.id) < ($1.isDead ? 1 : 0, $1.id) }.map {
                        .task($0.id)
                    }
            default: []
            }
        }.uniqued()
    }
}

extension LogLine {
    /// Whether the engine wrote the line about a log that it cannot read, so that no node is known.
    var isEngineReport: Bool { node == nil }

    /// The text without color codes.
    package var plainText: String {
        let hasEscape = text.utf8.withContiguousStorageIfAvailable { $0.contains(0x1B) }
        return hasEscape == false ? text : StyledText(sanitizing: text).text.string
    }
}
