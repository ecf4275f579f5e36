package import Basics
import ClusterSession
package import EngineClient
import NodeCalls
package import Operations
import Stacks
import SwarmModel
import SwarmStore

// Asks the managers for their state, and forces a new cluster. Neither needs a leader.
extension NodeEngines {
    /// A manager without a leader can take 20 s to respond.
    private static let responseTime = Duration.seconds(25)

    package func surveyManagers() async -> RecoveryPlan {
        await plan(survey().map(\.manager))
    }

    private func plan(_ managers: [RecoveryPlan.Member]) async -> RecoveryPlan {
        RecoveryPlan(
            managers,
            hasAutolock: await session.snapshot().store.cluster.spec.locksManagers
        )
    }

    /// Makes one manager the only member of the Raft cluster, and returns its engine.
    ///
    /// The engine takes all its addresses from this request, and has no endpoint that returns the old
    /// listen or data path address (moby: daemon/cluster/swarm.go, `Init` and `Info`).
    ///
    /// - Parameters:
    ///   - id: The manager.
    ///   - listenAddress: An address or interface, or an empty string for all interfaces.
    ///   - dataPathAddress: An address or interface, or an empty string for the advertised address.
    /// - Returns: The manager's engine.
    /// - Throws: An error if forcing is no longer safe, or if the engine fails.
    package func forceNewCluster(on id: NodeID, listenAddress: String, dataPathAddress: String)
        async throws -> EngineTarget
    {
        try await session.writeGate.check()
        // A manager may have returned while the user read the options.
        let surveyed = await survey()
        guard let (manager, found) = surveyed.first(where: { $0.manager.id == id }),
            let target = found,
            await plan(surveyed.map(\.manager)).rejection(ofForcing: manager) == nil
        else {
            throw EngineError(
                status: 409,
                message: "the state of the managers has changed. Run skep recover again."
            )
        }
        var engine = try await EngineConnection.open(target)
        engine.setTimeout(.seconds(120))
        let port = manager.address.split(separator: ":").last ?? "2377"
        let everywhere = manager.address.hasPrefix("[") ? "[::]" : "0.0.0.0"
        var listen = listenAddress.isEmpty ? everywhere : listenAddress
        if listen.count(where: { $0 == ":" }) > 1, !listen.hasPrefix("[") { listen = "[\(listen)]" }
        if !listen.contains(#/:\d+$/#) { listen += ":\(port)" }
        let body: JSONValue = [
            "ForceNewCluster": true, "AdvertiseAddr": .string(manager.address),
            "ListenAddr": .string(listen), "DataPathAddr": .string(dataPathAddress),
        ]
        do throws(EngineError) {
            _ = try await engine.send(EngineRequest(.post, "/swarm/init", body: body))
        } catch {
            await engine.close()
            guard error.message.contains("needs to be unlocked") else { throw error }
            throw EngineError(
                status: error.status,
                message:
                    "Docker cannot force a new cluster on a swarm with autolock. \(manager.name) still has its data: "
                    + "restart Docker on it, run docker swarm unlock, and start the other managers."
            )
        }
        await engine.close()
        return target
    }

    private func survey() async -> [(manager: RecoveryPlan.Member, target: EngineTarget?)] {
        let store = await session.snapshot().store
        var managers = store.nodes.compactMap { node in
            node.manager.map {
                (
                    node,
                    RecoveryPlan.Member(
                        id: node.id,
                        name: node.displayName,
                        address: $0.address
                    )
                )
            }
        }
        if let listed = await (session as? EngineSession)?.listManagers(), !listed.isEmpty {
            managers = listed.compactMap { member in
                guard let id = NodeID(member.id) else { return nil }
                var node = Node(id: id, spec: NodeSpec(), status: NodeStatus(address: member.host))
                node.description.hostname = member.hostname ?? ""
                var manager = RecoveryPlan.Member(
                    id: id,
                    name: member.name,
                    address: member.address
                )
                if member.isListening || member.status == .reachable { manager.state = .running }
                return (store.node(id) ?? node, manager)
            }
        }
        let own = await attached?.connection.target
        let ownInfo: JSONValue? = if let own { try? await Self.info(of: own).get() } else { nil }
        return await managers.mapAtOnce(atMost: 9) { node, known in
            var manager = known
            if let own, let info = ownInfo,
                info["Swarm"]?["NodeID"]?.text == "\(node.id)"
                    || ((info["Swarm"]?["NodeID"]?.text ?? "") == ""
                        && info["Name"]?.text == node.description.hostname),
                manager.read(info)
            {
                return (manager, own)
            }
            if await self.isManagerOnly {
                manager.detail = EngineError.managerOnly.message
                return (manager, nil)
            }
            let targets = (try? await self.transports(to: node)) ?? []
            var attempts: [FailedConnection] = []
            for (target, result) in zip(
                targets,
                await targets.mapAtOnce(atMost: 3) { await Self.info(of: $0) }
            ) {
                switch result {
                case .success(let info):
                    if manager.read(info) { return (manager, target) }
                    attempts.append(
                        FailedConnection(
                            address: "\(target.address)",
                            reason: "this address belongs to a different node"
                        )
                    )
                case .failure(let failure): attempts.append(failure)
                }
            }
            manager.detail = "\(await self.reported(UnreachedNode(attempts)))"
            return (manager, nil)
        }
    }

    static func info(of target: EngineTarget) async -> Result<JSONValue, FailedConnection> {
        var engine: EngineConnection
        do throws(AttachError) {
            engine = try await EngineConnection.open(target, isQuick: true)
        } catch {
            return .failure(FailedConnection(error, on: target))
        }
        engine.setTimeout(responseTime)
        let result: Result<JSONValue, FailedConnection>
        do throws(EngineError) {
            result = .success(try await engine.json(EngineRequest(.get, "/info")))
        } catch {
            result = .failure(FailedConnection(address: "\(target.address)", reason: error.message))
        }
        await engine.close()
        return result
    }
}
