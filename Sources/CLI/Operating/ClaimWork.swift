import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Resumes or cancels one operation, with its own subcommand if it has one.
struct ClaimWork: Sendable {
    /// A skep command line.
    ///
    /// The operands come from the cluster, so they follow `--`.
    struct Subcommand: Sendable {
        let options: [String]
        let operands: [String]
    }

    enum Next: Sendable {
        case end(CommandEnd)
        case run(Subcommand)

        fileprivate init(_ options: [String], _ operands: [String] = []) {
            self = .run(Subcommand(options: options, operands: operands))
        }
    }

    /// How long a pinned service gets to be scheduled on its node again.
    private static let unpinTimeout = Duration.seconds(60)

    let claim: Claim
    let snapshot: ClusterSnapshot
    let nodes: NodeWork

    private var store: Store { snapshot.store }
    private var progress: ProgressLine { nodes.progress }
    private var service: Service? { claim.service.flatMap { store.service($0) } }
    private var serviceName: [String] { [service?.name ?? claim.subject] }
    private var node: Node? { claim.nodes.first.flatMap { store.node($0) } }

    private var deployment: UnfinishedDeployment? {
        UnfinishedDeployment.all(in: store, now: snapshot.now)
            .first { Claim(of: $0.record, now: snapshot.now) == claim }
    }

    func resume(gates: [String], command: [String]) async throws -> Next {
        guard command.isEmpty || claim.kind == .maintenance else {
            throw Failure("only a maintenance has a command")
        }
        let wait = ["wait"] + gates.map { "--gate=\($0)" }
        switch claim.kind {
        case .maintenance: return Next(["maintenance", "--resume"], command)
        case .drain:
            let accepted = (node?.marker?.run?.acceptances ?? []).map { "--accept=\($0)" }
            return Next(["drain", "--safe"] + accepted, claim.nodes.map(\.description))
        case .rebalance:
            let only = node?.marker?.run?.service.flatMap { store.service($0) }
            return Next(["rebalance"], [only?.name].compactMap(\.self))
        case .volumeMove:
            let target = service?.spec.marker?.destination ?? node?.id
            return Next(
                ["volume", "move", "--force", "--to=\(target?.description ?? "")"],
                localVolume
            )
        case .deployment: return try await resumeDeployment(gates: gates)
        case .canary:
            guard claim.state != .paused else {
                throw Failure("\(claim.name) waits for a promotion. \(claim.remedy)")
            }
            let conditions =
                service.flatMap { Canary(of: $0, in: store, now: snapshot.now) }?.conditions ?? []
            guard !conditions.contains(.probe) else {
                throw Failure(
                    "\(claim.name) has a probe, which is not stored in the swarm. Continue it with skep wait \(claim.subject) --probe URL --max-errors COUNT."
                )
            }
            try requireGates(gates, isNeeded: conditions.contains(.gates))
            return Next(wait, serviceName)
        case .pause: return Next(["rollout", "resume"], serviceName)
        case .rollout: return Next(wait, serviceName)
        case .pin: return .end(try await unpin([service].compactMap(\.self)))
        }
    }

    func cancel() async throws -> Next {
        switch claim.kind {
        case .maintenance: return .end(try await cancelMaintenance())
        case .drain, .rebalance:
            if let node { try await nodes.cancelMoves(from: node) }
            progress.note("\(claim.name) is canceled")
            return .end(.done)
        case .volumeMove: return Next(["volume", "move", "--abort"], localVolume)
        case .deployment:
            return Next(["rollout", "abort"], [deployment?.record.stack ?? claim.subject])
        case .canary: return Next(["rollout", "abort"], serviceName)
        // A rollback is already the way back, so canceling it can only complete it.
        case .rollout where service?.spec.marker?.kind == .rollback:
            return Next(["wait"], serviceName)
        case .pause, .rollout: return Next(["rollout", "undo", "--wait"], serviceName)
        case .pin: return .end(try await unpin([service].compactMap(\.self)))
        }
    }

