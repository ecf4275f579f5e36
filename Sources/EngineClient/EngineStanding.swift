import Basics
import ClusterSession
import SwarmModel

/// What an engine says of its own place in a swarm.
struct EngineStanding: Sendable {
    static let lockedWords = "the engine is locked: :unlock KEY opens it"

    let node: NodeID?
    let isLocked: Bool
    /// Whether it says that nothing of it is real, as a skep that serves its cluster does.
    let isSimulated: Bool
    let hasRealReplicas: Bool
    /// `nil` where it does not say what time it is.
    let clock: EngineClock.Reading?

    /// Asks the engine.
    ///
    /// - Throws: ``AttachFailure`` when it is no manager of a swarm, or does not answer.
    init(of connection: EngineConnection) async throws(AttachFailure) {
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
        else { throw .noEngine(address, "its info names no swarm") }
        node = swarm["NodeID"]?.text.flatMap { NodeID($0) }
        isLocked = state == "locked"
        isSimulated = Self.isSimulated(info)
        hasRealReplicas = info["DefaultRuntime"]?.text == ClusterSnapshot.localRuntime
        clock = info["SystemTime"]?.text.flatMap { WallTime(rfc3339: $0) }
            .map { EngineClock.Reading(time: $0, asked: asked, answered: .now) }
        switch state {
        case "locked": break
        case "active", "pending", "error":
            if swarm["ControlAvailable"]?.flag != true { throw .notManager(address) }
        default: throw .inactive(address)
        }
    }

    /// Whether an engine's own account of itself says so.
    static func isSimulated(_ info: JSONValue) -> Bool {
        let version = info["ServerVersion"]?.text ?? ""
        return version.hasPrefix("skep-") && version.hasSuffix("-simulated")
    }
}
