import Basics
package import SwarmModel
import SwarmStore

/// Resolves names like the embedded DNS server of the engine on a task's node.
///
/// Each of the task's overlay networks is searched in turn, first for the whole name and then for
/// the part before the network name, as in `web.shop_default`. Only tasks that accept connections
/// have records, and a service name stops resolving when no such task remains. The ingress network
/// has no records.
///
/// - Source: the service records, aliases and `tasks.NAME` in the engine's networking library.
package struct EmbeddedDNS<Context: OverlayState> {
    let context: Context

    package init(_ context: Context) { self.context = context }

    private var store: Store { context.store }

    /// Resolves a name from a task's container.
    ///
    /// - Throws: an error if the task has no running container.
    /// - Complexity: O(services + tasks of the matching services).
    package func answer(_ query: NameQuery) throws(EngineError) -> NameAnswer {
        let client = try client(query.task)
        let name = Self.normal(query.name)
        let networks = networks(of: client.task)
        let searched = networks.map(\.id)
        if let host = hostsFile(of: client.task, name) {
            return NameAnswer(.hostsFile, [host], searched: searched)
        }
        for (part, network) in Self.tries(name, networks) {
            if let answer = look(for: part, on: network, from: client.node) {
                var answer = answer
                answer.searched = searched
                return answer
            }
        }
        let note = DNSExplanation(context, client: client, networks: networks).failureReason(name)
        return NameAnswer(.unknown, searched: searched, note: note)
    }

    /// The running task whose container makes a DNS query, and its node.
    struct Client {
        let task: SwarmTask
        let node: NodeID
    }

    func client(_ id: TaskID) throws(EngineError) -> Client {
        guard let task = store.task(id) else { throw .notFound("task", "\(id)") }
        guard let node = task.nodeID, context.hasProcess(id) else {
            throw EngineError(
                status: 409,
                message: "task \(task.rowName) has no running container to run the lookup in"
            )
        }
        return Client(task: task, node: node)
    }

    /// The task's networks that have DNS records, in attachment order.
    func networks(of task: SwarmTask) -> [Network] {
        task.networks.compactMap { store.network($0.network) }
            .filter { !$0.spec.ingress && !$0.spec.isNodeLocal }
    }

    /// Lowercases a name and removes a trailing dot.
    static func normal(_ name: String) -> String {
        let lower = name.lowercased()
        return lower.hasSuffix(".") ? String(lower.dropLast()) : lower
    }

    /// The lookups to try in order: the whole name on every network, then `NAME.NETWORK`.
    private static func tries(_ name: String, _ networks: [Network]) -> [(String, Network)] {
        var tries = networks.map { (name, $0) }
        for network in networks {
            let tail = "." + network.name.lowercased()
            if name.hasSuffix(tail), name.count > tail.count {
                tries.append((String(name.dropLast(tail.count)), network))
            }
        }
        return tries
    }

    /// Looks up a name in the container's extra hosts, which have the form `ADDRESS NAME …`.
    private func hostsFile(of task: SwarmTask, _ name: String) -> NameAnswer.Record? {
        for line in task.spec.value.container.hosts {
            let fields = line.split(separator: " ").map(String.init)
            guard let address = fields.first,
                fields.dropFirst().contains(where: { $0.lowercased() == name })
            else { continue }
            return NameAnswer.Record(address: address, owner: .host, name: name)
        }
        return nil
    }

    private func look(for name: String, on network: Network, from node: NodeID) -> NameAnswer? {
        if InternetAddress(name) != nil { return reverse(name, on: network, from: node) }
        if name.hasPrefix("tasks.") {
            let found = bearers(of: String(name.dropFirst(6)), on: network, from: node)
            if !found.isEmpty { return answer(.tasks, found, on: network) }
        }
        let services = bearers(of: name, on: network, from: node)
        let virtual = Self.virtualIPs(of: services, on: network)
        if !virtual.isEmpty { return NameAnswer(.virtualIP, virtual, on: network.id) }
        if !services.isEmpty { return answer(.roundRobin, services, on: network) }
        let containers = containers(called: name, on: network, from: node)
        return containers.isEmpty ? nil : answer(.container, containers, on: network)
    }

    private func answer(
        _ kind: NameAnswer.Kind,
        _ backends: [Backend],
        on network: Network
    ) -> NameAnswer {
        let records = backends.map {
            NameAnswer.Record(address: $0.address, owner: .task($0.task.id), name: $0.task.name)
        }
        return NameAnswer(kind, records, on: network.id)
    }

    // MARK: - Name matching

    /// The tasks whose service has this name or alias on a network.
    private func bearers(of name: String, on network: Network, from node: NodeID) -> [Backend] {
        store.services.filter { $0.mayBear(name, on: network.id) }.flatMap { service in
            context.backends(of: service.id, on: network.id, seenFrom: node)
                .filter { $0.task.bears(name, on: network.id) }
        }
    }

    /// The distinct virtual IPs of these tasks.
    ///
    /// A service in `dnsrr` endpoint mode has no virtual IP (ALC-30).
    private static func virtualIPs(
        of backends: [Backend],
        on network: Network
    ) -> [NameAnswer.Record] {
        var records: [NameAnswer.Record] = []
        for backend in backends {
            guard let address = backend.task.virtualIP(on: network.id),
                !records.contains(where: { $0.address == address })
            else { continue }
            records.append(
                NameAnswer.Record(
                    address: address,
                    owner: .service(backend.task.serviceID),
                    name: backend.task.serviceName
                )
            )
        }
        return records
    }

    /// Finds containers by `SERVICE.SLOT.ID`, short ID or configured hostname.
    private func containers(
        called name: String,
        on network: Network,
        from node: NodeID
    ) -> [Backend] {
        if let dot = name.lastIndex(of: "."),
            let id = TaskID(String(name[name.index(after: dot)...])),
            let task = store.task(id), task.name.lowercased() == name
        {
            return [context.backend(task, on: network.id, seenFrom: node)].compactMap(\.self)
        }
        let isShortID = name.count == 12 && name.allSatisfy(\.isHexDigit)
        let services = store.services.filter {
            $0.isOn(network.id)
                && (isShortID || $0.spec.task.container.hostname.lowercased() == name)
        }
        return services.flatMap { service in
            context.backends(of: service.id, on: network.id, seenFrom: node).filter { backend in
                isShortID
                    ? backend.task.status.container?.id.short == name
                    : backend.task.spec.value.container.hostname.lowercased() == name
            }
        }
    }

    /// Resolves a container's address to its name.
    ///
    /// Virtual IPs have no reverse record.
    private func reverse(
        _ address: String,
        on network: Network,
        from node: NodeID
    ) -> NameAnswer? {
        for service in store.services where service.isOn(network.id) {
            for backend in context.backends(of: service.id, on: network.id, seenFrom: node)
            where backend.address == address {
                let record = NameAnswer.Record(
                    address: address,
                    owner: .task(backend.task.id),
                    name: "\(backend.task.name).\(network.name)"
                )
                return NameAnswer(.reverse, [record], on: network.id)
            }
        }
        return nil
    }
}

extension Service {
    /// Whether any of the service's tasks may have this name on a network, based on the current and
    /// previous specs.
    fileprivate func mayBear(_ name: String, on network: NetworkID) -> Bool {
        if self.name.lowercased() == name { return true }
        return [spec, previousSpec].compactMap(\.self).contains {
            $0.task.aliases(on: network).contains(name)
        }
    }
}

extension TaskSpec {
    func aliases(on network: NetworkID) -> [String] {
        networks.filter { $0.target == network }.flatMap(\.aliases).map { $0.lowercased() }
    }
}

extension SwarmTask {
    fileprivate func bears(_ name: String, on network: NetworkID) -> Bool {
        serviceName.lowercased() == name || spec.value.aliases(on: network).contains(name)
    }

    /// The service's virtual IP on a network, as recorded when the task was allocated (ALC-2).
    func virtualIP(on network: NetworkID) -> String? {
        endpoint?.virtualIPs.first { $0.network == network && !$0.address.isEmpty }?
            .address.withoutPrefix
    }
}
