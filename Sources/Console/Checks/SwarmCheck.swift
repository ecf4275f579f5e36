import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// One thing that is looked for in a whole swarm: a small value, so that each has its own test.
///
/// It claims only what the cluster tells; where an engine keeps something to itself, it finds
/// nothing.
struct SwarmCheck: Sendable {
    let name: String
    let look: @Sendable (CheckGround) -> CheckFinding?

    /// - Parameters:
    ///   - name: what JSON calls it.
    ///   - severity: of what it finds.
    ///   - words: what is found, in a sentence about all of it.
    ///   - reason: why that matters.
    ///   - wayOut: what helps.
    ///   - subjects: the objects that it is about; none = nothing is found.
    init(
        _ name: String,
        _ severity: ClusterFinding.Severity,
        _ words: LocalizedText,
        reason: LocalizedText,
        wayOut: LocalizedText,
        subjects: @escaping @Sendable (CheckGround) -> [CheckFinding.Subject]
    ) {
        self.name = name
        look = { ground in
            let subjects = subjects(ground)
            if subjects.isEmpty { return nil }
            return CheckFinding(
                check: name,
                severity: severity,
                words: words,
                reason: reason,
                wayOut: wayOut,
                subjects: subjects
            )
        }
    }

    static let all: [SwarmCheck] = managers + nodes + networks + services + tasks
}

/// What checks look at.
struct CheckGround: Sendable {
    let cluster: ClusterState
    let nodes: [Node]
    let services: [Service]
    /// Memory that is reserved on each node; empty where no service reserves any.
    let reservedMemory: [NodeID: Int64]

    var store: Store { cluster.store }
    var now: Moment { cluster.snapshot.now }

    init(_ cluster: ClusterState) {
        self.cluster = cluster
        nodes = cluster.nodeOrder.compactMap { cluster.store.node($0) }
        services = cluster.serviceOrder.compactMap { cluster.store.service($0) }
        var reserved: [NodeID: Int64] = [:]
        for service in services where service.spec.task.resources.reservations.memoryBytes > 0 {
            for task in cluster.store.tasks(of: service.id) where task.isLive {
                guard let node = task.nodeID else { continue }
                reserved[node, default: 0] += task.spec.value.resources.reservations.memoryBytes
            }
        }
        reservedMemory = reserved
    }

    /// A service as a subject.
    func subject(_ service: Service, _ detail: LocalizedText = "") -> CheckFinding.Subject {
        CheckFinding.Subject(.service(service.id), service.name, detail)
    }

    func subject(_ node: Node, _ detail: LocalizedText = "") -> CheckFinding.Subject {
        CheckFinding.Subject(.node(node.id), node.displayName, detail)
    }

    /// The nodes that may have tasks of a service.
    func takers(of service: Service) -> Int {
        let rules = service.parsedConstraints
        return nodes.count { $0.acceptsNewTasks && rules.allMatch($0) }
    }
}
