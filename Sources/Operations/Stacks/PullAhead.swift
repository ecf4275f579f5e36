package import Basics
import Compose
import Operations
package import SwarmModel
package import SwarmStore

/// Pulls a deployment's images on the nodes before any service is changed.
///
/// Managers have no API for this, but a node pulls the image of every task. Each node therefore
/// gets a task with a nonexistent command, which fails before anything runs.
package struct PullAhead: Sendable {
    private static let command = "/nonexistent/the-image-is-only-pulled"

    /// The temporary services to create and later remove.
    package let services: [ServiceSpec]

    /// Finds the services that are new or whose image changes.
    package init(for request: StackRequest, in store: Store) {
        let steps = StackSteps(request, in: store).services(resolver: nil)
        var found: [ServiceSpec] = []
        for step in steps {
            let desired: ServiceSpec
            switch step.command {
            case .createService(let spec): desired = spec
            case .updateService(let id, _, let marked):
                // A canary can defer the new image until its last step.
                let spec = marked.canary == nil ? marked : marked.withoutMarker
                if store.service(id)?.spec.task.container.image == spec.task.container.image {
                    continue
                }
                desired = spec
            default: continue
            }
            let image = desired.task.container.image
            var placement = desired.task.placement
            placement.maxReplicas = 0
            let isKnown = found.contains {
                $0.task.container.image == image && $0.task.placement == placement
            }
            if isKnown { continue }
            let spec = Self.service(
                named: request.name.scoped("pull-\(found.count + 1)"),
                image: image,
                placement: placement,
                labels: [StackLabel.namespace: request.name.text]
            )
            found.append(spec)
        }
        services = found
    }

    /// Returns a service whose tasks pull an image and fail before running anything.
    package static func service(
        named name: String,
        image: String,
        placement: Placement,
        labels: [String: String] = [:]
    ) -> ServiceSpec {
        var spec = ServiceSpec(name: name, labels: labels, mode: .global)
        spec.task.container.image = image
        spec.task.container.command = [command]
        spec.task.placement = placement
        spec.task.restart = RestartPolicy(condition: .none)
        return spec
    }
}

/// The progress of one image's pull across the nodes.
package struct PullProgress: Hashable, Sendable {
    /// The number of nodes that have the image.
    package private(set) var done = 0
    package private(set) var total = 0
    /// The pull errors, each prefixed with the node's name.
    package private(set) var failures: [String] = []

    package var isOver: Bool { done + failures.count == total }

    package init(of service: ServiceID, in store: Store) {
        for task in store.tasks(of: service) {
            total += 1
            // A task is rejected if an error occurs before its container is created.
            if task.state == .rejected {
                let node = task.nodeID.flatMap { store.node($0) }?.displayName ?? ""
                failures.append("\(node): \(task.status.error)")
            } else if task.state > .preparing {
                done += 1
            }
        }
    }
}
