import Agents
import Operations
import Basics
import CPseudoTerminal
import ClusterSession
import Foundation
import Hosting
import SwarmModel
import TerminalKit
import UncheckedWrites

/// Measures the cost of printing and following logs from an engine.
extension Measurement {
    static let logs = [
        Measurement(
            "logs-print",
            runs: 1,
            needsProgram: true,
            lack: { docker == nil ? "the docker command is not installed" : nil },
            body: printFigures
        ),
        Measurement(
            "logs-json",
            runs: 1,
            needsProgram: true,
            lack: { docker == nil ? "the docker command is not installed" : nil },
            body: jsonFigures
        ),
        Measurement("logs-follow", runs: 1, needsProgram: true, body: followFigures),
        Measurement("logs-mask", body: maskFigures),
    ]

    /// Masks all of one line, such as an API response with many URLs, and then an ordinary log.
    private static func maskFigures(_ subject: BenchSubject) -> [Figure] {
        let item = #"{"id":7,"url":"https:\/\/cdn.invalid\/p\/7.jpg","key": "a"},"#
        let size = Extent.isQuick ? 100_000 : 10_000_000
        let costs = [size / 10, size].map { bytes in
            let line = String(repeating: item, count: bytes / item.utf8.count)
            var mask = CredentialMask()
            return Cost { _ = mask.text(line) }.cpu
        }
        let lines = (0..<size / 200).map { number in
            let id = String(UInt64(number) &* 0x9E37_79B9_7F4A_7C15, radix: 16)
            return number.isMultiple(of: 2)
                ? #"{"level":"info","time":"2026-01-05T10:00:00.000Z","request":{"id":"\#(id)","method":"GET","path":"/api/v1/orders/\#(number)"},"status":200,"duration":12,"msg":"request completed"}"#
                : #"10.0.0.7 - - [05/Jan/2026:10:00:00 +0000] "GET /api/v1/orders/\#(number)?session=\#(id) HTTP/1.1" 200 512 "https://shop.invalid/cart" "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0""#
        }
        var task = TaskSpec()
        task.container.environment = ["DB_PASSWORD=correct-horse-7", "API_TOKEN=battery-staple-9"]
        let megabytes = Double(lines.map(\.utf8.count).reduce(0, +)) / 1e6
        let cost = Cost { _ = MaskedText.lines(lines, of: task) }.cpu
        return [
            Figure("logs-mask-lines-10mb-cpu", cost * 10 / megabytes, "s"),
            Figure("logs-mask-10mb-cpu", costs[1], "s"),
            Figure("logs-mask-growth", costs[1] / costs[0], "x"),
        ]
    }

    private static func printFigures(_ subject: BenchSubject) throws -> [Figure] {
        try figures("logs-print", subject, catalog: .standard, options: [])
    }

    /// Parses every line and also prints it, which is the most work that `--level` can cause.
    private static func jsonFigures(_ subject: BenchSubject) throws -> [Figure] {
        let line =
            #"{"level":"{{choice info|info|warn|error}}","time":"{{time yyyy-MM-dd HH:mm:ss.SSS}}","#
            + #""pid":1,"request":{"id":"{{hex 16}}","method":"GET","path":"/orders/{{counter}}"},"#
            + #""status":200,"duration":{{number 1-900}},"msg":"request completed"}"#
        let rule = "burst: 100000, gap: 100us, line: '\(line)'"
        let text =
            "images: {skep/logburst: {tags: [latest], logs: [{start: 0.5s, \(rule)}, {every: 10m, \(rule)}]}}"
        let catalog = try ImageCatalogFile.parse(text, file: "bench")
        return try figures("logs-json", subject, catalog: catalog, options: ["--level", "info"])
    }

