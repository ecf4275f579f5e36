import Basics
package import ClusterSession
import EngineClient
import Localization
package import Operations
import Stacks
package import SwarmModel
import SwarmStore

/// Checks that the builds of earlier releases still exist, before a rollback stops working tasks.
package struct BuildCheck: Sendable {
    enum Verdict: Equatable, Sendable {
        case available
        case unknown(String)
        case gone(String)
    }

    /// What one node has under the image's name.
    enum LocalCopy: Sendable { case present, absent, rebuilt, unknown }

    /// A rollback is urgent, so the check ends after this time.
    private static let timeout = Duration.seconds(6)
    private static let concurrentLookups = 6

    private let session: any ClusterSession
    private let engines: NodeEngines

    package init(session: any ClusterSession, engines: NodeEngines) {
        self.session = session
        self.engines = engines
    }

    /// - Returns: A warning for each build that skep cannot confirm.
    /// - Throws: An error if a build is known to be gone, and the user has not accepted that.
    package func warnings(for specs: [ServiceSpec], accepting accepted: [RiskAcceptance] = [])
        async throws(EngineError) -> [String]
    {
        let store = await session.snapshot().store
        let deadline = ContinuousClock.now + Self.timeout
        let changed = specs.filter {
            store.service(named: $0.name)?.spec.task.container.image != $0.task.container.image
        }
        let verdicts = await changed.mapAtOnce(atMost: Self.concurrentLookups) { spec in
            await lastReport(until: deadline) { report in report(await verdict(on: spec, in: store))
            }
                ?? Verdict.unknown("the registry or a node did not respond in time")
        }
        var warnings: [String] = []
        for (spec, verdict) in zip(changed, verdicts) {
            let image = ImageMessages.short(spec.task.container.image)
            switch verdict {
            case .available: continue
            case .gone(let reason) where !accepted.accepts(.image, service: spec.name, node: ""):
                throw EngineError(
                    status: 409,
                    message:
                        "cannot roll back \(spec.name) to \(image): \(reason). Push the old build again, or run skep rollout undo with --accept image."
                )
            case .unknown(let reason), .gone(let reason):
                warnings.append("\(spec.name): the old build of \(image) may be gone: \(reason)")
            }
        }
        return warnings
    }

    private func verdict(on spec: ServiceSpec, in store: Store) async -> Verdict {
        let registry = await ImageResponse(
            spec.task.container.image,
            from: session,
            RequestOptions(sendsRegistryAuth: true)
        )
        let isPinned = spec.imageDigest != nil
        if case .resolved = registry, isPinned { return .available }
        if registry == .unregistered { return .available }
        let nodes = store.nodes.filter {
            $0.acceptsNewTasks && spec.task.placement.parsedConstraints.allMatch($0)
        }.map(\.id)
        let copies = await nodes.mapAtOnce(atMost: Self.concurrentLookups) {
            (try? await copy(of: spec, on: $0, in: store)) ?? LocalCopy.unknown
        }
        return Self.verdict(registry, copies, isPinned: isPinned)
    }

    /// - Source: A node that cannot pull an image uses any local image with that name (moby:
    ///   daemon/cluster/executor/container/controller.go, `Prepare`).
    static func verdict(_ registry: ImageResponse, _ copies: [LocalCopy], isPinned: Bool) -> Verdict
    {
        if copies.contains(.rebuilt) { return .gone("its tag now points to another build") }
        let reason: String
        switch registry {
        case .resolved, .unregistered: return .available
        case .missing: reason = "the registry no longer has it"
        case .unknown(let error): reason = "the registry lookup failed (\(error))"
        }
        let missing = copies.count { $0 != .present }
        if missing == 0 { return .available }
        // The service can have credentials that this user lacks. An image that was built on its
        // node has no digest.
        if copies.allSatisfy({ $0 == .absent }),
            registry == .missing || (!isPinned && registry.failedLookup?.isDenied != true)
        {
            return .gone("no node has the image, and \(reason)")
        }
        return .unknown(
            "\(reason), and skep found no copy on \(missing) of \(Amount.count(copies.count, "node"))"
        )
    }

    private func copy(of spec: ServiceSpec, on node: NodeID, in store: Store)
        async throws(EngineError) -> LocalCopy
    {
        let image = spec.task.container.image
        guard ImageReference(image) != nil else { return .unknown }
        let engine = try await engines.engine(of: node)
        guard let local = try await engine.jsonIfFound(EngineRequest(.get, "/images/\(image)/json"))
        else { return .absent }
        let tasks = store.tasks(on: node).filter {
            $0.serviceName == spec.name && $0.image == image && $0.status.container != nil
        }
        guard spec.imageDigest == nil,
            let id = tasks.max(by: { $0.meta.createdAt < $1.meta.createdAt })?.status.container?.id,
            let container = try await engine.jsonIfFound(
                EngineRequest(.get, "/containers/\(id)/json")
            )
        else { return .present }
        return container["Image"] == local["Id"] ? .present : .rebuilt
    }
}
