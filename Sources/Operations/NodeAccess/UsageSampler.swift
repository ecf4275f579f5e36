import Basics
import ClusterSession
import EngineClient
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization

/// Samples container resource usage at a rate that does not load the engines.
///
/// One sample costs an engine about as much as one line of `docker stats`, which samples every
/// container every second (moby: daemon/stats/collector.go). With `one-shot`, the engine takes a
/// single sample, and this type compares consecutive samples itself. The containers of a busy node
/// are sampled in batches, and each value is the exact mean since the previous sample.
final class UsageSampler: Sendable {
    private struct Target: Sendable {
        let task: SwarmTask
        let container: ContainerID
    }

    private struct State {
        var targets: [NodeID: [Target]] = [:]
        /// The nodes that are being sampled.
        var atWork: Set<NodeID> = []
        /// The start time of each node's pending request.
        var waiting: [NodeID: ContinuousClock.Instant] = [:]
        /// The nodes that have returned a sample.
        var reached: Set<NodeID> = []
        var reply = UsageReply()
    }

    /// The average number of samples per second on one node.
    private static let pace = 1.5
    /// The number of containers that are sampled in a row before a pause.
    ///
    /// Waking an engine costs as much as several samples, and concurrent requests cost more. Eight
    /// sequential samples cost half as much as eight samples in pairs.
    private static let row = 8
    private static let shortestRest = 2.0
    /// The number of new containers sampled per second, which is higher so that values appear
    /// quickly.
    private static let firstPace = 16
    /// The number of concurrent samples over SSH, which leaves sessions for other requests.
    ///
    /// - Source: sshd_config(5): `MaxSessions` is 10 by default. Further sessions log in again.
    private static let sshSessions = 6
    /// The total number of samples per second, which limits skep's own CPU usage.
    private static let wholePace = 200
    /// The time after which an engine is reported as unresponsive.
    private static let timeout = Duration.seconds(3)
    private static let retry = Duration.seconds(5)
    /// The pause between the samples of a node for a background request.
    static let backgroundRest = Duration.seconds(10)
    /// The pause of a background request before it tries a node that has never responded.
    private static let backgroundRetry = Duration.seconds(600)
    /// The number of reporting intervals between refreshes of the task list.
    private static let breathsPerPlan = 4

    /// The interval between reports.
    private var breath: Duration { call.isBackground ? .seconds(2) : .milliseconds(500) }

    private let engines: NodeEngines
    private let call: UsageCall
    private let report: @Sendable (NodeReply) -> Void
    private let state = Mutex(State())

    init(
        _ call: UsageCall,
        _ engines: NodeEngines,
        report: @escaping @Sendable (NodeReply) -> Void
    ) {
        self.call = call
        self.engines = engines
        self.report = report
    }

    /// Samples until canceled.
    func run() async {
        await withDiscardingTaskGroup { group in
            var breath = 0
            while !Task.isCancelled {
                if breath % Self.breathsPerPlan == 0 {
                    for node in plan(await engines.session.snapshot().store) {
                        group.addTask { await self.watch(node) }
                    }
                }
                breath += 1
                guard (try? await Task.sleep(for: self.breath)) != nil else { break }
                announce()
            }
            group.cancelAll()
        }
    }

    /// Updates the tasks to sample and returns the nodes that are not being sampled yet.
    private func plan(_ store: Store) -> [NodeID] {
        var targets: [NodeID: [Target]] = [:]
        for task in call.tasks(in: store) {
            guard let node = task.nodeID, let container = task.status.container?.id else {
                continue
            }
            targets[node, default: []].append(Target(task: task, container: container))
        }
        return state.withLock { state in
            state.targets = targets
            let idle = targets.keys.filter { !state.atWork.contains($0) }.sorted()
            state.atWork.formUnion(idle)
            return idle
        }
    }

    /// Reports the collected samples and the nodes whose responses are overdue.
    private func announce() {
        let reply = state.withLock { state in
            let now = ContinuousClock.now
            for (node, since) in state.waiting where now - since > Self.timeout {
                state.reply.rejections[node] = EngineError(status: 0, message: "no response for 3s")
                state.waiting[node] = nil
            }
            defer { state.reply = UsageReply() }
            return state.reply
        }
        if !reply.measured.isEmpty || !reply.rejections.isEmpty { report(.usage(reply)) }
    }

    // MARK: - One node

