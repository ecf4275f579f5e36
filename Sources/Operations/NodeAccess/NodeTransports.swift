package import EngineClient
package import NodeCalls
package import SwarmModel

/// The candidate transports to a node's engine, in the order in which they are tried.
struct NodeTransports {
    let attached: EngineTarget
    /// The user's settings, keyed by node name.
    let settings: [String: NodeSettings]
    let names: SSHNames
    /// Whether an address belongs to this machine.
    var isOwn: (String) -> Bool = OwnAddresses.contain

    /// - Throws: ``AttachError`` if the user's settings are invalid.
    func transports(to node: Node) throws(AttachError) -> [EngineTarget] {
        var own =
            settings["\(node.id)"] ?? settings[node.description.hostname] ?? NodeSettings()
        own.user = own.user ?? settings[NodeSettings.everyNode]?.user
        own.jump = own.jump ?? settings[NodeSettings.everyNode]?.jump
        if let context = own.context {
            let contexts = DockerContexts(environment: attached.environment)
            return [try contexts.target(host: nil, context: context)]
        }
        if let text = own.address, EngineAddress.bareHost(text) == nil {
            return [target(try completed(try EngineAddress(text), by: own))]
        }
        let address = own.address.flatMap { EngineAddress.bareHost($0) } ?? Self.address(of: node)
        var transports: [EngineTarget] = []
        if own.address == nil, let address, isOwn(address) { transports.append(target(.standard)) }
        transports.append(target(try shell(to: node, at: address, own)))
        if case .tcp = attached.address, let address, let other = attached.on(host: address) {
            transports.append(other)
        }
        return transports
    }

    private func target(_ address: EngineAddress) -> EngineTarget {
        let isTCP = if case .tcp = address { true } else { false }
        var target = EngineTarget(
            address: address,
            name: "\(address)",
            tls: isTCP ? attached.tls : nil,
            environment: attached.environment
        )
        target.headers = attached.headers
        return target
    }

    private func completed(
        _ address: EngineAddress,
        by own: NodeSettings
    ) throws(AttachError) -> EngineAddress {
        guard case .ssh(var destination) = address else { return address }
        destination.user = destination.user ?? own.user
        destination.jump = own.jump
        return .ssh(destination)
    }

    /// Returns the SSH address, reusing the attached engine's SSH options if it has any.
    private func shell(
        to node: Node,
        at address: String?,
        _ own: NodeSettings
    ) throws(AttachError) -> EngineAddress {
        let name = node.description.hostname
        // A host in the user's SSH configuration is reached with that configuration.
        let isKnown = own.address == nil && names.hosts.contains(name)
        let host = isKnown ? name : address ?? name
        var destination = try SSHDestination(host: host, user: own.user)
        if case .ssh(let first) = attached.address {
            if !isKnown {
                destination.user = own.user ?? first.user
                destination.port = first.port
            }
            destination.socket = first.socket
        }
        destination.jump = own.jump
        return .ssh(destination)
    }

    /// Returns the address that the swarm reports for a node, or `nil` if other hosts cannot use
    /// it.
    private static func address(of node: Node) -> String? {
        let manager = node.manager.flatMap { manager -> String? in
            manager.address.lastIndex(of: ":").map { String(manager.address[..<$0]) }
        }
        let useless = ["", "0.0.0.0", "127.0.0.1", "[::]", "::", "::1"]
        return [node.status.address, manager].compactMap(\.self).first { !useless.contains($0) }
    }
}

extension NodeEngines {
    /// Returns the routes of node access on which a session can continue with another manager.
    ///
    /// Another kind of transport needs an entry in the settings, because it could bypass a socket proxy.
    package static func failoverRoutes(
        from attached: EngineTarget,
        to managers: [Node],
        settings: [String: NodeSettings]
    ) -> [EngineTarget] {
        if case .socket = attached.address { return [] }
        let transports = NodeTransports(attached: attached, settings: settings, names: SSHNames())
        return managers.flatMap { node in
            let isConfigured =
                (settings["\(node.id)"] ?? settings[node.description.hostname]) != nil
            let routes = ((try? transports.transports(to: node)) ?? []).filter {
                isConfigured || $0.address.kind == attached.address.kind
            }
            return routes.map { route in
                var named = route
                if attached.name != "\(attached.address)" {
                    named.name = "\(attached.name) via \(node.displayName)"
                }
                return named
            }
        }
    }
}
