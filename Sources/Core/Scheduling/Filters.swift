import SwarmModel

/// Caches which nodes meet a task's constraints, platforms and plugins (``FixedNeeds``).
struct FixedFit: Sendable {
    private static let met: UInt8 = .max - 1
    private static let unknown: UInt8 = .max

    private let needs: FixedNeeds
    /// For each node index, a `Refusal` raw value, `met` or `unknown`.
    ///
    /// Empty if all nodes qualify.
    private var responses: [UInt8]

    init(_ needs: FixedNeeds, nodes: NodeSet) {
        self.needs = needs
        responses = needs.isEmpty ? [] : Array(repeating: Self.unknown, count: nodes.infos.count)
    }

    mutating func rejection(by position: Int32, in nodes: NodeSet) -> FilterRejection? {
        if responses.isEmpty { return nil }
        let response = responses[Int(position)]
        guard response == Self.unknown else { return FilterRejection(rawValue: response) }
        let found = nodes.node(at: position).flatMap { needs.rejection(by: $0) }
        responses[Int(position)] = found?.rawValue ?? Self.met
        return found
    }
}

/// The ``FixedFit`` caches of recently scheduled tasks, which are discarded whenever a node
/// changes.
struct FixedFits: Sendable {
    private static let countMaximum = 64

    private var fits: [FixedNeeds: FixedFit] = [:]
    private var version = 0

    /// Removes and returns the cached filter results for `needs`, so that the caller can add to
    /// them.
    ///
    /// Put the results back with ``keep(_:for:)``.
    mutating func take(_ needs: FixedNeeds, nodes: NodeSet) -> FixedFit {
        if version != nodes.version {
            fits.removeAll()
            version = nodes.version
        }
        if needs.isEmpty { return FixedFit(needs, nodes: nodes) }
        return fits.removeValue(forKey: needs) ?? FixedFit(needs, nodes: nodes)
    }

    mutating func keep(_ fit: FixedFit, for needs: FixedNeeds) {
        if needs.isEmpty { return }
        if fits.count >= Self.countMaximum { fits.removeAll() }
        fits[needs] = fit
    }
}

extension NodeSet {
    /// Applies all filters in order (SCH-30).
    ///
    /// `fixed` is the result for the ``FixedNeeds``, and `replicas` counts the service's tasks on
    /// the node.
    @inline(__always)
    func rejection(
        _ needs: TaskNeeds,
        by position: Int32,
        fixed: @autoclosure () -> FilterRejection?,
        replicas: @autoclosure () -> Int32
    ) -> FilterRejection? {
        if !self[position].acceptsNewTasks { return .notReady }
        if !hasResources(needs, on: position) { return .insufficientResources }
        return fixed() ?? crowdRejection(needs, on: position, replicas: replicas())
    }

    /// Whether the node has enough unreserved CPU, memory and generic resources for a task.
    func hasResources(_ needs: TaskNeeds, on position: Int32) -> Bool {
        guard needs.reservesResources else { return true }
        let info = self[position]
        return needs.nanoCPUs <= info.availableCPU && needs.memoryBytes <= info.availableMemory
            && needs.generic.allSatisfy {
                GenericResourcePool.amount(of: $0) <= availableGeneric($0.kind, on: position)
            }
    }

    /// Returns why a node's existing tasks rule it out: a host port is in use, or it has the
    /// maximum number of replicas.
    func crowdRejection(_ needs: TaskNeeds, on position: Int32, replicas: @autoclosure () -> Int32)
        -> FilterRejection?
    {
        if needs.hostPorts.contains(where: { isInUse($0, on: position) }) { return .hostPortInUse }
        if needs.maxReplicas > 0, replicas() >= needs.maxReplicas { return .replicaLimit }
        return nil
    }
}
