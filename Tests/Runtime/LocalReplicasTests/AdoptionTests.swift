import Basics
import Foundation
import Glibc
import LocalReplicas
import ProgramKit
import Replicas
import SuiteKit
import SwarmModel
import Testing

@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct AdoptionTests {
    @Test func `a new runtime adopts running replicas and learns the others' exit codes`()
        async throws
    {
        let first = try await RuntimeKit()
        let long = first.replica("exec sleep 900")
        let short = first.replica("read line < \(first.scratch.path)/gate; exit 5", seed: 2)
        first.makeGate()
        let started = await first.start(long)
        await first.start(short)
        await first.runtime.leave()
        // The replica exits while no runtime is attached.
        first.openGate()

        let second = try await RuntimeKit(after: first)
        #expect(await second.reports.end(of: short.task) == .ended(code: 5, error: ""))
        #expect(await second.start(long) == started)
        #expect(await second.reports.all(of: long.task) == [started])
        #expect(await second.stop(long) == .ended(code: 143, error: ""))
        await second.runtime.removeEverything()
    }

    @Test func `killing a shim also kills its replica`() async throws {
        let kit = try await RuntimeKit()
        let replica = kit.replica("(setsid sleep 900 &); exec sleep 901")
        guard case .started(_, let pid, _) = await kit.start(replica) else {
            Issue.record("it did not start")
            return
        }
        await Processes.wait(for: 2, of: replica.task)
        let status = try String(contentsOfFile: "/proc/\(pid)/status", encoding: .utf8)
        let parent = try #require(status.firstMatch(of: /PPid:\s+(\d+)/).flatMap { Int32($0.1) })
        kill(parent, SIGKILL)
        guard case .ended(255, let message) = await kit.reports.end(of: replica.task) else {
            Issue.record("it did not end as one whose end nobody saw")
            return
        }
        #expect(message.contains("exit status unknown"))
        #expect(Processes.of(replica.task) == [])
        await kit.runtime.removeEverything()
    }

    @Test func `does not kill a process that reused a recorded PID`() async throws {
        let first = try await RuntimeKit()
        let replica = first.replica("exec sleep 900")
        await first.start(replica)
        await first.runtime.removeEverything()
        // Write a record as a power failure would leave it, with a PID that now belongs to this
        // unrelated process.
        let stranger = try ChildProcess.start(
            ["sleep", "900"],
            environment: ["PATH": "/usr/bin:/bin"],
            streams: .init(input: 0, output: 1, errors: 2)
        )
        defer { stranger.end() }
        let directory = first.scratch.path + "/state/replicas/\(replica.task)"
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true
        )
        for pipe in ["life", "orders"] { mkfifo("\(directory)/\(pipe)", 0o600) }
        let files = [
            "home": "node node1\naddress 127.20.1.1\n", "claim": "",
            "started": "\(stranger.id) 1 1797813650564838689 another-boot\n",
        ]
        for (name, text) in files {
            try text.write(toFile: "\(directory)/\(name)", atomically: false, encoding: .utf8)
        }
        let second = try await RuntimeKit(after: first)
        guard case .ended(255, _) = await second.reports.end(of: replica.task) else {
            Issue.record("a process of before a reboot was taken for a running one")
            return
        }
        #expect(kill(stranger.id, 0) == 0)
        await second.runtime.removeEverything()
        #expect(kill(stranger.id, 0) == 0)
    }

    /// The runtime's caller is killed at random times.
    ///
    /// No replica may start twice, and the desired replicas must be running at the end.
    @Test func `converges to the desired state after fifty kills`() async throws {
        let scratch = try ScratchDirectory("kills")
        var generator = SeededGenerator(seed: 20)
        let tasks = (0..<10).map { _ in TaskID(using: &generator) }
        var goals: [TaskID: String] = [:]
        for round in 0..<50 {
            if round % 5 == 0 { goals[tasks[round / 5]] = "running" }
            if round % 10 == 9 { goals[tasks[round / 10]] = "stopped" }
            let text = goals.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
            let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
            defer { close(nothing) }
            let runner = try ChildProcess.start(
                [Installed.built("ReplicaRunner"), scratch.path] + text,
                environment: ["PATH": "/usr/bin:/bin"],
                streams: .init(input: nothing, output: nothing, errors: nothing)
            )
            // The delay ranges from before the runner reads a record until after it has finished.
            usleep(UInt32(generator.next() % 80_000))
            runner.end()
        }
        let runtime = try ProcessRuntime(RuntimeKit.settings(scratch.path))
        let reports = ReportBook(await runtime.reports())
        for task in tasks {
            let replica = Replica(
                task: task,
                name: "web.1.\(task)",
                node: "node1",
                container: {
                    var container = ContainerSpec(image: "any")
                    let script = "echo \(task) >> \(scratch.path)/starts; exec sleep 1000"
                    container.args = ["sh", "-c", script]
                    return container
                }()
            )
            if goals[task] == "running" {
                await runtime.bring(replica, to: .running)
                _ = await reports.first(of: task) {
                    if case .started = $0 { true } else { false }
                }
                await Processes.wait(for: 1, of: task)
            } else {
                await runtime.bring(replica, to: .stopped(signal: nil, grace: .seconds(5)))
                _ = await reports.end(of: task)
                #expect(Processes.of(task) == [])
            }
        }
        let starts = try String(contentsOfFile: scratch.path + "/starts", encoding: .utf8)
            .split(separator: "\n")
        #expect(starts.count == Set(starts).count)
        await runtime.removeEverything()
        #expect(tasks.allSatisfy { Processes.of($0).isEmpty })
    }
}
