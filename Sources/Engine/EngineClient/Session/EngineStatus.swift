import Basics
import ClusterSession
import SwarmModel

/// An engine's swarm status, as reported by `/info`.
struct EngineStatus: Sendable {
    static let lockedText = "the engine is locked: run :unlock KEY or docker swarm unlock"

    let node: NodeID?
    let hostname: String
    /// The managers that the node last heard of, which it remembers without a leader.
    let managers: [QuorumReport.Member]
    /// The error that prevents a manager from reading the swarm's state.
    let error: EngineError?
    let isLocked: Bool
    /// Whether the engine reports that it is simulated, as skep does when it serves a cluster.
    let isSimulated: Bool
    let hasRealReplicas: Bool
    let storageFailure: String?
    /// The engine's clock reading, or `nil` if the engine does not report its time.
    let clock: EngineClock.Reading?

    /// Loads the status from the engine.
    ///
    /// - Throws: ``AttachError`` if the engine is not a swarm manager or is unreachable.
    init(of connection: EngineConnection) async throws(AttachError) {
        let address = "\(connection.target.address)"
        let asked = ContinuousClock.now
        let bytes: [UInt8]
        do throws(EngineError) {
            bytes = try await connection.send(EngineRequest(.get, "/info"))
        } catch {
            throw .unreachable(address, error.message)
        }
        guard let info = try? JSONValue(bytes: bytes), let swarm = info["Swarm"],
            let state = swarm["LocalNodeState"]?.text
        else { throw .noEngine(address, "its /info response has no swarm state") }
        node = swarm["NodeID"]?.text.flatMap { NodeID($0) }
        hostname = info["Name"]?.text ?? address
        managers = (swarm["RemoteManagers"]?.elements ?? []).compactMap { peer in
            guard let id = peer["NodeID"]?.text, let address = peer["Addr"]?.text else {
                return nil
            }
            return QuorumReport.Member(id: id, address: address)
        }
        error = swarm["Error"]?.text.flatMap {
            $0.isEmpty ? nil : EngineError(status: 500, message: $0)
        }
        isLocked = state == "locked"
        isSimulated = Self.isSimulated(info)
        hasRealReplicas = info["DefaultRuntime"]?.text == ClusterSnapshot.localRuntime
        storageFailure =
            info["DriverStatus"]?.elements
            .first { $0.elements.first?.text == ClusterSnapshot.storageFailureRow }?
            .elements.last?.text
        clock = info["SystemTime"]?.text.flatMap { WallTime(rfc3339: $0) }
            .map { EngineClock.Reading(time: $0, asked: asked, responded: .now) }
        // Only a running manager has `ControlAvailable`, so its absence does not identify a worker
        // (moby: daemon/cluster/swarm.go, `Info`).
        let hasControl = swarm["ControlAvailable"]?.flag == true
        switch state {
        case "locked": break
        case "error": if !hasControl { throw .swarmFailed(address, swarm["Error"]?.text ?? "") }
        case "pending": if !hasControl { throw .swarmPending(address) }
        case "active": if !hasControl { throw .notManager(address) }
        default: throw .inactive(address)
        }
    }

    /// Whether an `/info` response identifies a simulated engine.
    static func isSimulated(_ info: JSONValue) -> Bool {
        let version = info["ServerVersion"]?.text ?? ""
        return version.hasPrefix("skep-") && version.hasSuffix("-simulated")
    }
}