    private func watch(_ node: NodeID) async {
        var known: Set<TaskID> = []
        var next = 0
        while !Task.isCancelled, let (all, nodes) = targets(on: node) {
            // A rate needs two samples, so new containers are sampled twice in quick succession.
            let new = Array(all.filter { !known.contains($0.task.id) }.prefix(Self.firstPace))
            let count = min(all.count, Self.row)
            let some = new.isEmpty ? (0..<count).map { all[(next + $0) % all.count] } : new
            let share = Double(nodes * some.count) / Double(Self.wholePace)
            let begin = ContinuousClock.now
            do throws(EngineError) {
                if new.isEmpty {
                    for target in some { try await measure([target], on: node) }
                } else {
                    for time in 1...2 {
                        try await measure(some, on: node)
                        let next = begin + .seconds(max(1, share) * Double(time))
                        try? await Task.sleep(until: next, clock: .continuous)
                    }
                }
            } catch {
                guard !Task.isCancelled else { return }
                state.withLock { $0.reply.rejections[node] = error }
                await waitToRetry(node)
                continue
            }
            guard new.isEmpty else {
                known.formUnion(new.map(\.task.id))
                continue
            }
            next += count
            let rest = max(Self.shortestRest, Double(some.count) / Self.pace, share)
            let pause = max(.seconds(rest), call.isBackground ? Self.backgroundRest : .zero)
            await self.rest(on: node, until: begin + pause, known)
        }
    }

    /// A node that has never responded is tried again when it changes, as it does after a reboot.
    ///
    /// The ``LoginRecord`` decides when to retry a rejected login.
    private func waitToRetry(_ node: NodeID) async {
        let isRejected = await engines.hasRejectedLogin(node)
        let mayNeverWork = !isRejected && !state.withLock { $0.reached.contains(node) }
        let end =
            ContinuousClock.now
            + (call.isBackground && mayNeverWork ? Self.backgroundRetry : Self.retry)
        func version() async -> UInt64? {
            await engines.session.snapshot().store.node(node)?.meta.version
        }
        let known = await version()
        while .now < end, (try? await Task.sleep(for: Self.retry)) != nil {
            if await version() != known { return }
        }
    }

    /// Waits until `end` or until the node has a new container.
    private func rest(
        on node: NodeID,
        until end: ContinuousClock.Instant,
        _ known: Set<TaskID>
    ) async {
        while .now < end,
            state.withLock({ $0.targets[node] })?.allSatisfy({
                known.contains($0.task.id)
            }) == true
        {
            let next = min(end, .now + breath)
            guard (try? await Task.sleep(until: next, clock: .continuous)) != nil else { return }
        }
    }

    /// Returns a node's containers and the number of sampled nodes, or `nil` if the node has none
    /// to sample.
    private func targets(on node: NodeID) -> (all: [Target], nodes: Int)? {
        state.withLock { state in
            guard let all = state.targets[node], !all.isEmpty else {
                state.atWork.remove(node)
                return nil
            }
            return (all, state.targets.count)
        }
    }

    /// Samples several containers concurrently.
    private func measure(_ targets: [Target], on node: NodeID) async throws(EngineError) {
        // Connect before starting the timer. Connecting has its own timeout and a better error
        // message.
        let engine = try await engines.engine(of: node)
        defer { state.withLock { $0.waiting[node] = nil } }
        let batch = if case .ssh = engine.target.address { Self.sshSessions } else { targets.count }
        for start in stride(from: 0, to: targets.count, by: batch) {
            state.withLock { $0.waiting[node] = .now }
            let problem = await withTaskGroup(of: EngineError?.self) { group in
                for target in targets.dropFirst(start).prefix(batch) {
                    group.addTask { await self.measure(target, on: node, by: engine) }
                }
                return await group.reduce(nil) { $0 ?? $1 }
            }
            if let problem { throw problem }
        }
    }

    /// Samples one container and returns an error if the engine is unusable.
    private func measure(
        _ target: Target,
        on node: NodeID,
        by engine: EngineConnection
    ) async -> EngineError? {
        let response: [UInt8]
        do throws(EngineError) {
            response = try await engine.send(.statistics(of: target.container))
        } catch {
            // The container has just exited, or the error affects only this container.
            return [404, 409, 500].contains(error.status) ? nil : error
        }
        guard let reading = (try? JSONValue(bytes: response)).flatMap({ UsageReading($0) }) else {
            return nil
        }
        let measured = UsageReply.Measured(task: target.task, node: node, reading: reading)
        state.withLock { state in
            state.reply.measured.append(measured)
            state.reached.insert(node)
        }
        return nil
    }
}

extension EngineRequest {
    /// Requests a single sample without waiting for a second one.
    fileprivate static func statistics(of container: ContainerID) -> EngineRequest {
        EngineRequest(
            .get,
            "/containers/\(container)/stats",
            query: [("stream", "false"), ("one-shot", "true")]
        )
    }
}

extension NodeEngines {
    /// Reports container resource usage until canceled.
    func watch(_ call: UsageCall, report: @escaping @Sendable (NodeReply) -> Void) async {
        if call.isBackground, let machines = session as? any MachineSession {
            return await watch(call, on: machines, report: report)
        }
        await UsageSampler(call, self, report: report).run()
    }
}
