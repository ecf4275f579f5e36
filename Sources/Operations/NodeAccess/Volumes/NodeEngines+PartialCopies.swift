package import Basics
import ClusterSession
import EngineClient
import Operations
package import SwarmModel
import SwarmStore

// Removes what an aborted or interrupted volume move left on a node.
extension NodeEngines {
    /// Removes a move's container and the volumes that it was writing.
    ///
    /// Docker refuses to remove a volume that a task has used, and the source has no such label.
    ///
    /// - Parameters:
    ///   - volumes: The names of the volumes.
    ///   - node: The target of the move.
    ///   - attempt: The only attempt whose copy may be removed, or `nil` for any.
    /// - Throws: The engine's error.
    package func removePartialCopies(
        of volumes: [String],
        on node: NodeID,
        by attempt: String? = nil
    ) async throws(EngineError) {
        let store = await session.snapshot().store
        guard store.node(node)?.status.state == .ready else {
            throw EngineError(status: 503, message: "the node is down")
        }
        let engine = try await engine(of: node)
        var unfinished: String?
        for container in try await engine.containers(using: volumes, includesStopped: true) {
            guard let owner = container.attempt, owner == (attempt ?? owner) else { continue }
            unfinished = owner
            await engine.removeContainer(container["Id"]?.text ?? "")
        }
        for name in volumes {
            guard let owner = try await engine.volume(name)?.attempt, owner == (attempt ?? owner)
            else { continue }
            // The copy from an earlier move has the label too.
            let record = VolumeRecord(of: name, in: store)
            let mayBeComplete = record?.stale.contains { $0.id == node } ?? true
            guard record?.home?.id != node,
                owner == unfinished || owner == attempt || !mayBeComplete
            else { continue }
            try await engine.removeVolume(name)
        }
    }

    /// Removes the containers through which a killed skep was reading volumes.
    package func removeReaders(of volumes: [String], on node: NodeID) async {
        guard let engine = try? await engine(of: node),
            let containers = try? await engine.containers(using: volumes, includesStopped: true)
        else { return }
        for container in containers where container.attempt != nil {
            await engine.removeContainer(container["Id"]?.text ?? "")
        }
    }
}

extension EngineConnection {
    /// The move whose copy into this engine has not finished, if there is one.
    func unfinishedAttempt(of service: ServiceID) async throws(EngineError) -> String? {
        let path = "/containers/\(VolumeCopy.containerName(service))/json"
        return try await jsonIfFound(EngineRequest(.get, path))?["Config"]?.attempt
    }
}
