import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel
import SwarmStore
import Upkeep

/// Walks a maintenance plan to its end, writing down each step before it is taken.
struct MaintenanceWork {
    let nodes: NodeWork
    let record: StateRecord<MaintenancePlan>
    /// How long a node may take to come back, services to be whole, and a drain to go on.
    let patience: Duration
    let steadiness: Duration
    private(set) var plan: MaintenancePlan

    /// How often in a row, half a second apart, all services must be seen to be whole.
    private static let quietLooks = 6
    /// What ssh ends with when it cannot connect, and when the connection breaks: as it does at a reboot.
    private static let brokenConnection: Int32 = 255

    init(
        _ plan: MaintenancePlan,
        nodes: NodeWork,
        record: StateRecord<MaintenancePlan>,
        patience: Duration,
        steadiness: Duration
    ) {
        self.plan = plan
        self.nodes = nodes
        self.record = record
        self.patience = patience
        self.steadiness = steadiness
    }

    private var progress: ProgressLine { nodes.progress }

    /// - Returns: how the command ends.
    mutating func run() async throws -> CommandEnd {
        try record.write(plan)
        while let stop = plan.current {
            guard let id = NodeID(stop.id), let node = await nodes.session.snapshot().store.node(id)
            else {
                progress.warn("skep: \(stop.name) is gone from the swarm: it is left out")
                try note(.done)
                continue
            }
            let end = try await take(stop, of: node)
            guard end == .done else {
                progress.warn("skep: \(plan.remainder)")
                let isBroken = plan.current?.step == .broken
                progress.warn(
                    "skep maintenance --resume goes on there"
                        + (isBroken ? ", --resume --skip-command takes the command as done" : "")
                )
                return end
            }
        }
        record.remove()
        return .done
    }

    private mutating func note(_ step: MaintenancePlan.Step) throws {
        plan.record(step)
        try record.write(plan)
    }

    /// Takes the step that a node is at.
    private mutating func take(
        _ stop: MaintenancePlan.Stop,
        of node: Node
    ) async throws -> CommandEnd {
        switch stop.step {
        case .waiting, .draining:
            guard try await isReady(for: node) else { return .failed }
            try note(.draining)
            let end = try await drain(node)
            guard end == .done else { return end }
            return try await runCommand(for: stop, on: node)
        case .running, .broken: return try await runCommand(for: stop, on: node)
        case .returning:
            guard try await comesBack(node) else { return .timedOut }
            let availability = stop.availability ?? .active
            try await ActivateCommand.activate(node, nodes, as: availability)
            let words =
                availability == .active ? "and active" : "and takes no tasks, as before"
            progress.note("\(stop.name) is back \(words)")
            try note(.settling)
            return .done
        case .settling:
            guard try await settles(after: stop) else { return .timedOut }
            progress.note("\(stop.name) is done")
            try note(.done)
            return .done
        case .done: return .done
        }
    }

    /// Whether the cluster can do without the node.
    private func isReady(for node: Node) async throws -> Bool {
        let snapshot = await nodes.session.snapshot()
        let risks = DrainRisk.all(of: node, in: snapshot, at: .current).filter {
            $0.kind == .quorum && !plan.manner.accepted.contains($0.kind.rawValue)
        }
        for risk in risks { progress.warn("skep: \(risk.words)") }
        if !risks.isEmpty { progress.warn("--accept quorum goes on all the same") }
        return risks.isEmpty
    }

    private func drain(_ node: Node) async throws -> CommandEnd {
        var work = DrainWork(nodes: nodes)
        work.patience = patience
        work.accepted = Set(plan.manner.accepted.compactMap { DrainRisk.Kind(rawValue: $0) })
        work.parallelism = plan.manner.parallelism
        if node.spec.availability != .drain, plan.manner.parallelism > 0 {
            return try await DrainCommand.drain(node, work)
        }
        if try await work.drainPlainly(node, waits: true) { return .done }
        progress.warn("skep: \(node.displayName): its last tasks do not stop")
        return .timedOut
    }

    private mutating func runCommand(
        for stop: MaintenancePlan.Stop,
        on node: Node
    ) async throws -> CommandEnd {
        try note(.running)
        let words = plan.words(for: stop)
        progress.note("\(stop.name): \(words.joined(separator: " "))")
        progress.end()
        var trouble: String
        let watch = watch(node)
        defer { watch.cancel() }
        do {
            let command = ChildCommand(words: words, variables: ["SKEP_NODE": stop.name])
            let status = try await command.run()
            watch.cancel()
            trouble = "the command ended with \(status) for \(stop.name)"
            var isDone = status == 0
            if status == Self.brokenConnection {
                progress.note("\(trouble), as ssh does at a reboot: seeing whether it restarts")
                isDone = try await restarts(node, after: await watch.value)
                trouble += ", which has not restarted"
            }
            if isDone {
                try note(.returning)
                return .done
            }
        } catch let failure as ChildCommand.Unstarted {
            trouble = failure.description
        }
        try note(.broken)
        progress.warn("skep: \(trouble)")
        return .failed
    }

    /// Looks at a node while its command runs: a connection may break long after it has gone.
    private func watch(_ node: Node) -> Task<NodeReturn, Never> {
        Task { [nodes, steadiness] in
            var watch = NodeReturn(node.id, steadiness: steadiness)
            while !Task.isCancelled {
                let snapshot = await nodes.session.snapshot()
                _ = watch.read(snapshot, at: snapshot.wallTime(of: snapshot.now))
                try? await nodes.pause()
            }
            return watch
        }
    }

    /// Whether a node goes, or has gone already: a machine ends its programs before it goes down.
    private func restarts(_ node: Node, after watch: NodeReturn) async throws -> Bool {
        var watch = watch
        return try await nodes.wait(atMost: max(steadiness * 2, NodeReturn.usualSteadiness)) {
            snapshot in
            _ = watch.read(snapshot, at: snapshot.wallTime(of: snapshot.now))
            return watch.hasRestarted
        }
    }

    private func comesBack(_ node: Node) async throws -> Bool {
        var back = NodeReturn(node.id, steadiness: steadiness)
        let name = node.displayName
        let isBack = try await nodes.wait(atMost: patience) { snapshot in
            let isBack = back.read(snapshot, at: snapshot.wallTime(of: snapshot.now))
            progress.show(
                back.wasAway ? "\(name): waiting until it is back" : "\(name): seeing that it stays"
            )
            return isBack
        }
        if !isBack {
            progress.warn("skep: \(name) is not back after \(GoDuration.format(patience))")
        }
        return isBack
    }

    /// Waits until no service is short of replicas that was not before.
    private func settles(after stop: MaintenancePlan.Stop) async throws -> Bool {
        var missing: [String] = []
        // The managers need a moment to see what is missing on a node that has just come back.
        var looks = 0
        let isWhole = try await nodes.wait(atMost: patience) { snapshot in
            // One that takes its time to go down seems to be back until then.
            let findings = ClusterFindings(snapshot, at: .current).all.filter {
                $0.kind == .replicas && !plan.lame.contains($0.id)
                    || $0.kind == .node && $0.id == stop.id
            }
            missing = findings.map { "\($0.name) \($0.words)" }
            if !missing.isEmpty {
                progress.show("waiting for \(missing.joined(separator: "; "))")
            }
            looks = snapshot.lostContact == nil && missing.isEmpty ? looks + 1 : 0
            return looks >= Self.quietLooks
        }
        if !isWhole {
            progress.warn("skep: not whole again: \(missing.joined(separator: "; "))")
        }
        return isWhole
    }
}
