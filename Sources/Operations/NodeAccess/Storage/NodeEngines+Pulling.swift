import Basics
import ClusterSession
import EngineClient
import NodeCalls
import Stacks
import SwarmModel
import SwarmStore

// Pulls images on nodes before they are needed.
extension NodeEngines {
    /// Pulls an image on several nodes with limited parallelism.
    nonisolated func pull(
        _ imagePull: ImagePullRequest,
        report: @escaping @Sendable (NodeID, PullStep) -> Void
    ) async {
        guard let image = ImageReference(imagePull.image) else {
            for node in imagePull.nodes { report(node, .failed("invalid reference format")) }
            return
        }
        let credentials: RegistryCredentials?
        do throws(EngineError) {
            credentials = try await (session as? EngineSession)?.credentials(for: image)
        } catch {
            for node in imagePull.nodes { report(node, .failed(error.message)) }
            return
        }
        let refused = await rejections(of: imagePull)
        for node in imagePull.nodes {
            if let why = refused[node] { report(node, .passedOver(why)) }
        }
        let nodes = imagePull.nodes.filter { refused[$0] == nil }
        await nodes.forEachAtOnce(atMost: imagePull.parallelism) { node in
            await self.pull(image, on: node, as: credentials) { report(node, $0) }
        }
    }

    /// Returns the nodes that the scheduler rules out for the service, with the reasons.
    ///
    /// Nodes that are merely full are not ruled out, because they may have room during the update.
    private nonisolated func rejections(of imagePull: ImagePullRequest) async -> [NodeID: String] {
        guard let service = imagePull.service,
            let response = try? await session.placement(of: .next(service))
        else { return [:] }
        var rejections: [NodeID: String] = [:]
        for row in response.rows {
            switch row.rejection {
            case .ready, .plugins, .constraints, .platform: rejections[row.node] = row.reason
            case nil, .resources, .hostPorts, .maxReplicas: break
            }
        }
        return rejections
    }

    private nonisolated func pull(
        _ image: ImageReference,
        on node: NodeID,
        as credentials: RegistryCredentials?,
        report: @Sendable (PullStep) -> Void
    ) async {
        guard !Task.isCancelled else { return }
        report(.pulling(done: 0, total: 0))
        let engine: EngineConnection
        do throws(EngineError) {
            engine = try await reachableEngine(of: node)
        } catch {
            await pullByTask(image, on: node, since: error, report: report)
            return
        }
        do throws(EngineError) {
            var layers = PulledLayers()
            var reported = -1
            try await engine.pull(image, as: credentials) { event in
                layers.note(event)
                let (done, total) = layers.sum
                // Throttle the reports, because engines report each layer ten times a second.
                guard total > 0, Int(done * 50 / total) != reported else { return }
                reported = Int(done * 50 / total)
                report(.pulling(done: done, total: total))
            }
            report(.there(isNew: layers.isNew))
        } catch {
            report(.failed(error.message))
        }
    }

    private nonisolated func pullByTask(
        _ image: ImageReference,
        on node: NodeID,
        since reason: EngineError,
        report: @Sendable (PullStep) -> Void
    ) async {
        report(.byTask(reason.message))
        do throws(EngineError) {
            try await TaskPull(session: session).pull(image.familiar, on: node)
            report(.there(isNew: true))
        } catch {
            report(.failed(error.message))
        }
    }
}
