package import Basics
import Compose
package import SwarmModel
package import SwarmStore

/// Has nodes pull the images of a deployment before it touches a service.
///
/// No manager can be asked for that. But a node pulls the image of every task, and so it gets one for
/// it whose command no image has: it ends before anything runs.
package struct PullAhead: Sendable {
    private static let command = "/nonexistent/the-image-is-only-pulled"

    /// What to make, and to remove again.
    package let services: [ServiceSpec]

    /// Looks for services that get another image, or are new.
    package init(for request: StackRequest, in store: Store) {
        let steps = StackSteps(request, in: store).services(resolver: nil)
        var found: [ServiceSpec] = []
        for step in steps {
            let wanted: ServiceSpec
            switch step.command {
            case .createService(let spec): wanted = spec
            case .updateService(let id, _, let spec):
                if store.service(id)?.spec.task.container.image == spec.task.container.image {
                    continue
                }
                wanted = spec
            default: continue
            }
            let image = wanted.task.container.image
            var placement = wanted.task.placement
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

    /// A service whose tasks pull an image, and end before anything of it runs.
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

/// How far the nodes are with one image.
package struct PullProgress: Hashable, Sendable {
    /// Nodes that have the image.
    package private(set) var done = 0
    package private(set) var total = 0
    /// Why nodes cannot have it, by their names.
    package private(set) var failures: [String] = []

    package var isOver: Bool { done + failures.count == total }

    package init(of service: ServiceID, in store: Store) {
        for task in store.tasks(of: service) {
            total += 1
            // A task is rejected for what goes wrong until its container is there.
            if task.state == .rejected {
                let node = task.nodeID.flatMap { store.node($0) }?.displayName ?? ""
                failures.append("\(node): \(task.status.error)")
            } else if task.state > .preparing {
                done += 1
            }
        }
    }
}
