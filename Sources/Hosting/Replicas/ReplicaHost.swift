import Agents
package import Basics
package import ClusterSession
package import Replicas
package import SwarmModel
import SwarmStore

/// Between a cluster and the runtime that runs its replicas.
///
/// Tells the runtime what is wanted whenever that changes, and the cluster what became of it. It keeps
/// nothing: who is killed between two steps begins again with what the cluster wants and what the
/// runtime has.
package actor ReplicaHost {
    /// Opens the published ports: the cluster as it is, and where its tasks take connections.
    package typealias OpenPorts =
        @Sendable (ClusterSnapshot, [TaskID: [ReplicaReport.Endpoint]]) async -> Void

    /// What the runtime was told last of one task.
    private struct Told {
        var number: UInt32?
        var goal: ReplicaGoal
        /// As it was made ready, until it is started: its secrets may be gone from the cluster then.
        var replica: Replica?
    }

    /// How long a report waits that cannot be written down, as when the disk is full.
    private static let patience = Duration.seconds(1)

    private let host: ClusterHost
    private let runtime: any ReplicaRuntime
    private let openPorts: OpenPorts
    private var told: [TaskID: Told] = [:]
    /// Replicas that were there before.
    private var found: Set<TaskID> = []
    private var work: [Task<Void, Never>] = []

    /// Takes over what an earlier run left, and lets the cluster's replicas run from now on.
    ///
    /// - Parameters:
    ///   - host: a cluster whose replicas a runtime runs.
    ///   - runtime: that runtime.
    ///   - openPorts: is told of the published ports, before a replica behind them is stopped.
    /// - Returns: what goes on until the cluster is closed.
    package static func begin(
        _ host: ClusterHost,
        _ runtime: any ReplicaRuntime,
        openPorts: @escaping OpenPorts = { _, _ in }
    ) async -> ReplicaHost {
        let replicas = ReplicaHost(host, runtime, openPorts)
        await host.use(replicas)
        await replicas.takeOver()
        await replicas.follow()
        return replicas
    }

    private init(
        _ host: ClusterHost,
        _ runtime: any ReplicaRuntime,
        _ openPorts: @escaping OpenPorts
    ) {
        self.host = host
        self.runtime = runtime
        self.openPorts = openPorts
    }

    /// Lets go of the replicas, which run on.
    func leave() async {
        await stop()
        await runtime.leave()
    }

    /// Tells neither side anything any more.
    func stop() async {
        for task in work { task.cancel() }
        for task in work { await task.value }
        work = []
    }

    // MARK: - What there was before

    private func takeOver() async {
        found = Set(await runtime.known())
        let orders = await host.replicaWork().orders
        let wanted = Set(orders.map(\.task))
        for orphan in found.subtracting(wanted).sorted() { await runtime.remove(orphan) }
        found.formIntersection(wanted)
        for order in orders where order.hasProcess && !found.contains(order.task) {
            // Not even its record is left.
            let end = ReplicaReport.Event.ended(code: 255, error: "")
            await take(ReplicaReport(task: order.task, event: end, time: host.clock.wallTime))
        }
        await host.catchUpWithWall()
    }

    // MARK: - Both ways

    private func follow() {
        work = [
            Task { [host] in
                for await _ in await host.snapshots() { await tell(await host.replicaWork()) }
            },
            Task { [runtime] in
                for await report in await runtime.reports() { await take(report) }
            },
            Task { [engine] in
                guard let engine else { return }
                for await isSilent in await engine.silences() {
                    await take(.reportRuntime(isSilent: isSilent))
                }
            },
        ]
    }

    private func take(_ report: ReplicaReport) async { await take(.reportReplica(report)) }

    /// Has the cluster know of a report, which it must not lose.
    private func take(_ report: ClusterCommand) async {
        while !Task.isCancelled {
            do throws(EngineError) {
                _ = try await host.perform(report)
                return
            } catch {
                // Anything else is no news, or for nobody any more.
                guard error.status == 500 else { return }
                await host.clock.sleep(until: host.clock.now + Self.patience)
            }
        }
    }

    private func tell(_ work: ReplicaWork) async {
        // Nobody is sent to a replica that is about to stop.
        await openPorts(work.snapshot, work.endpoints)
        let wanted = Set(work.orders.map(\.task))
        for task in told.keys.sorted() where !wanted.contains(task) { await remove(task) }
        for order in work.orders where !Task.isCancelled {
            await carryOut(order, work.snapshot.store)
        }
    }

    private func remove(_ task: TaskID) async {
        told[task] = nil
        found.remove(task)
        await runtime.remove(task)
    }

    private func carryOut(_ order: ReplicaOrder, _ store: Store) async {
        let before = told[order.task]
        let isOver = if case .stopped = order.goal { true } else { false }
        if let before {
            if before.goal == order.goal, before.number == order.number { return }
            if isOver, order.number == nil, case .stopped = before.goal { return }
            // The machine was off and on again: another container of the same task.
            if !isOver, before.number != order.number { await remove(order.task) }
        } else if isOver, !found.contains(order.task) {
            return
        }
        guard let task = store.task(order.task) else { return }
        do {
            var replica = isOver ? ReplicaMaker.bare(task, store) : told[order.task]?.replica
            if replica == nil {
                replica = try await host.replicaMaker(for: task).replica(of: task)
            }
            guard let replica else { return }
            told[order.task] = Told(
                number: order.number,
                goal: order.goal,
                replica: order.goal == .ready ? replica : nil
            )
            await runtime.bring(replica, to: order.goal)
        } catch {
            let text = "starting container failed: \(error)"
            await take(
                ReplicaReport(
                    task: order.task,
                    event: .refused(text),
                    time: host.clock.wallTime
                )
            )
        }
    }

    // MARK: - By hand

    /// The engine whose containers the replicas are; `nil` for processes.
    nonisolated var engine: (any ReplicaEngine)? { runtime as? any ReplicaEngine }

    /// Does the runtime's part of a command that the cluster has taken.
    func complete(_ command: ClusterCommand) async {
        switch command {
        case .signalContainer(let task, let signal):
            if let number = StopSignal.number(signal) { await runtime.send(number, to: task) }
        case .removeVolume(let name, let node, _):
            guard let node = await host.snapshot().store.node(node) else { return }
            await runtime.removeVolume(name, on: node.description.hostname)
        default: return
        }
    }

    // MARK: - Logs

    /// What the replicas have written, in place of the lines that a simulated cluster works out.
    nonisolated func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> {
        ReplicaLogs(request, host, runtime).lines()
    }
}
