import Basics
import CPseudoTerminal
import ClusterSession
import Foundation
import Glibc
import SwarmModel
import Synchronization
import TerminalKit

/// Measures the full console on an engine with 10,000 tasks, and `watch docker` for comparison.
///
/// The engine runs in the benchmark process, so the console's CPU time is measured separately.
extension Measurement {
    private static let rounds = Extent.few(40)

    static func programFigures(_ subject: BenchSubject) throws -> [Figure] {
        let stage = try blocking {
            try await EngineStage.open(services: serviceCount, tasks: taskCount)
        }
        let fixture = try ProgramFixture(subject)
        let (session, began) = try fixture.start(["attach", "unix://" + stage.path])
        let nodes = EngineStage.nodeCount
        try session.see(
            "nodes \(nodes)/\(nodes) ready",
            "tasks \(taskCount)/\(taskCount) running"
        )
        var figures = [
            Figure("attach-program-first-picture", Double(cpt_now() - began) / 1e6, "ms")
        ]
        try session.type(":services<enter>")
        let replicas = taskCount / serviceCount
        try session.see("service-0 ", "\(replicas)/\(replicas)")
        figures += try screenFigures(stage, session)
        session.watch(for: Extent.time(.seconds(30)))
        figures += shareFigures("attach-program-still", session, seconds: 60)
        let churn = try churnFigures(stage, session)
        try fixture.leave()
        try blocking { await stage.close() }
        return figures + churn
    }

    /// Measures the time from the response to an update until the new replica count is on screen.
    private static func screenFigures(
        _ stage: EngineStage,
        _ session: TerminalSession
    ) throws -> [Figure] {
        var latencies: [Double] = []
        for round in 0..<rounds {
            let index = round % serviceCount
            // Send one change at a time, at varying points in the console's polling cycle.
            session.watch(for: Extent.time(.milliseconds(1_000 + 137 * (round % 7))))
            let changed = Mutex<Int64>(0)
            let replicas = try blocking {
                let (id, _) = try await stage.touch(index)
                let now = cpt_now()
                changed.withLock { $0 = now }
                return await stage.replicas(of: id)
            }
            var seen: Int64 = 0
            try session.wait(for: "the change", settling: false) { screen in
                guard screen.row(with: ["│service-\(index) ", "/\(replicas) "]) != nil else {
                    return false
                }
                seen = cpt_now()
                return true
            }
            latencies.append(Double(seen - changed.withLock { $0 }) / 1e6)
        }
        return [
            Figure("attach-program-latency", latencies.median, "ms"),
            Figure("attach-program-latency-p95", latencies.percentile(0.95), "ms"),
        ]
    }

    /// Measures usage while ten tasks fail and are replaced, ten times per second.
    private static func churnFigures(
        _ stage: EngineStage,
        _ session: TerminalSession
    ) throws -> [Figure] {
        let breaking = Task {
            var round = 0
            while !Task.isCancelled {
                await stage.breakTasks(10, of: round % serviceCount)
                round += 1
                try? await Task.sleep(for: .milliseconds(100))
            }
        }
        session.watch(for: Extent.time(.seconds(10)))
        defer { breaking.cancel() }
        return shareFigures("attach-program-churn", session, seconds: 30)
    }

    private static func shareFigures(
        _ name: String,
        _ session: TerminalSession,
        seconds: Int
    ) -> [Figure] {
        let process = session.terminal.processID
        let cpu = ProcessUsage.cpu(of: process)
        let own = ProcessUsage.cpu
        let began = cpt_now()
        session.watch(for: Extent.time(.seconds(seconds)))
        let time = Double(cpt_now() - began) / 1e9
        return [
            Figure("\(name)-cpu", (ProcessUsage.cpu(of: process) - cpu) / time * 100, "%"),
            Figure("\(name)-engine-cpu", (ProcessUsage.cpu - own) / time * 100, "%"),
            Figure("\(name)-resident", ProcessUsage.residentMegabytes(of: process), "MB"),
        ]
    }

    /// The path of the docker command.
    static let docker = ["/usr/local/bin/docker", "/usr/bin/docker"].first {
        FileManager.default.isExecutableFile(atPath: $0)
    }

    /// Measures `watch -n1 docker service ps` on the same twenty services.
    static func watchFigures(_ subject: BenchSubject) throws -> [Figure] {
        guard let docker else { throw Unmeasurable("the docker command is not installed") }
        let stage = try blocking {
            try await EngineStage.open(services: serviceCount, tasks: taskCount)
        }
        let names = (0..<serviceCount).map { "service-\($0)" }
        var walls: [Double] = []
        let cpu = childrenCPU
        let own = ProcessUsage.cpu
        let runs = Extent.few(5)
        for _ in 0..<runs {
            let process = Process()
            process.executableURL = URL(filePath: docker)
            process.arguments = ["-H", "unix://" + stage.path, "service", "ps"] + names
            process.standardOutput = FileHandle.nullDevice
            let began = cpt_now()
            try process.run()
            process.waitUntilExit()
            guard process.terminationStatus == 0 else {
                throw Unmeasurable("docker service ps failed")
            }
            walls.append(Double(cpt_now() - began) / 1e9)
        }
        let client = (childrenCPU - cpu) / Double(runs)
        let engine = (ProcessUsage.cpu - own) / Double(runs)
        try blocking { await stage.close() }
        // `watch` reruns the command one second after it exits. On average, a change waits half a
        // cycle and then for the output.
        let round = 1 + walls.median
        return [
            Figure("attach-watch-wall", walls.median, "s"),
            Figure("attach-watch-cpu", client / round * 100, "%"),
            Figure("attach-watch-engine-cpu", engine / round * 100, "%"),
            Figure("attach-watch-latency", (round / 2 + walls.median) * 1e3, "ms"),
        ]
    }

    /// The CPU seconds used by all child processes that have exited.
    private static var childrenCPU: Double {
        var usage = rusage()
        getrusage(__rusage_who_t(RUSAGE_CHILDREN.rawValue), &usage)
        func seconds(_ time: timeval) -> Double {
            Double(time.tv_sec) + Double(time.tv_usec) / 1e6
        }
        return seconds(usage.ru_utime) + seconds(usage.ru_stime)
    }
}
