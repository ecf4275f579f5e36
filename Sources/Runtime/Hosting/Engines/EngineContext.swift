import Agents
import Basics
import ClusterSession
import Machines
import SwarmModel
import SwarmStore
import SwarmWorld

/// An engine's access to the cluster's clock, the image catalog and the swarm.
///
/// The reference is weak, so it does not keep an unused cluster alive.
struct EngineContext: Sendable {
    private final class Reference: Sendable {
        weak let host: ClusterHost?
        init(_ host: ClusterHost) { self.host = host }
    }

    private let reference: Reference

    init(_ host: ClusterHost) { reference = Reference(host) }

    var host: ClusterHost? { reference.host }

    var now: WallTime {
        get async {
            guard let host else { return WallTime(nanoseconds: 0) }
            return host.identity.epoch + (await host.now - .zero)
        }
    }

    /// Sleeps for a duration of cluster time, or until the task is canceled.
    func sleep(_ duration: Duration) async {
        guard let host else { return }
        // Users can request longer durations, which would overflow.
        await host.sleep(until: await host.now + min(duration, .seconds(3_000_000_000)))
    }

    /// Returns a machine's current node, or `nil` if it is not in a swarm.
    func node(of machine: String) async -> NodeID? {
        guard let host else { return nil }
        for node in await host.snapshot().store.nodes where node.description.hostname == machine {
            if await host.status(of: node.id) == .on { return node.id }
        }
        return nil
    }

    /// Returns whether a machine belongs to the swarm and is powered off.
    func isOff(_ machine: String) async -> Bool {
        guard let host else { return false }
        for node in await host.snapshot().store.nodes where node.description.hostname == machine {
            if await host.status(of: node.id) == .off { return true }
        }
        return false
    }

    /// Attaches a container to a swarm network.
    ///
    /// - Throws: the engine's error if the network does not exist or is not attachable.
    func slot(
        on network: String,
        _ container: ContainerID,
        of machine: String
    ) async throws(EngineError) -> SwarmSlot {
        guard let host, let node = await node(of: machine) else {
            throw .notFound("network", network)
        }
        let outcome: CommandOutcome
        do throws(EngineError) {
            outcome = try await host.perform(
                .attachNetwork(network, node: node, container: container.description)
            )
        } catch  where error.status == 404 {
            throw .notFound("network", network)
        } catch {
            throw EngineError(
                status: error.status,
                message: "Could not attach to network \(network): \(error.message)"
            )
        }
        guard let task = outcome.createdID.flatMap({ TaskID($0) }) else {
            throw .notFound("network", network)
        }
        for await snapshot in await host.snapshots() {
            guard let found = snapshot.store.task(task) else { break }
            // Wait until the node has received the network attachment, because DNS names do not
            // resolve before that.
            guard found.state == .running, let given = found.networks.first,
                let address = given.addresses.first,
                let whole = snapshot.store.network(given.network)
            else { continue }
            return SwarmSlot(
                network: whole.name,
                networkID: whole.id.description,
                attachment: task,
                address: address
            )
        }
        throw EngineError(
            status: 500,
            message: "Could not attach to network \(network): the attachment no longer exists"
        )
    }

    func giveUp(_ attachments: [TaskID], of machine: String) async {
        guard !attachments.isEmpty, let host, let node = await node(of: machine) else { return }
        for attachment in attachments {
            _ = try? await host.perform(.detachNetwork(attachment, node: node))
        }
    }

    /// The ports that the swarm publishes on a machine.
    func publishedPorts(of machine: String) async -> Set<Int> {
        guard let host, let node = await node(of: machine) else { return [] }
        let store = await host.snapshot().store
        var ports: Set<Int> = []
        for service in store.services {
            for port in service.endpoint?.ports ?? [] where port.publishMode == .ingress {
                ports.insert(Int(port.publishedPort))
            }
        }
        for task in store.tasks(on: node) where task.isLive {
            ports.formUnion(task.status.hostPorts.map { Int($0.publishedPort) })
        }
        return ports
    }
}
