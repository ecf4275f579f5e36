package import Basics
import Localization
package import NodeCalls
import Scheduling
package import SwarmModel
package import SwarmStore

/// The progress of an image pull on several nodes.
package struct PullRun: Sendable {
    package let imagePull: ImagePullRequest
    package private(set) var steps: [NodeID: PullStep] = [:]
    /// Whether the pull has ended and no more progress will be reported.
    package private(set) var isOver = false

    package init(_ imagePull: ImagePullRequest) { self.imagePull = imagePull }

    package mutating func note(_ step: PullStep, of node: NodeID) { steps[node] = step }

    /// Marks the pull as ended.
    ///
    /// Unfinished nodes count as not having the image.
    package mutating func end() { isOver = true }

    /// The number of nodes that have the image.
    package var done: Int {
        steps.values.count { if case .there = $0 { true } else { false } }
    }

    /// The number of nodes that need the image.
    package var total: Int {
        imagePull.nodes.count
            - steps.values.count { if case .passedOver = $0 { true } else { false } }
    }

    package var failures: [(node: NodeID, reason: String)] {
        imagePull.nodes.compactMap { node in
            if case .failed(let reason) = steps[node] { (node, reason) } else { nil }
        }
    }

    package var isComplete: Bool { isOver && done == total && total > 0 }
}

extension ImagePullRequest {
    /// Returns the nodes that accept tasks and satisfy the constraints and platforms, sorted by name.
    package static func nodes(for placement: Placement?, in store: Store) -> [NodeID] {
        let spec = ServiceSpec(name: "", task: TaskSpec(placement: placement ?? Placement()))
        return TaskFit(Service(id: .none, spec: spec), in: store).eligibleNodes
            .sorted { NaturalOrder.isLess($0.displayName, $1.displayName) }.map(\.id)
    }

    /// Returns the services that use an image from the same repository.
    package static func services(for image: ImageReference, in store: Store) -> [Service] {
        store.services.filter { service in
            let present = ImageReference(service.spec.task.container.image)
            return present?.familiarRepository == image.familiarRepository
        }.sorted { NaturalOrder.isLess($0.name, $1.name) }
    }

    /// Creates a request to pull an image on the nodes that may need it.
    ///
    /// - Parameters:
    ///   - image: The image to pull.
    ///   - service: The service that needs the image. If `nil`, uses the services with an image
    ///     from the same repository, or all nodes if there are none.
    ///   - parallelism: The number of nodes that pull at the same time.
    ///   - store: The cluster state.
    /// - Throws: An error if the image reference is invalid.
    package init(
        _ image: String,
        for service: Service? = nil,
        parallelism: Int = standardParallelism,
        in store: Store
    ) throws(PromptError) {
        guard let reference = ImageReference(image) else {
            throw PromptError("invalid reference format: \(image)")
        }
        let services = service.map { [$0] } ?? Self.services(for: reference, in: store)
        let nodeNames = services.map { Self.nodes(for: $0.spec.task.placement, in: store) }
        let all = Self.nodes(for: nil, in: store)
        let desired = Set(nodeNames.joined())
        self.init(
            image: reference.familiar,
            nodes: services.isEmpty ? all : all.filter { desired.contains($0) },
            service: services.count == 1 ? services.first?.id : nil,
            parallelism: parallelism
        )
    }
}
