package import Basics
import SwarmModel
package import SwarmStore

/// Allocates network subnets, service ports, virtual IPs and task addresses.
///
/// New tasks move to `pending` once they are fully allocated.
///
/// The allocator caches its allocations and updates the cache from store changes. Failed
/// allocations are retried when a resource is released, and every five minutes.
///
/// After decoding, call ``restore(from:)`` before any other method.
///
/// - Source: ALC-1 to ALC-47.
package struct Allocator: Sendable {
    static let retryInterval = Duration.seconds(300)

    var networks: [NetworkID: NetworkAddresses] = [:]
    /// The ingress network, once its subnet is allocated.
    var ingress: NetworkID?
    var subnets = SubnetPool()
    var vxlanIDs = NumberPool(4_096..<16_777_215)
    var ports = PortSpaces()
    var attachments = NodeAttachments()
    var nodes: Set<NodeID> = []
    var waitingNetworks = RetryQueue<NetworkID>()
    var waitingServices = RetryQueue<ServiceID>()
    var waitingTasks = TaskQueue()
    /// Whether a resource was released that a failed allocation may need.
    var wasFreed = false
    var lastRetry = Moment.zero
    var retryIsDue = false
    /// State that cannot be derived from the store, held between decoding and ``restore(from:)``.
    var saved: Positions?

    package init() {}

    /// The time of the next periodic retry, or `nil` if no allocation has failed.
    package var nextDeadline: Moment? {
        hasFailed && !retryIsDue ? lastRetry + Self.retryInterval : nil
    }

    package mutating func timePassed(now: Moment) {
        if let deadline = nextDeadline, deadline <= now { retryIsDue = true }
    }

    /// Runs the pending allocations.
    ///
    /// Costs nothing if there are none.
    package mutating func run(_ store: inout Store, now: Moment) {
        let retries = hasFailed && (wasFreed || retryIsDue)
        wasFreed = false
        retryIsDue = false
        if retries { lastRetry = now } else if !hasFailed { lastRetry = max(lastRetry, now) }
        if retries {
            waitingTasks.retryAll()
            attachMissing()
        }
        if retries || waitingNetworks.hasFresh { allocateNetworks(in: &store, retries) }
        if retries || waitingServices.hasFresh { allocateServices(in: &store, retries) }
        if waitingTasks.hasFresh { allocateTasks(in: &store, now: now) }
    }

    private var hasFailed: Bool {
        waitingNetworks.hasFailed || waitingServices.hasFailed || waitingTasks.hasFailed
            || attachments.hasMissing
    }

    /// The address of a node's load balancer on a network, or `nil` if it has no address there.
    package func loadBalancer(of node: NodeID, on network: NetworkID) -> String? {
        attachments.addresses[node, network]
    }

    /// A snapshot of all load balancer addresses (ALC-24).
    package var loadBalancers: LoadBalancers { attachments.addresses }
}

// MARK: - Store changes

extension Allocator {
    /// Updates the cache and the queues of pending allocations for a store change.
    package mutating func observe(_ change: StoreChange, now: Moment) {
        precondition(saved == nil, "call restore(from:) before using a decoded Allocator")
        switch change {
        case .network(let before, let after): observe(before, after)
        case .service(let before, let after): observe(before, after)
        case .task(let before, let after): observe(before, after)
        case .node(let before, let after): observe(before, after)
        case .secret, .config, .volume, .cluster: break
        }
    }

    private mutating func observe(_ before: Network?, _ after: Network?) {
        if let after {
            if before == nil, !adopt(after) { waitingNetworks.add(after.id) }
        } else if let before {
            forget(before)
        }
    }

    private mutating func observe(_ before: Service?, _ after: Service?) {
        if let after {
            if before == nil, let endpoint = after.endpoint { adopt(endpoint) }
            if needsAllocation(after) || needsHostPorts(after) { waitingServices.add(after.id) }
        } else if let before {
            waitingServices.remove(before.id)
            if let endpoint = before.endpoint { release(endpoint) }
        }
    }

    private mutating func observe(_ before: SwarmTask?, _ after: SwarmTask?) {
        if let after, after.state == .new, before?.state != .new { waitingTasks.add(after) }
        guard before?.networks.isEmpty == false || after?.networks.isEmpty == false else { return }
        if before == nil, let after { adopt(after) }
        follow(before, after)
        if let before, before.isLive, after?.isLive != true {
            release(before.networks)
            wasFreed = true
        }
    }

    private mutating func observe(_ before: Node?, _ after: Node?) {
        if before == nil, let after {
            join(after.id)
        } else if after == nil, let before {
            leave(before.id)
        }
    }
}
