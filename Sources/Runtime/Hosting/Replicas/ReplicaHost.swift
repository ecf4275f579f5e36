import Agents
package import Basics
package import ClusterSession
package import Replicas
package import SwarmModel
import SwarmStore

/// Connects a cluster to the runtime that runs its replicas.
///
/// Sends the desired state to the runtime whenever it changes, and reports the results to the
/// cluster. It persists nothing. After a kill, it resumes from the cluster's desired state and the
/// runtime's actual state.
///
/// Each change takes three steps, in this order:
/// 1. Save the cluster's clock, so that a crash cannot undo a decision that the runtime acted on.
/// 2. Update the replicas that receive connections on the published ports.
/// 3. Send the desired state.
///
/// While a report cannot be journaled (`storageFailure`), it neither starts nor removes replicas.
package actor ReplicaHost {
    /// Opens the published ports, given the cluster's state and its tasks' endpoints.
    package typealias OpenPorts =
        @Sendable (ClusterSnapshot, [TaskID: [ReplicaReport.Endpoint]]) async -> Void

    /// The desired state that was last sent to the runtime for one task.
    private struct Reported {
        var number: UInt32?
        var goal: ReplicaGoal
        /// The prepared replica.
        ///
        /// It is kept until the start, because its secrets may have been removed from the cluster
        /// by then.
        var replica: Replica?
    }

    private let host: ClusterHost
    private let runtime: any ReplicaRuntime
    private let openPorts: OpenPorts
    private var reported: [TaskID: Reported] = [:]
    /// The replicas left by a previous run.
    private var found: Set<TaskID> = []
    private var work: [Task<Void, Never>] = []

    /// Adopts the replicas of a previous run and starts running the cluster's replicas.
    ///
    /// - Parameters:
    ///   - host: a cluster with real replicas.
    ///   - runtime: the runtime that runs them.
    ///   - openPorts: receives the published ports. It is called before a replica behind them is
    ///     stopped.
    /// - Returns: the replica host, which runs until the cluster is closed.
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

    /// Detaches from the replicas and leaves them running.
    func leave() async {
        await stop()
        await runtime.leave()
    }

    /// Stops sending desired states to the runtime and the runtime's reports to the cluster.
    func stop() async {
        for task in work { task.cancel() }
        for task in work { await task.value }
        work = []
    }

    // MARK: - Adopting existing replicas

    private func takeOver() async {
        found = Set(await runtime.known())
        let orders = await host.replicaWork().orders
        let desired = Set(orders.map(\.task))
        for orphan in found.subtracting(desired).sorted() { await runtime.remove(orphan) }
        found.formIntersection(desired)
        for order in orders where order.hasProcess && !found.contains(order.task) {
            // The runtime has no record of this replica.
            let end = ReplicaReport.Event.ended(code: 255, error: "")
            await take(ReplicaReport(task: order.task, event: end, time: host.clock.wallTime))
        }
        await host.catchUpWithWall()
    }

    // MARK: - Orders and reports

    private func follow() {
        work = [
            Task { [host] in
                for await _ in await host.snapshots() { await announce(await host.replicaWork()) }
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

    /// Delivers a report to the cluster, which rejects it only if it is redundant.
    private func take(_ report: ClusterCommand) async { _ = try? await host.perform(report) }

    private func announce(_ work: DesiredReplicas) async {
        // Update the ports first, so that no connection is routed to a replica that is about to
        // stop.
        await openPorts(work.snapshot, work.endpoints)
        let desired = Set(work.orders.map(\.task))
        // Until the cluster can be saved again, replicas are only stopped. A crash would orphan a
        // new replica, and the record of an old one is needed to repeat its reports.
        let canSave = work.snapshot.storageFailure == nil
        for task in reported.keys.sorted() where canSave && !desired.contains(task) {
            await remove(task)
        }
        for order in work.orders where !Task.isCancelled && (canSave || isAllowedUnsaved(order)) {
            await execute(order, work.snapshot.store)
        }
    }

    /// Whether an order stops a replica, or resumes the supervision of one that is running.
    private func isAllowedUnsaved(_ order: DesiredContainerState) -> Bool {
        if case .stopped = order.goal { true } else { order.hasProcess }
    }

    private func remove(_ task: TaskID) async {
        reported[task] = nil
        found.remove(task)
        await runtime.remove(task)
    }

    private func execute(_ order: DesiredContainerState, _ store: Store) async {
        let before = reported[order.task]
        let isOver = if case .stopped = order.goal { true } else { false }
        if let before {
            if before.goal == order.goal, before.number == order.number { return }
            if isOver, order.number == nil, case .stopped = before.goal { return }
            // The machine was power cycled, so the task has a new container.
            if !isOver, before.number != order.number { await remove(order.task) }
        } else if isOver, !found.contains(order.task) {
            return
        }
        guard let task = store.task(order.task) else { return }
        do {
            var replica = isOver ? ReplicaBuilder.bare(task, store) : reported[order.task]?.replica
            if replica == nil {
                replica = try await host.replicaMaker(for: task).replica(of: task)
            }
            guard let replica else { return }
            reported[order.task] = Reported(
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

    // MARK: - User commands

    /// The engine that runs the replicas as containers, or `nil` if they are processes.
    nonisolated var engine: (any ReplicaEngine)? { runtime as? any ReplicaEngine }

    /// Performs the runtime's part of a command that the cluster has accepted.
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

    /// Streams the replicas' real output instead of the lines that a simulated cluster generates.
    nonisolated func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> {
        ReplicaLogs(request, host, runtime).lines()
    }
}