    /// Any of a service's local volumes selects its move.
    private var localVolume: [String] {
        guard let service, let node else { return [] }
        return Array(DataUse.namedLocalVolumes(of: service.spec, on: node.id, in: store).prefix(1))
    }

    private func requireGates(_ gates: [String], isNeeded: Bool) throws {
        guard isNeeded, gates.isEmpty else { return }
        throw Failure(
            "\(claim.name) has gates, which are not stored in the swarm. Pass them again with --gate."
        )
    }

    private func resumeDeployment(gates: [String]) async throws -> Next {
        guard let deployment else { throw Failure("\(claim.name) has ended") }
        let record = deployment.record
        guard claim.state != .running else {
            throw Failure(
                "\(claim.description) is still running. \(claim.remedy) "
                    + "If that skep has crashed, try again after \(GoDuration.format(Lease.timeout))."
            )
        }
        if record.progress.isUndoing == true { return Next(["rollout", "abort"], [record.stack]) }
        guard let plan = deployment.plan else {
            throw Failure(
                "the specs of \(claim.name) are not stored in the swarm. Run its skep deploy command again."
            )
        }
        try requireGates(gates, isNeeded: plan.hasGates)
        for name in deployment.released {
            progress.note("Keeping service \(name), which was changed after this deployment")
        }
        var wait = RolloutWait(session: nodes.session, progress: progress)
        wait.gates = gates
        let (result, _) = try await StackWork(session: nodes.session, progress: progress)
            .deploy(plan, of: record.stack, isForced: false, wait)
        for line in result.reasons + result.notes { progress.warn(line) }
        if result.outcome == .done { progress.note("stack \(record.stack) is deployed") }
        return .end(result.outcome.end)
    }

    /// Discards the record, and returns the current node to service if it is ready.
    private func cancelMaintenance() async throws -> CommandEnd {
        guard let record = MaintenanceRecord(in: store) else { return .done }
        _ = try await nodes.session.perform(record.removal)
        // The lock is held if the maintenance is running on this machine, and that skep now stops.
        try? MaintenanceWork.file(of: store).remove()
        progress.note("canceled the maintenance: \(record.plan.remainder)")
        try await nodes.wait { MaintenanceRecord(in: $0.store) == nil }
        guard let stop = record.plan.current, stop.step != .waiting, let node else { return .done }
        let isCommandRunning =
            claim.state == .running && [.running, .returning].contains(stop.step)
        guard !isCommandRunning, node.status.state == .ready else {
            progress.warn(
                "\(node.displayName) stays drained, because it may be restarting. When it is back, run skep activate \(node.id), and then skep cleanup."
            )
            return .done
        }
        let pinned = store.services.filter { PinnedService.isPinned($0, to: node.id) }
        try await nodes.cancelMoves(from: node)
        let end = try await unpin(pinned)
        try await nodes.update(node.id, accepting: []) {
            $0.availability = stop.availability ?? .active
        }
        return end
    }

    /// Lets pinned services start on their nodes, and then removes the pins.
    private func unpin(_ services: [Service]) async throws -> CommandEnd {
        for marker in services.compactMap(\.spec.marker) where marker.kind == .maintenance {
            guard let node = marker.node else { continue }
            try await nodes.update(node, accepting: []) { $0.availability = .active }
        }
        func waiting(in store: Store) -> [Service] {
            services.compactMap { store.service($0.id) }
                .filter { $0.spec.marker?.kind.isPin == true && !store.hasLeftoverMarker($0) }
        }
        let deadline = ContinuousClock.now + Self.unpinTimeout
        try await nodes.wait { waiting(in: $0.store).isEmpty || .now > deadline }
        try await OperationLoop(session: nodes.session, progress: progress)
            .run(MarkerCleanup(unpinning: services))
        let left = waiting(in: await nodes.session.snapshot().store)
        for service in left {
            progress.warn(
                "skep: \(service.name) stays pinned, because it does not run on the node with its data. Run skep why \(service.name)."
            )
        }
        return left.isEmpty ? .done : .failed
    }
}
