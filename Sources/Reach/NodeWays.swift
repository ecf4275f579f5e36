import Console
import EngineClient
import SwarmModel

/// The ways to the engine of a node, in the order in which they are tried.
struct NodeWays {
    let attached: EngineTarget
    /// What the user's configuration says, by the names of nodes.
    let settings: [String: NodeSettings]
    let names: SSHNames
    /// Whether an address is one of this machine's own.
    var isOwn: (String) -> Bool = OwnAddresses.contain

    /// - Throws: ``AttachFailure``: what is wrong with the user's settings.
    func ways(to node: Node) throws(AttachFailure) -> [EngineTarget] {
        var own =
            settings[node.description.hostname] ?? settings["\(node.id)"] ?? NodeSettings()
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
        var ways: [EngineTarget] = []
        if own.address == nil, let address, isOwn(address) { ways.append(target(.standard)) }
        ways.append(target(try shell(to: node, at: address, own)))
        if case .tcp = attached.address, let address, let other = attached.on(host: address) {
            ways.append(other)
        }
        return ways
    }

    private func target(_ address: EngineAddress) -> EngineTarget {
        let isTCP = if case .tcp = address { true } else { false }
        return EngineTarget(
            address: address,
            name: "\(address)",
            tls: isTCP ? attached.tls : nil,
            environment: attached.environment
        )
    }

    private func completed(
        _ address: EngineAddress,
        by own: NodeSettings
    ) throws(AttachFailure) -> EngineAddress {
        guard case .ssh(var destination) = address else { return address }
        destination.user = destination.user ?? own.user
        destination.jump = own.jump
        return .ssh(destination)
    }

    /// By `ssh`, as the attached engine is reached if that is by `ssh`, too.
    private func shell(
        to node: Node,
        at address: String?,
        _ own: NodeSettings
    ) throws(AttachFailure) -> EngineAddress {
        let name = node.description.hostname
        // Whom the settings name, they also know how to reach.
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

    /// Where the swarm says that a node is; `nil` where that is no use to others.
    private static func address(of node: Node) -> String? {
        let manager = node.manager.flatMap { manager -> String? in
            manager.address.lastIndex(of: ":").map { String(manager.address[..<$0]) }
        }
        let useless = ["", "0.0.0.0", "127.0.0.1", "[::]", "::", "::1"]
        return [node.status.address, manager].compactMap(\.self).first { !useless.contains($0) }
    }
}
