import Basics
import SwarmModel
import SwarmStore

/// Which services use which others, as far as their specs and errors name them.
///
/// A link is a hint, because a host name can also be in an image or a config file. Building the
/// index and listing all links take time in proportion to the size of the specs.
struct ServiceLinks {
    struct Link: Hashable, Sendable {
        let user: String
        let used: String
        let mention: HostMention
        /// Whether the two share a network, without which the name does not resolve.
        let isConnected: Bool
    }

    struct Address: Hashable {
        let network: NetworkID
        let name: String
    }

    private struct StackName: Hashable {
        let stack: String?
        let name: String
    }

    let specs: [ServiceSpec]
    /// The services that a name resolves to on a network.
    private(set) var bearers: [Address: [String]] = [:]
    /// The service that a full name or a short name within a stack means, on any network.
    private var intended: [StackName: String] = [:]
    private var positions: [String: Int] = [:]

    init(_ store: Store) { self.init(store.services.map(\.spec)) }

    init(_ specs: [ServiceSpec]) {
        self.specs = specs
        for (position, spec) in specs.enumerated() {
            positions[spec.name] = position
            intended[StackName(stack: nil, name: spec.name.lowercased())] = spec.name
            for attachment in spec.task.networks {
                for name in ([spec.name] + attachment.aliases).map({ $0.lowercased() }).uniqued() {
                    bearers[Address(network: attachment.target, name: name), default: []].append(
                        spec.name
                    )
                    if let stack = spec.stackName {
                        intended[StackName(stack: stack, name: name)] = spec.name
                    }
                }
            }
        }
    }

    func spec(of name: String) -> ServiceSpec? { positions[name].map { specs[$0] } }

    /// Returns the links of a service, of which those in its `error` come first.
    func links(of spec: ServiceSpec, error: String? = nil) -> [Link] {
        let inSpec = HostMention.all(in: spec.task.container).flatMap { links(of: spec, to: $0) }
        let inError = HostMention.all(inError: error ?? "").flatMap { links(of: spec, to: $0) }
        // The spec shows where the name is set.
        let confirmed = inError.map { link in inSpec.first { $0.used == link.used } ?? link }
        return (confirmed + inSpec).uniqued()
    }

    var all: [Link] { specs.flatMap { links(of: $0) } }

    private func links(of spec: ServiceSpec, to mention: HostMention) -> [Link] {
        let name = String(mention.host.trimmingPrefix("tasks."))
        let container = spec.task.container
        let isLocal =
            container.hostname.lowercased() == name
            || container.hosts.contains {
                $0.lowercased().split(separator: " ").contains(name[...])
            }
        if isLocal { return [] }
        let reached = spec.task.networks.flatMap {
            bearers[Address(network: $0.target, name: name)] ?? []
        }
        let meant =
            intended[StackName(stack: spec.stackName, name: name)]
            ?? intended[StackName(stack: nil, name: name)]
        let used = reached.isEmpty ? [meant].compactMap(\.self) : reached.uniqued()
        return used.filter { $0 != spec.name }.map {
            Link(user: spec.name, used: $0, mention: mention, isConnected: !reached.isEmpty)
        }
    }
}

extension ServiceSpec {
    var stackName: String? { labels[StackLabel.namespace] }

    /// The service's own name, if its health check calls that name.
    ///
    /// The name resolves only to healthy tasks, so the check of the first task never passes.
    var ownNameInHealthCheck: String? {
        let names = ([name] + task.networks.flatMap(\.aliases)).map { $0.lowercased() }
        return HostMention.hosts(inCheckOf: task.container).first { host in
            names.contains(String(host.trimmingPrefix("tasks.")))
                && host != task.container.hostname.lowercased()
        }
    }
}
