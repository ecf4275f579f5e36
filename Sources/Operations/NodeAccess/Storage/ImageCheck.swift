import Basics
package import ClusterSession
import EngineClient
import Localization
import NodeCalls
package import Operations
import Scheduling
import Stacks
package import SwarmModel
import SwarmStore

/// Gets an image onto the nodes if they cannot pull it themselves, before a working task stops for it.
///
/// The user's login goes only to the pulls, so the swarm keeps none.
///
/// - Source: A node that cannot pull an image uses any local image with that name (moby:
///   daemon/cluster/executor/container/controller.go, `Prepare`).
package struct ImageCheck: Sendable {
    private static let concurrentPulls = 4

    private let session: any ClusterSession
    private let engines: NodeEngines
    private let isDryRun: Bool

    /// A dry run pulls nothing, and predicts the result from the registry and the nodes.
    package init(session: any ClusterSession, engines: NodeEngines, isDryRun: Bool = false) {
        self.session = session
        self.engines = engines
        self.isDryRun = isDryRun
    }

    /// Checks specs whose images the registry has not confirmed.
    ///
    /// - Returns: A warning for each image that some nodes lack.
    /// - Throws: An error if a working task would stop for one that cannot start, unless that is accepted.
    package func warnings(
        for specs: [ServiceSpec],
        accepting accepted: [RiskAcceptance] = [],
        onPull: (String) -> Void = { _ in }
    )
        async throws(EngineError) -> [String]
    {
        let store = await session.snapshot().store
        var warnings: [String] = []
        for spec in specs where spec.mode.replicas != 0 {
            let name = spec.withoutMarker.task.container.image
            guard let service = store.service(named: spec.name), let image = ImageReference(name),
                !accepted.accepts(.image, service: spec.name, node: service.stack ?? "")
            else { continue }
            let nodes = TaskFit(Service(planned: spec), in: store).eligibleNodes.map(\.id)
            // A task that stays on its node with its image has shown that it can start there.
            let replaced = service.workingTasks(in: store).filter { task in
                task.image != name
                    || task.nodeID.flatMap { store.node($0) }.map(
                        spec.task.placement.parsedConstraints.allMatch
                    ) == false
            }
            if replaced.isEmpty { continue }
            let short = ImageMessages.short(name)
            if !isDryRun { onPull("\(spec.name): pulling \(short) first") }
            let failures = await nodes.mapAtOnce(atMost: Self.concurrentPulls) { node in
                await failure(toGet: image, on: node).map { (node: node, reason: $0) }
            }.compactMap(\.self)
            let names = failures.compactMap { store.node($0.node)?.displayName }
            guard
                let reason = failures.first.map({
                    String($0.reason.trimmingPrefix(names[0] + ": "))
                })
            else { continue }
            let problem =
                "\(spec.name): \(Amount.list(names, limit: 3)) cannot get \(short): \(reason)"
            // Swarm prefers the node that the old task has just left.
            guard
                failures.count == nodes.count
                    || replaced.contains(where: { task in
                        failures.contains { $0.node == task.nodeID }
                    })
            else {
                warnings.append(problem)
                continue
            }
            let fix =
                FailedLookup(message: reason).isDenied
                ? "Check the name, or run docker login." : "Check the tag, or push the image."
            throw EngineError(
                status: 409,
                message: "\(problem). \(fix) To continue anyway, add --accept image:\(spec.name)."
            )
        }
        return warnings
    }

    /// Returns why the node has no copy of the image and cannot get one, or `nil` without that evidence.
    private func failure(toGet image: ImageReference, on node: NodeID) async -> String? {
        var hasCopy = false
        do throws(EngineError) {
            guard let engine = try? await engines.reachableEngine(of: node) else {
                if !isDryRun {
                    try await TaskPull(session: session).start(image.familiar, on: node)
                } else if image.domain != ImageReference.hub {
                    // An image that was built on the nodes has a name of Docker Hub.
                    _ = try await session.resolveImage(image.familiar)
                }
                return nil
            }
            hasCopy =
                try await engine.jsonIfFound(EngineRequest(.get, "/images/\(image.familiar)/json"))
                != nil
            // A tag may have moved since the node pulled it.
            if hasCopy, image.digest != nil { return nil }
            if isDryRun {
                _ = try await session.resolveImage(image.familiar)
            } else {
                let credentials = try await (session as? EngineSession)?.credentials(for: image)
                try await engine.pull(image, as: credentials) { _ in }
            }
            return nil
        } catch {
            return hasCopy ? nil : error.message
        }
    }
}
