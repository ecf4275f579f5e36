import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// Reads the properties that a lesson can test on nodes, tasks, networks, secrets, configs and
// volumes.
extension LessonScene {
    func fact(_ name: String, _ node: Node) -> LessonFact? {
        switch name {
        case "role": .text(node.role.rawValue)
        case "availability": .text(node.spec.availability.rawValue)
        case "status": .text(node.status.state.rawValue)
        case "leader": .flag(now.managers.leader == node.id)
        case "reachable": .flag(node.manager?.reachability == .reachable)
        case "labels": .pairs(node.spec.labels)
        case "running": .number(store.tally(on: node.id).running)
        case "since-begin": sinceBegin(began.store.node(node.id)?.spec, node.spec)
        default: nil
        }
    }

    func fact(_ name: String, _ task: SwarmTask) -> LessonFact? {
        switch name {
        case "service": .text(task.serviceName)
        case "node": .text(task.nodeID.flatMap { store.node($0)?.displayName } ?? "")
        case "state": .text(task.state.word)
        case "wanted": .text(task.desiredState.word)
        case "image": .text(Self.image(task.image))
        case "error": .text(task.status.error)
        case "for":
            .time(
                now.now
                    - ((task.state == .running ? task.milestones.running : nil)
                        ?? task.status.timestamp)
            )
        case "since-begin": .text(began.store.task(task.id) == nil ? "new" : "same")
        default: nil
        }
    }

    func fact(_ name: String, _ network: Network) -> LessonFact? {
        switch name {
        case "driver": .text(network.spec.driverName)
        case "attachable": .flag(network.spec.attachable)
        case "mtu": .number(network.spec.mtu, of: network.spec.mtu)
        case "internal": .flag(network.spec.isInternal)
        case "stack": .text(network.stack ?? "")
        case "services":
            .texts(users { $0.spec.task.networks.contains { $0.target == network.id } })
        case "since-begin": sinceBegin(began.store.network(network.id)?.spec, network.spec)
        default: nil
        }
    }

    func fact(_ name: String, _ secret: Secret) -> LessonFact? {
        switch name {
        case "stack": .text(secret.stack ?? "")
        case "services":
            .texts(users { $0.spec.task.container.secrets.contains { $0.id == secret.id } })
        case "since-begin":
            sinceBegin(began.store.secret(secret.id)?.spec.labels, secret.spec.labels)
        default: nil
        }
    }

    func fact(_ name: String, _ config: Config) -> LessonFact? {
        switch name {
        case "stack": .text(config.stack ?? "")
        case "services":
            .texts(users { $0.spec.task.container.configs.contains { $0.id == config.id } })
        case "contains": .text(String(decoding: config.spec.data, as: UTF8.self))
        case "since-begin":
            sinceBegin(began.store.config(config.id)?.spec.labels, config.spec.labels)
        default: nil
        }
    }

    func fact(_ name: String, _ volume: Volume) -> LessonFact? {
        switch name {
        case "node": .text(store.node(volume.node)?.displayName ?? "")
        case "driver": .text(volume.driver)
        default: nil
        }
    }

    private func users(_ isUser: (Service) -> Bool) -> [String] {
        store.services.filter(isUser).map(\.name)
    }

    /// Returns the repository and tag, without the digest.
    static func image(_ image: String) -> String { ImageReference(image)?.tagged ?? image }
}
