package import Basics
package import SwarmModel
package import SwarmStore

/// An image on its way to several nodes.
package struct PullRun: Sendable {
    package let order: PullOrder
    package private(set) var steps: [NodeID: PullStep] = [:]
    /// Whether nobody tells of it any more.
    package private(set) var isOver = false

    package init(_ order: PullOrder) { self.order = order }

    package mutating func note(_ step: PullStep, of node: NodeID) { steps[node] = step }

    /// Notes that it has ended; whoever has not got the image by then does not.
    package mutating func end() { isOver = true }

    /// Nodes that have the image.
    package var done: Int {
        steps.values.count { if case .there = $0 { true } else { false } }
    }

    /// Nodes that are to have it.
    package var total: Int {
        order.nodes.count - steps.values.count { if case .passedOver = $0 { true } else { false } }
    }

    package var failures: [(node: NodeID, reason: String)] {
        order.nodes.compactMap { node in
            if case .failed(let reason) = steps[node] { (node, reason) } else { nil }
        }
    }

    package var isComplete: Bool { isOver && done == total && total > 0 }
}

extension PullOrder {
    /// Nodes on which tasks of a placement may run, by name: those that take tasks and meet its
    /// constraints.
    package static func nodes(for placement: Placement?, in store: Store) -> [NodeID] {
        let rules = placement?.parsedConstraints ?? []
        return store.nodes.filter { $0.acceptsNewTasks && rules.allMatch($0) }
            .sorted { NaturalOrder.isLess($0.displayName, $1.displayName) }.map(\.id)
    }

    /// The services that an image may be meant for: those that run another one of its repository.
    package static func services(for image: ImageReference, in store: Store) -> [Service] {
        store.services.filter { service in
            let present = ImageReference(service.spec.task.container.image)
            return present?.familiarRepository == image.familiarRepository
        }.sorted { NaturalOrder.isLess($0.name, $1.name) }
    }

    /// An order for the nodes that may need an image.
    ///
    /// - Parameters:
    ///   - image: what to pull.
    ///   - service: whom it is for; `nil` = the services that run another image of its repository, and
    ///     all nodes where there is none.
    ///   - parallelism: how many nodes pull at the same time.
    ///   - store: the cluster.
    /// - Throws: that this is no image.
    package init(
        _ image: String,
        for service: Service? = nil,
        parallelism: Int = standardParallelism,
        in store: Store
    ) throws(CommandRefusal) {
        guard let reference = ImageReference(image) else {
            throw CommandRefusal("\(image) is no image: invalid reference format")
        }
        let services = service.map { [$0] } ?? Self.services(for: reference, in: store)
        let places = services.map { Self.nodes(for: $0.spec.task.placement, in: store) }
        let all = Self.nodes(for: nil, in: store)
        let wanted = Set(places.joined())
        self.init(
            image: reference.familiar,
            nodes: services.isEmpty ? all : all.filter { wanted.contains($0) },
            service: services.count == 1 ? services.first?.id : nil,
            parallelism: parallelism
        )
    }
}
