import Basics
import ClusterSession
import Console
import EngineClient
import SwarmModel
import SwarmStore
import Synchronization

/// Asks engines what containers use, at a pace that none of them feels.
///
/// One reading costs an engine about as much as a line of `docker stats`, which it would write for
/// every container every second (moby: daemon/stats/collector.go). `one-shot` has it read once, and
/// waits for no second reading: two answers are compared here instead. So a node with many tasks is
/// asked for some after the other, and each figure is the exact mean since the last.
final class UsageSampler: Sendable {
    /// A container to ask for.
    private struct Target: Sendable {
        let task: SwarmTask
        let container: ContainerID
    }

    private struct State {
        var targets: [NodeID: [Target]] = [:]
        /// Nodes that somebody is asking now.
        var atWork: Set<NodeID> = []
        /// Since when an answer is waited for.
        var waiting: [NodeID: ContinuousClock.Instant] = [:]
        var reply = UsageReply()
    }

    /// How many containers of one node are asked for in a second, as a mean.
    private static let pace = 1.5
    /// So many are asked for in a row, and then none for a while.
    ///
    /// An engine that is woken costs as much as some readings, and more if it is asked for several at
    /// once: eight in a row take half of what they take two by two.
    private static let row = 8
    private static let shortestRest = 2.0
    /// How many of those are asked for in a second of which nothing is known, so that nobody waits.
    private static let firstPace = 16
    /// How many are asked for in a second altogether: this program has other things to do.
    private static let wholePace = 200
    private static let breath = Duration.milliseconds(500)
    /// When a silent engine is told of.
    private static let patience = Duration.seconds(3)
    private static let retry = Duration.seconds(5)
    /// How often it is looked which tasks there are.
    private static let breathsPerPlan = 4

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

    /// Goes on until it is called off.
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
                guard (try? await Task.sleep(for: Self.breath)) != nil else { break }
                tell()
            }
            group.cancelAll()
        }
    }

    /// Notes which tasks are asked for now; returns the nodes that nobody asks yet.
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

    /// Hands on what was heard, and whose answers are overdue.
    private func tell() {
        let reply = state.withLock { state in
            let now = ContinuousClock.now
            for (node, since) in state.waiting where now - since > Self.patience {
                state.reply.refusals[node] = EngineError(status: 0, message: "no answer for 3 s")
                state.waiting[node] = nil
            }
            defer { state.reply = UsageReply() }
            return state.reply
        }
        if !reply.measured.isEmpty || !reply.refusals.isEmpty { report(.usage(reply)) }
    }

    // MARK: - One node

    private func watch(_ node: NodeID) async {
        var known: Set<TaskID> = []
        var next = 0
        while !Task.isCancelled, let (all, nodes) = targets(on: node) {
            // One reading alone says nothing of what is used in a second: new ones get two at once.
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
                state.withLock { $0.reply.refusals[node] = error }
                try? await Task.sleep(for: Self.retry)
                continue
            }
            guard new.isEmpty else {
                known.formUnion(new.map(\.task.id))
                continue
            }
            next += count
            let rest = max(Self.shortestRest, Double(some.count) / Self.pace, share)
            await self.rest(on: node, until: begin + .seconds(rest), known)
        }
    }

    /// Leaves a node alone until then, or until there is something new on it.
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
            let next = min(end, .now + Self.breath)
            guard (try? await Task.sleep(until: next, clock: .continuous)) != nil else { return }
        }
    }

    /// The containers of a node, and how many nodes are asked; `nil` once nobody wants any.
    private func targets(on node: NodeID) -> (all: [Target], nodes: Int)? {
        state.withLock { state in
            guard let all = state.targets[node], !all.isEmpty else {
                state.atWork.remove(node)
                return nil
            }
            return (all, state.targets.count)
        }
    }

    /// Asks for some containers at the same time.
    private func measure(_ targets: [Target], on node: NodeID) async throws(EngineError) {
        // The way there has a patience of its own, and says more.
        let engine = try await engines.engine(of: node)
        state.withLock { $0.waiting[node] = .now }
        defer { state.withLock { $0.waiting[node] = nil } }
        let trouble = await withTaskGroup(of: EngineError?.self) { group in
            for target in targets {
                group.addTask { await self.measure(target, on: node, by: engine) }
            }
            return await group.reduce(nil) { $0 ?? $1 }
        }
        if let trouble { throw trouble }
    }

    /// Returns why the engine cannot be asked.
    private func measure(
        _ target: Target,
        on node: NodeID,
        by engine: EngineConnection
    ) async -> EngineError? {
        let answer: [UInt8]
        do throws(EngineError) {
            answer = try await engine.send(.statistics(of: target.container))
        } catch {
            // It ended just now, or the engine has trouble with it alone.
            return [404, 409, 500].contains(error.status) ? nil : error
        }
        guard let reading = (try? JSONValue(bytes: answer)).flatMap({ UsageReading($0) }) else {
            return nil
        }
        let measured = UsageReply.Measured(task: target.task, node: node, reading: reading)
        state.withLock { $0.reply.measured.append(measured) }
        return nil
    }
}

extension EngineRequest {
    /// One reading, without waiting for a second.
    fileprivate static func statistics(of container: ContainerID) -> EngineRequest {
        EngineRequest(
            .get,
            "/containers/\(container)/stats",
            query: [("stream", "false"), ("one-shot", "true")]
        )
    }
}

extension NodeEngines {
    /// Tells what containers use until it is called off.
    func watch(_ call: UsageCall, report: @escaping @Sendable (NodeReply) -> Void) async {
        await UsageSampler(call, self, report: report).run()
    }
}
