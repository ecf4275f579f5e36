import Basics
import ClusterSession
import EngineClient
package import NodeCalls
package import SwarmModel

extension NodeEngines {
    /// Asks a node's engine about its swarm, also if it has left the swarm or is locked.
    package func contact(with node: Node) async -> NodeContact {
        let failure: UnreachedNode
        do throws(UnreachedNode) {
            let engine = try await link(to: node.id, isFresh: true).connection
            if let info = try? await engine.json(EngineRequest(.get, "/info")) {
                return NodeContact(info)
            }
            failure = UnreachedNode([
                FailedConnection(address: "\(engine.target.address)", reason: "no answer")
            ])
        } catch {
            failure = error
        }
        for attempt in failure.attempts {
            switch attempt.sshProblem {
            case .noDaemon: return .noEngine(attempt)
            case .hostKey, .loginDenied, .socketDenied, .noDocker: return .noLogin(attempt)
            case .noRoute, .other, nil: break
            }
        }
        // A link is refused if the engine no longer has the node's ID, so its host name identifies it.
        let tried = failure.attempts.filter { !$0.isSilent }.map(
            \.address
        )
        for target in (try? await transports(to: node)) ?? []
        where tried.contains("\(target.address)") {
            guard let info = try? await Self.info(of: target).get(),
                info["Name"]?.text == node.description.hostname
            else { continue }
            return NodeContact(info)
        }
        return .silent(failure)
    }
}

extension NodeContact {
    fileprivate init(_ info: JSONValue) {
        let swarm = info["Swarm"]
        self = .engine(
            state: swarm?["LocalNodeState"]?.text ?? "",
            node: swarm?["NodeID"]?.text ?? "",
            error: swarm?["Error"]?.text ?? "",
            managers: (swarm?["RemoteManagers"]?.elements ?? []).compactMap { $0["Addr"]?.text }
        )
    }
}