    private static func figures(
        _ name: String,
        _ subject: BenchSubject,
        catalog: ImageCatalog,
        options: [String]
    ) throws -> [Figure] {
        // Each task has written two and a half bursts by then.
        let age = Duration.seconds(Extent.isQuick ? 2 : 1_206)
        return try withBursts(tasks: 4, catalog: catalog) { stage in
            try blocking { await stage.host.skip(age) }
            let shared = ["--tail", Extent.isQuick ? "1000" : "250000", "-t", "burst"]
            let own = try printing(subject.program, ["logs"] + options + shared, from: stage)
            let peer = try printing(docker ?? "", ["service", "logs"] + shared, from: stage)
            return [
                Figure(name + "-lines", own.lines, "lines"),
                Figure(name + "-cpu", own.cpu, "s"),
                Figure(name + "-ratio", (own.cpu / own.lines) / (peer.cpu / peer.lines), "x"),
                Figure(name + "-resident-peak", own.megabytes, "MB"),
            ]
        }
    }

    /// Follows one task through its burst of 10,000 lines a second, and keeps toggling the wrap.
    private static func followFigures(_ subject: BenchSubject) throws -> [Figure] {
        try withBursts(tasks: 1) { stage in
            let fixture = try ProgramFixture(subject)
            let arguments = ["attach", "unix://" + stage.path, "--at", "services/burst/logs"]
            let (session, _) = try fixture.start(arguments)
            try session.see("of task 1", within: .seconds(30))
            let process = session.terminal.processID
            let (cpu, began) = (ProcessUsage.cpu(of: process), cpt_now())
            let waits = try (0..<Extent.few(100)).map { press in
                let pressed = cpt_now()
                try session.type("w")
                try session.wait(for: "the title", within: .seconds(20), settling: false) {
                    $0.lines.contains { $0.contains("· wrap") } == press.isMultiple(of: 2)
                }
                defer { session.watch(for: .milliseconds(50)) }
                return Double(cpt_now() - pressed) / 1e6
            }
            let seconds = Double(cpt_now() - began) / 1e9
            return [
                Figure(
                    "logs-follow-cpu",
                    (ProcessUsage.cpu(of: process) - cpu) / seconds * 100,
                    "%"
                ),
                Figure("logs-follow-key-p99", waits.percentile(0.99), "ms"),
            ]
        }
    }

    private static func withBursts(
        tasks: UInt64,
        catalog: ImageCatalog = .standard,
        _ measure: (EngineStage) throws -> [Figure]
    )
        throws
        -> [Figure]
    {
        let stage = try blocking {
            let stage = try await EngineStage.open(
                services: 0,
                tasks: 0,
                nodes: 4,
                catalog: catalog
            )
            var spec = ServiceSpec(name: "burst")
            spec.task.container.image = "skep/logburst"
            spec.mode = .replicated(replicas: tasks)
            _ = try await stage.session.perform(.createService(spec))
            return stage
        }
        defer { try? blocking { await stage.close() } }
        return try measure(stage)
    }

    private static func printing(_ program: String, _ arguments: [String], from stage: EngineStage)
        throws -> (lines: Double, cpu: Double, megabytes: Double)
    {
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(filePath: program)
        process.arguments = arguments
        process.environment = ["HOME": "/nonexistent", "DOCKER_HOST": "unix://" + stage.path]
        process.standardOutput = output
        let start = ProcessUsage.childrenCPU
        try process.run()
        var (lines, peak) = (0, 0.0)
        while case let bytes = output.fileHandleForReading.availableData, !bytes.isEmpty {
            lines += bytes.withUnsafeBytes { $0.count { $0 == UInt8(ascii: "\n") } }
            // The figure is gone once the process has exited.
            peak = Double.maximum(peak, ProcessUsage.peakMegabytes(of: process.processIdentifier))
        }
        process.waitUntilExit()
        guard process.terminationStatus == 0, lines > 0 else {
            throw Unmeasurable("\(program) printed \(lines) lines and failed")
        }
        return (Double(lines), ProcessUsage.childrenCPU - start, peak)
    }
}
