import Basics
package import SwarmModel

/// The routers, services and middlewares that Traefik builds from the labels of a Swarm service.
///
/// - Source: Traefik 3.7, `build` in `pkg/provider/docker/config.go`, and `BuildRouterConfiguration`
///   in `pkg/provider/configuration.go`.
package struct TraefikLabels: Sendable {
    package enum Kind: String, Sendable { case routers, services, middlewares }

    package struct Key: Hashable, Sendable {
        /// `http`, `tcp` or `udp`.
        package let transport: String
        package var kind: Kind
        package var name: String

        package var label: String { "traefik.\(transport).\(kind.rawValue).\(name)" }
    }

    package struct Definition: Sendable {
        package let key: Key
        /// The labels below the key, in lowercase.
        package var options: [String: String] = [:]

        package var port: String? { options["loadbalancer.server.port"] }

        package func list(_ option: String) -> [String] {
            (options[option] ?? "").split { $0 == "," || $0 == " " }.map(String.init)
        }
    }

    /// The other labels, such as `enable` and `swarm.network`, in lowercase.
    package private(set) var settings: [String: String] = [:]
    package private(set) var definitions: [Definition] = []

    package init(_ labels: [String: String], service: String) {
        let own = labels.filter { $0.key.utf8.starts(with: "traefik.".utf8) }
        for (label, value) in own.sorted(by: { $0.key < $1.key }) { read(label, value) }
        for transport in definitions.map(\.key.transport).uniqued() {
            addDefaults(for: transport, service: service)
        }
    }

    package init(_ spec: ServiceSpec) { self.init(spec.labels, service: spec.name) }

    /// Whether the labels ask for requests.
    package var isRouted: Bool { !definitions.isEmpty && flag("enable") != false }
    package var routers: [Definition] { isRouted ? all(.routers) : [] }

    package func all(_ kind: Kind) -> [Definition] { definitions.filter { $0.key.kind == kind } }

    /// Returns `nil` for a label that is missing, or that Go's `ParseBool` rejects.
    package func flag(_ name: String) -> Bool? { settings[name].flatMap(Self.flag) }

    static func flag(_ text: String) -> Bool? {
        ["1": true, "t": true, "true": true, "0": false, "f": false, "false": false][
            text.lowercased()
        ]
    }

    /// Returns the port of these tasks that a router sends requests to.
    ///
    /// A router for another target, such as `api@internal`, has a port label that is never used.
    package func port(of router: Definition) -> String? {
        let name = router.options["service"]?.replacing(/@(swarm|docker)$/, with: "")
        return all(.services).first {
            $0.key.transport == router.key.transport && $0.key.name == name
        }?.port
    }

    /// The name of a Swarm service in Traefik's defaults and in its log.
    package static func normalized(_ name: String) -> String {
        name.split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }

    private mutating func read(_ label: String, _ value: String) {
        let parts = label.split(separator: ".").dropFirst().map(String.init)
        guard parts.count > 3, let kind = Kind(rawValue: parts[1].lowercased()),
            ["http", "tcp", "udp"].contains(parts[0].lowercased())
        else { return settings[parts.joined(separator: ".").lowercased()] = value }
        let key = Key(transport: parts[0].lowercased(), kind: kind, name: parts[2])
        let known = definitions.firstIndex { $0.key.label.lowercased() == key.label.lowercased() }
        if known == nil { definitions.append(Definition(key: key)) }
        let option = parts[3...].joined(separator: ".").lowercased()
        definitions[known ?? definitions.count - 1].options[option] = value
    }

    /// Adds the default service, and links the routers to a service that is the only one.
    private mutating func addDefaults(for transport: String, service: String) {
        var names = all(.services).filter { $0.key.transport == transport }.map(\.key.name)
        let hasRouter = all(.routers).contains { $0.key.transport == transport }
        if names.isEmpty, hasRouter || transport == "http" {
            names = [Self.normalized(service)]
            let key = Key(transport: transport, kind: .services, name: names[0])
            definitions.append(Definition(key: key))
        }
        guard names.count == 1 else { return }
        for (index, router) in definitions.enumerated()
        where router.key.kind == .routers && router.key.transport == transport {
            if router.list("service").isEmpty { definitions[index].options["service"] = names[0] }
        }
    }
}

extension ServiceSpec {
    /// Whether requests come in from outside the swarm, through a published port or a route.
    var receivesRequests: Bool { endpoint?.ports.isEmpty == false || TraefikLabels(self).isRouted }
}
