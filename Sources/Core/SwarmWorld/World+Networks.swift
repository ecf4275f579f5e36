import Basics
import SwarmModel
import SwarmStore

extension World {
    /// - Source: VAL-60, VAL-61.
    mutating func createNetwork(_ spec: NetworkSpec) throws(EngineError) -> CommandOutcome {
        // The engine checks for an exact name match before it calls the managers.
        let namesake = store.network(named: spec.name)
        if namesake?.name == spec.name {
            throw EngineError(
                status: 409,
                message: "network with name \(spec.name) already exists"
            )
        }
        if let rejection = NetworkValidation.rejection(of: spec, plugins: networkPlugins) {
            throw rejection
        }
        if spec.ingress, let ingress = store.ingressNetwork {
            throw .rpc(.alreadyExists, "ingress network (\(ingress.id)) is already present")
        }
        if namesake != nil { throw .rpc(.unknown, "name conflicts with an existing object") }
        return CommandOutcome(createdID: insertNetwork(spec).description)
    }

    /// The network drivers that any engine advertises.
    private var networkPlugins: Set<String> {
        Set(
            store.nodes.flatMap(\.description.plugins).filter { $0.type == "Network" }.map(\.name)
        )
    }

    /// - Source: VAL-62.
    mutating func removeNetwork(_ id: NetworkID) throws(EngineError) -> CommandOutcome {
        guard let network = store.network(id) else { throw .notFound("network", "\(id)") }
        if network.spec.labels[predefinedNetworkLabel] == "true" {
            throw .rpc(
                .failedPrecondition,
                "network \(id) (\(network.name)) is a swarm predefined network and cannot be "
                    + "removed"
            )
        }
        if network.spec.ingress {
            try checkServices(doWithoutIngress: id)
        } else {
            try checkUsers(leave: id)
        }
        store.remove(id)
        return CommandOutcome()
    }

    @discardableResult
    mutating func insertNetwork(_ spec: NetworkSpec) -> NetworkID {
        let network = Network(id: NetworkID(using: &random), spec: spec)
        store.put(network)
        return network.id
    }

    private func checkServices(doWithoutIngress id: NetworkID) throws(EngineError) {
        if let user = store.services.first(where: { $0.spec.endpoint?.usesIngress == true }) {
            throw .rpc(
                .failedPrecondition,
                "ingress network cannot be removed because service \(user.id) depends on it"
            )
        }
    }

    /// Rejects the removal if a service uses the network.
    ///
    /// Tasks with older specs and attachment tasks can also use it.
    private func checkUsers(leave id: NetworkID) throws(EngineError) {
        func uses(_ task: TaskSpec) -> Bool { task.networks.contains { $0.target == id } }
        if let user = store.services.first(where: { uses($0.spec.task) }) {
            throw .rpc(.failedPrecondition, "network \(id) is in use by service \(user.id)")
        }
        let user = store.allTasks.first {
            $0.desiredState <= .running && $0.isLive && uses($0.spec.value)
        }
        if let user {
            throw .rpc(.failedPrecondition, "network \(id) is in use by task \(user.id)")
        }
    }
}

// MARK: - Attachments

extension World {
    /// Attaches a standalone container to a network.
    ///
    /// - Parameters:
    ///   - reference: The network's ID or name.
    ///   - node: The container's node.
    ///   - container: The container's ID in its engine.
    /// - Returns: The ID of the attachment, which is a task without a service on that node.
    /// - Throws: An error if the network does not exist or is not attachable.
    /// - Source: ALC-26.
    mutating func attachNetwork(
        _ reference: String,
        node: NodeID,
        container: String
    ) throws(EngineError) -> CommandOutcome {
        guard store.node(node) != nil else { throw .notFound("node", "\(node)") }
        let found =
            NetworkID(reference).flatMap { store.network($0) } ?? store.network(named: reference)
        guard let network = found else {
            throw .rpc(.notFound, "network \(reference) not found")
        }
        guard network.spec.attachable else {
            throw .rpc(.permissionDenied, "network \(reference) not manually attachable")
        }
        let spec = TaskSpec(
            networks: [NetworkAttachmentSpec(target: network.id)],
            runtime: .attachment(container: container)
        )
        let task = SwarmTask(
            attachment: TaskID(using: &random),
            spec: Shared(spec),
            node: node,
            now: now
        )
        store.create(task)
        return CommandOutcome(createdID: task.id.description)
    }

    /// Removes an attachment.
    ///
    /// Only the node that owns the attachment may remove it.
    ///
    /// - Source: ALC-26.
    mutating func detachNetwork(
        _ id: TaskID,
        node: NodeID
    ) throws(EngineError) -> CommandOutcome {
        guard let task = store.task(id) else {
            throw .rpc(.notFound, "attachment \(id) not found")
        }
        guard task.nodeID == node else {
            throw .rpc(.permissionDenied, "attachment \(id) doesn't belong to this node")
        }
        store.remove(id)
        return CommandOutcome()
    }
}
