import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// A published port that the nodes need for themselves.
///
/// Swarm accepts such a port. The routing mesh then takes its connections on every node.
struct ReservedPort: Hashable {
    private static let ssh = "22/tcp"
    private static let users: [String: LocalizedText] = [
        ssh: "SSH", "2377/tcp": "the swarm's managers", "7946/tcp": "service discovery",
        "7946/udp": "service discovery", "4789/udp": "overlay networks",
    ]

    private let port: PortConfig
    private let name: String
    private let user: LocalizedText

    static func all(in spec: ServiceSpec) -> [ReservedPort] {
        (spec.endpoint?.ports ?? []).filter { $0.publishMode == .ingress }.compactMap { port in
            let name = "\(port.publishedPort)/\(port.transport.rawValue)"
            return users[name].map { ReservedPort(port: port, name: name, user: $0) }
        }
    }

    var message: LocalizedText { "publishes port \(name), the default port of \(user)" }
    static let effect: LocalizedText =
        "on every node, the routing mesh sends new connections to this service instead"

    func finding(for service: Service, in store: Store) -> Finding {
        // Git servers take port 22 on purpose, on nodes whose SSH server has moved.
        let mayBeIntended = name == Self.ssh
        let title: LocalizedText =
            mayBeIntended
            ? "if the nodes use this port, remove it and publish another"
            : "remove the port, and publish another"
        // `--publish-rm` removes every port with the same target (docker/cli: `updatePorts`).
        let sharesTarget = (service.spec.endpoint?.ports ?? []).contains {
            $0 != port && $0.publishMode == .ingress && $0.targetPort == port.targetPort
                && $0.transport == port.transport
        }
        let fix = Fix(title, sharesTarget ? [] : [.change(service, .removePort(port))])
        return Finding(
            .port,
            mayBeIntended ? .note : .warning,
            .of(service),
            message,
            cause: Self.effect,
            fixes: [fix].withRisks(for: service, in: store)
        )
    }
}
