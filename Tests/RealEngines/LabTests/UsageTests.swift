import Basics
import EngineClient
import Foundation
import NodeCalls
import Reports
import SwarmModel
import Testing

/// Compares container usage in the console with `docker stats` and the kernel.
extension LabTests {
    @Test func `usage figures match the kernel's counters`() async throws {
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            "burn",
            "--constraint",
            "node.hostname==w1",
            "--limit-cpu",
            "0.3",
            "--limit-memory",
            "64m",
            "lab/web:1",
            "sh",
            "-c",
            "head -c 20000000 /dev/zero | tail | sleep 900 & while :; do :; done"
        )
        defer { _ = try? lab.docker("m1", "service", "rm", "burn") }
        let id = try #require(await container(of: "burn", on: "w1"))
        let kernel = try #require(KernelGroup(of: id))
        let path = String(lab.socket("w1").dropFirst("unix://".count))
        let engine = try await EngineConnection.open(
            EngineTarget(address: .socket(path: path), name: "w1")
        )

        // The engine reads the kernel's counters between two of the test's own readings.
        let (before, firstSent) = (try kernel.processorTime(), ContinuousClock.now)
        let earlier = try await statistics(of: id, from: engine)
        let (between, firstReceived) = (try kernel.processorTime(), ContinuousClock.now)
        try await Task.sleep(for: .seconds(5))
        let (then, secondSent) = (try kernel.processorTime(), ContinuousClock.now)
        let later = try await statistics(of: id, from: engine)
        let (after, secondReceived) = (try kernel.processorTime(), ContinuousClock.now)
        let first = try #require(UsageReading(earlier))
        let second = try #require(UsageReading(later))
        #expect((before...between).contains(first.processorTime))
        #expect((then...after).contains(second.processorTime))
        let usage = try #require(Usage(from: first, to: second))
        #expect(usage.memoryLimit == 64 << 20)
        let memory = try kernel.memory()
        #expect(Self.isClose(Double(usage.memory), Double(memory)))

        // Docker's own percentage is no reference, because it divides by the machine's CPU ticks,
        // which can fall behind real time on a virtual machine.
        let used = Duration.nanoseconds(second.processorTime - first.processorTime)
        let bounds = used / (secondReceived - firstSent)...used / (secondSent - firstReceived)
        #expect(bounds.contains(usage.processors))
        await engine.close()
    }

    /// Returns whether two values are within two percent of each other.
    private static func isClose(_ one: Double, _ other: Double) -> Bool {
        abs(one - other) <= 0.02 * max(one, other)
    }

    private func container(of service: String, on node: String) async -> String? {
        for _ in 0..<200 {
            let ids = lab.lines(node, "ps", "-q", "--no-trunc", "--filter", "name=\(service).")
            if let id = ids.first { return id }
            try? await Task.sleep(for: .milliseconds(100))
        }
        return nil
    }

    private func statistics(
        of id: String,
        from engine: EngineConnection
    ) async throws -> JSONValue {
        let response = try await engine.send(
            EngineRequest(
                .get,
                "/containers/\(id)/stats",
                query: [("stream", "false"), ("one-shot", "true")]
            )
        )
        return try JSONValue(bytes: response)
    }
}

/// A container's control groups in cgroup v1 or v2.
private struct KernelGroup {
    private let processor: URL
    private let memoryDirectory: URL

    /// Returns `nil` if the kernel has no cgroups for the container.
    init?(of id: String) {
        let root = URL(filePath: "/sys/fs/cgroup")
        let files = FileManager.default
        // Each controller may be a separate file system, which the enumerator does not enter by
        // itself.
        let kinds =
            (try? files.contentsOfDirectory(at: root, includingPropertiesForKeys: nil)) ?? []
        let directories = kinds.flatMap { kind in
            files.enumerator(at: kind, includingPropertiesForKeys: nil)?
                .compactMap { $0 as? URL }.filter { $0.lastPathComponent == id } ?? []
        }
        func directory(with file: String) -> URL? {
            directories.first {
                FileManager.default.fileExists(atPath: $0.appending(path: file).path)
            }
        }
        guard let processor = directory(with: "cpuacct.usage") ?? directory(with: "cpu.stat"),
            let memory = directory(with: "memory.usage_in_bytes")
                ?? directory(with: "memory.current")
        else { return nil }
        self.processor = processor
        memoryDirectory = memory
    }

    /// Returns the CPU time in nanoseconds.
    func processorTime() throws -> Int64 {
        if let text = try? text("cpuacct.usage", in: processor), let time = Int64(text) {
            return time
        }
        return try entry("usage_usec", of: "cpu.stat", in: processor) * 1_000
    }

    /// Returns the memory usage without the reclaimable file cache.
    func memory() throws -> Int64 {
        if let text = try? text("memory.usage_in_bytes", in: memoryDirectory), let all = Int64(text)
        {
            return all
                - (try entry("total_inactive_file", of: "memory.stat", in: memoryDirectory))
        }
        let all = try #require(Int64(try text("memory.current", in: memoryDirectory)))
        return all - (try entry("inactive_file", of: "memory.stat", in: memoryDirectory))
    }

    private func text(_ file: String, in directory: URL) throws -> String {
        try String(contentsOf: directory.appending(path: file), encoding: .utf8)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    private func entry(_ name: String, of file: String, in directory: URL) throws -> Int64 {
        let lines = try text(file, in: directory).split(separator: "\n").map {
            $0.split(separator: " ")
        }
        let line = lines.first { $0.first == name[...] }
        return try #require(line.flatMap { Int64($0[1]) })
    }
}
