import Basics
import Foundation
import Glibc
import LocalReplicas
import ProgramKit
import Replicas
import SwarmModel
import Synchronization

/// A runtime with its own directory, a record of its reports, and helpers that create replicas.
final class RuntimeKit: Sendable {
    let scratch: ScratchDirectory
    let runtime: ProcessRuntime
    let reports: ReportBook
    /// Keeps task IDs unique across kits, because processes are identified by their task.
    private let number: UInt64
    private static let numbers = Atomic<UInt64>(0)

    /// Creates a runtime, reusing the directory of `earlier` if given.
    init(
        after earlier: RuntimeKit? = nil,
        _ change: (inout ProcessSettings) -> Void = { _ in }
    ) async throws {
        number = Self.numbers.add(1, ordering: .relaxed).newValue
        scratch = try earlier?.scratch ?? ScratchDirectory("replicas")
        runtime = try ProcessRuntime(Self.settings(scratch.path, change))
        reports = ReportBook(await runtime.reports())
    }

    static func settings(_ directory: String, _ change: (inout ProcessSettings) -> Void = { _ in })
        -> ProcessSettings
    {
        var settings = ProcessSettings(directory: directory + "/state")
        settings.shim = Installed.built("ReplicaRunner")
        change(&settings)
        return settings
    }

    /// Returns a replica that runs a shell script.
    func replica(
        _ script: String,
        seed: UInt64 = 1,
        _ change: (inout Replica) -> Void = { _ in }
    ) -> Replica {
        var generator = SeededGenerator(seed: number << 32 + seed)
        let task = TaskID(using: &generator)
        var container = ContainerSpec(image: "any")
        container.command = ["sh", "-c", script]
        container.directory = scratch.path
        var replica = Replica(
            task: task,
            name: "web.1.\(task)",
            node: "node1",
            container: container
        )
        change(&replica)
        return replica
    }

    /// Starts the replica and returns the resulting event.
    @discardableResult
    func start(_ replica: Replica) async -> ReplicaReport.Event {
        await runtime.bring(replica, to: .running)
        return await reports.first(of: replica.task) {
            switch $0 {
            case .started, .refused, .ended: true
            default: false
            }
        }
    }

    func stop(_ replica: Replica, grace: Duration = .seconds(10)) async -> ReplicaReport.Event {
        await runtime.bring(replica, to: .stopped(signal: nil, grace: grace))
        return await reports.end(of: replica.task)
    }

    /// Creates a named pipe, `gate`, on which a replica's script can block.
    func makeGate() { mkfifo(scratch.path + "/gate", 0o600) }

    /// Waits for a reader to open the gate, then unblocks it.
    func openGate() {
        let gate = open(scratch.path + "/gate", O_WRONLY | O_CLOEXEC)
        write(gate, "go\n", 3)
        close(gate)
    }

    /// Returns all log lines of the replica.
    func lines(of replica: Replica) async -> [String] {
        var lines: [String] = []
        for await batch in await runtime.lines(of: replica.task, follow: false, tail: nil) {
            lines += batch.map(\.text)
        }
        return lines
    }
}

/// Collects a runtime's reports so that tests can wait for them.
actor ReportBook {
    private var reports: [ReplicaReport] = []
    private var waiting: [Request] = []

    private struct Request {
        var match: (ReplicaReport) -> Bool
        var caller: CheckedContinuation<ReplicaReport, Never>
    }

    init(_ stream: AsyncStream<ReplicaReport>) {
        Task { for await report in stream { await self.add(report) } }
    }

    private func add(_ report: ReplicaReport) {
        reports.append(report)
        for entry in waiting where entry.match(report) { entry.caller.resume(returning: report) }
        waiting.removeAll { $0.match(report) }
    }

    func all(of task: TaskID) -> [ReplicaReport.Event] {
        reports.filter { $0.task == task }.map(\.event)
    }

    /// Returns the first matching event, waiting for it if necessary.
    func first(of task: TaskID, _ match: @escaping @Sendable (ReplicaReport.Event) -> Bool) async
        -> ReplicaReport.Event
    {
        let isMatch = { (report: ReplicaReport) in report.task == task && match(report.event) }
        if let report = reports.first(where: isMatch) { return report.event }
        return await withCheckedContinuation { waiting.append(Request(match: isMatch, caller: $0)) }
            .event
    }

    func end(of task: TaskID) async -> ReplicaReport.Event {
        await first(of: task) { if case .ended = $0 { true } else { false } }
    }
}

/// Finds processes on the local machine.
enum Processes {
    /// Waits until a task has `count` processes.
    ///
    /// A task that just started may not have spawned them all yet.
    static func wait(for count: Int, of task: TaskID) async {
        while of(task).count != count { try? await Task.sleep(for: .milliseconds(5)) }
    }

    /// Returns the PIDs of a task's command and its children.
    static func of(_ task: TaskID) -> [Int32] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        let mark = Data("SKEP_TASK=\(task)\0".utf8)
        return names.compactMap(Int32.init).filter { pid in
            let environment = FileManager.default.contents(atPath: "/proc/\(pid)/environ")
            return environment?.range(of: mark) != nil
        }
    }
}
