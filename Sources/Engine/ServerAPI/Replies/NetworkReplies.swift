import Basics
import Machines
package import SwarmModel
import SwarmStore

// Responses for swarm networks and local networks.
extension EngineView {
    package func networkList(_ query: QueryItems) throws(EngineError) -> APIReply {
        let filters = try query.filters()
        try filters.check(
            accepted: ["id", "name", "driver", "scope", "type", "label", "dangling"]
        )
        for type in filters["type"] where type != "custom" && type != "builtin" {
            throw EngineError(status: 400, message: "invalid filter: 'type'='\(type)'")
        }
        let swarms = visibleNetworks.filter { keeps($0, filters) }
        let own = own
        let locals = own.networks.filter { keeps($0, own, filters) }
        var list: [JSONValue] = []
        for network in swarms { list.append(try wireForm(of: network)) }
        // Only the inspect call reports a network's containers.
        list += locals.map { $0.wireForm([], form) }
        return try .json(list)
    }

    package func networkReply(
        _ reference: String,
        _ query: QueryItems
    ) throws(EngineError) -> APIReply {
        let scope = query["scope"] ?? ""
        let own = own
        if ["", "local"].contains(scope), let local = own.network(reference) {
            let members = own.members(of: local.id)
            let reply = local.wireForm(members, form)
            return try .json(
                form.has(52) ? reply.adding("Status", local.status(members.count)) : reply
            )
        }
        guard ["", "swarm"].contains(scope), node != nil else {
            throw .notFound("network", reference)
        }
        // Without a leader, a manager still has its local copy of the ingress network.
        let isIngress = (try? network(reference))?.spec.ingress == true
        if isManager, isLocked || !isIngress { try requireManager() }
        let network = try network(reference)
        guard isManager || visibleNetworks.contains(network) else {
            throw .notFound("network", reference)
        }
        let reply = try wireForm(of: network, isVerbose: try query.strictFlag("verbose"))
        // Only managers know the address usage.
        guard form.has(52), isManager else { return try .json(reply) }
        let status = NetworkStatus(network: network, snapshot: snapshot)
        return try .json(reply.adding("Status", status.form))
    }

    /// The swarm networks that this engine sees: all of them on a manager, and those that its tasks
    /// use on a worker.
    private var visibleNetworks: [Network] {
        guard let node else { return [] }
        let all = store.networks.filter { !$0.isPredefined }
        if isManager { return all }
        let here = Set(
            store.tasks(on: node.id).filter(\.isLive).flatMap { $0.networks.map(\.network) }
        )
        return all.filter { here.contains($0.id) || $0.spec.ingress }
    }

    /// Whether a swarm network matches the filters.
    ///
    /// As in Docker, names must match exactly.
    private func keeps(_ network: Network, _ filters: EngineFilters) -> Bool {
        var isUsed: Bool {
            store.services.contains { $0.spec.task.networks.contains { $0.target == network.id } }
        }
        return matches(filters["name"]) { network.name == $0 }
            && matches(filters["id"]) { network.id.description.hasPrefix($0) }
            && matches(filters["driver"]) { network.spec.driverName == $0 }
            && matches(filters["scope"]) { $0 == "swarm" }
            && matches(filters["type"]) { $0 == "custom" }
            && matches(filters["dangling"]) { ["1", "true"].contains($0) == !isUsed }
            && FilterRules.has(network.spec.labels, all: FilterRules.labels(filters["label"]))
    }

    private func keeps(
        _ network: MachineNetwork,
        _ own: MachineEngine,
        _ filters: EngineFilters
    ) -> Bool {
        let isBuiltIn = network.isPredefined && !network.name.hasPrefix("docker_")
        return matches(filters["name"]) { network.name.contains($0) }
            && matches(filters["id"]) { network.id.hasPrefix($0) }
            && matches(filters["driver"]) { network.driver == $0 }
            && matches(filters["scope"]) { $0 == "local" }
            && matches(filters["type"]) { $0 == (isBuiltIn ? "builtin" : "custom") }
            && matches(filters["dangling"]) {
                let isIdle = !isBuiltIn && own.members(of: network.id).isEmpty
                return ["1", "true"].contains($0) == isIdle
            }
            && FilterRules.has(network.labels, all: FilterRules.labels(filters["label"]))
    }

    private func matches(_ requested: [String], _ fits: (String) -> Bool) -> Bool {
        requested.isEmpty || requested.contains(where: fits)
    }

    /// Returns a swarm network as JSON, including this machine's containers on it.
    private func wireForm(
        of network: Network,
        isVerbose: Bool = false
    ) throws(EngineError) -> JSONValue {
        let plain = try JSONValue(encoding: EngineNetwork(network, epoch: epoch)).withFamilies(form)
        guard let node else { return plain }
        return NetworkDetails(view: self, network: network, node: node).added(
            to: plain,
            isVerbose: isVerbose
        )
    }
}

extension JSONValue {
    /// Adds the `EnableIPv4` field, which exists since API 1.48, to a network's JSON.
    func withFamilies(_ form: ResponseVersion) -> JSONValue {
        guard form.has(48) else { return self }
        return .object(
            members.flatMap {
                $0.key == "EnableIPv6" ? [Member(key: "EnableIPv4", value: true), $0] : [$0]
            }
        )
    }
}

extension JSONValue {
    /// Converts a value to the JSON that would be sent for it.
    init(encoding value: some Encodable) throws(EngineError) {
        do throws(JSONError) {
            self = try JSONParser.parse(try Self.bytes(of: value))
        } catch {
            throw EngineError(status: 500, message: error.description)
        }
    }

    private static func bytes(of value: some Encodable) throws(JSONError) -> [UInt8] {
        do {
            return Array(try OrderedJSON.compact(value).utf8)
        } catch {
            throw JSONError("\(error)")
        }
    }

    /// Returns the object with one member's value replaced, keeping the member order.
    func replacing(_ key: String, _ value: JSONValue) -> JSONValue {
        changing(key) { _ in value }
    }
}
