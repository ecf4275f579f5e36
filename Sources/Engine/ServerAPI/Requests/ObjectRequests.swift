import Basics
import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

// Converts requests for nodes, secrets, configs and networks into cluster commands.
extension EngineView {
    // MARK: - Nodes

    package func updateNode(
        _ reference: String,
        _ request: APIRequest
    ) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        let version = try request.target.query.version(of: "node")
        try requireManager()
        let node = try node(reference)
        try SpecValues.check(node: body)
        return .updateNode(
            node.id,
            version: version,
            spec: try APIRequest.decode(NodeSpec.self, from: body)
        )
    }

    package func removeNode(
        _ reference: String,
        _ query: QueryItems
    ) throws(EngineError) -> ClusterCommand {
        try requireManager()
        return .removeNode(try node(reference).id, force: query.flag("force"))
    }

    // MARK: - Secrets and configs

    package func createSecret(_ request: APIRequest) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        try requireManager()
        if let driver = body["Driver"]?["Name"]?.text, !driver.isEmpty {
            throw EngineError(
                status: 500,
                message: "could not find secret driver \(driver): plugin \"\(driver)\" not found"
            )
        }
        try Self.checkData(body)
        return .createSecret(try APIRequest.decode(EngineSecretRequest.self, from: body).spec)
    }

    /// Updates a secret's labels.
    ///
    /// `held` is the secret's current data. If it is `nil`, the data in the request is compared
    /// only by size.
    package func updateSecret(
        _ reference: String,
        _ request: APIRequest,
        held: [UInt8]? = nil
    ) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        let version = try request.target.query.version(of: "secret")
        try requireManager()
        let secret = try secret(reference)
        try Self.checkData(body)
        let desired = try APIRequest.decode(EngineSecretRequest.self, from: body)
        let isSame =
            held.map { $0 == desired.data } ?? (secret.spec.data.size == desired.data.count)
        let rejection = DataValidation.rejection(
            ofUpdating: secret,
            name: desired.name,
            hasSameData: desired.data.isEmpty ? nil : isSame
        )
        // Managers check the data before the version (swarmkit: manager/controlapi/secret.go,
        // `UpdateSecret`).
        if let rejection { throw rejection }
        return .updateSecret(secret.id, version: version, labels: desired.labels)
    }

    package func removeSecret(_ reference: String) throws(EngineError) -> ClusterCommand {
        try requireManager()
        return .removeSecret(try secret(reference).id)
    }

    package func createConfig(_ request: APIRequest) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        try requireManager()
        try Self.checkData(body)
        return .createConfig(try APIRequest.decode(ConfigSpec.self, from: body))
    }

    package func updateConfig(
        _ reference: String,
        _ request: APIRequest
    ) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        let version = try request.target.query.version(of: "config")
        try requireManager()
        let config = try config(reference)
        try Self.checkData(body)
        let desired = try APIRequest.decode(ConfigSpec.self, from: body)
        let rejection = DataValidation.rejection(ofUpdating: config, to: desired)
        if let rejection { throw rejection }
        return .updateConfig(config.id, version: version, labels: desired.labels)
    }

    package func removeConfig(_ reference: String) throws(EngineError) -> ClusterCommand {
        try requireManager()
        return .removeConfig(try config(reference).id)
    }

    private static func checkData(_ body: JSONValue) throws(EngineError) {
        guard let text = body["Data"]?.text, Base64.decode(text) == nil else { return }
        let index = text.utf8.prefix { byte in
            Base64.decode(String(decoding: [byte, 0x41, 0x41, 0x41], as: UTF8.self)) != nil
        }
        throw EngineError(
            status: 400,
            message: "illegal base64 data at input byte \(index.count)"
        )
    }

    // MARK: - Networks

    /// Whether the requested network has swarm scope rather than local scope.
    package static func isSwarms(_ body: JSONValue) -> Bool {
        body["Driver"]?.text == "overlay" || body["Scope"]?.text == "swarm"
    }

    package func createNetwork(_ request: APIRequest) throws(EngineError) -> ClusterCommand {
        let body = try request.json()
        let name = body["Name"]?.text ?? ""
        if name.isEmpty { throw EngineError(status: 500, message: "invalid name: ") }
        let driver = body["Driver"]?.text ?? ""
        guard Self.isSwarms(body) else {
            throw EngineError(status: 404, message: "plugin \"\(driver)\" not found")
        }
        if node != nil, !isManager, !isLocked {
            throw EngineError(
                status: 403,
                message: "Cannot create a multi-host network from a worker node. Please create "
                    + "the network from a manager node."
            )
        }
        // Outside a swarm, Docker returns 500 for this call instead of 503 (API-8).
        do throws(EngineError) {
            try requireManager()
        } catch {
            throw EngineError(status: 500, message: error.message)
        }
        if MachineNetwork.predefinedNames.contains(name) {
            throw EngineError(status: 409, message: "network with name \(name) already exists")
        }
        let spec = try APIRequest.decode(NetworkSpec.self, from: body)
        // The engine validates subnets before the managers do, with its own message.
        for pool in spec.subnets where !pool.subnet.isEmpty && InternetSubnet(pool.subnet) == nil {
            throw EngineError(
                status: 400,
                message: "Invalid subnet \(pool.subnet) : invalid CIDR address: \(pool.subnet)"
            )
        }
        return .createNetwork(spec)
    }

    package func removeNetwork(_ reference: String) throws(EngineError) -> ClusterCommand {
        guard isManager else { throw .notFound("network", reference) }
        try requireManager()
        return .removeNetwork(try network(reference).id)
    }

    /// Returns the networks that a prune removes, which are the unused user-defined networks.
    package func unusedNetworks(_ query: QueryItems) throws(EngineError) -> [Network] {
        let filters = try query.filters()
        try filters.check(accepted: ["label", "label!", "until"])
        let options = try PruneFilter(filters, at: snapshot.wallTime(of: snapshot.now))
        guard isManager else { return [] }
        try requireManager()
        let used = Set(store.services.flatMap { $0.spec.task.networks.map(\.target) })
            .union(store.allTasks.filter(\.isLive).flatMap { $0.networks.map(\.network) })
        return store.networks.filter { network in
            !network.spec.ingress && !network.isPredefined && !used.contains(network.id)
                && options.takes(
                    network.spec.labels,
                    from: snapshot.wallTime(of: network.meta.createdAt)
                )
        }
    }
}

extension Network {
    /// Whether the swarm created the network to represent a predefined local network.
    var isPredefined: Bool { spec.labels["com.docker.swarm.predefined"] == "true" }
}
