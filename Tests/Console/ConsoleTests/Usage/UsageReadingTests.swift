import Basics
import NodeCalls
import SwarmModel
import Testing

@testable import Console
@testable import Reports

@Suite struct UsageReadingTests {
    @Test func `computes usage from an engine's response as docker stats does`() throws {
        let reading = try #require(UsageReading(try JSONValue(bytes: Array(Self.response.utf8))))
        #expect(reading.processorTime == 2_500_000_000)
        // Memory excludes the reclaimable file cache.
        #expect(reading.memory == 40_000_000 - 10_000_000)
        #expect(reading.memoryLimit == 64_000_000)
        #expect(reading.received == 1_100)
        #expect(reading.sent == 2_200)
        #expect(reading.read == 4_096 + 512)
        #expect(reading.written == 8_192)
        #expect(!reading.isSimulated)
    }

    @Test func `reads the cgroup v1 name of the file cache`() throws {
        let response = Self.response.replacing("inactive_file", with: "total_inactive_file")
        let reading = try #require(UsageReading(try JSONValue(bytes: Array(response.utf8))))
        #expect(reading.memory == 30_000_000)
    }

    @Test func `a stopped container has no reading`() throws {
        let response = #"{"read": "0001-01-01T00:00:00Z", "cpu_stats": {}, "memory_stats": {}}"#
        #expect(UsageReading(try JSONValue(bytes: Array(response.utf8))) == nil)
    }

    @Test func `reports CPU usage on a kernel without memory cgroups`() throws {
        let response = """
            {"read": "2026-02-01T10:00:00Z", "cpu_stats": {"cpu_usage": {"total_usage": 5}},
             "memory_stats": {}}
            """
        let reading = try #require(UsageReading(try JSONValue(bytes: Array(response.utf8))))
        #expect(reading.processorTime == 5)
        #expect(reading.memory == 0)
    }

    @Test func `sums and formats extreme values without overflow`() throws {
        let most = "9223372036854775807"
        let response = """
            {"read": "2026-02-01T10:00:00Z", "cpu_stats": {"cpu_usage": {"total_usage": 0}},
             "memory_stats": {"usage": \(most), "limit": \(most)},
             "networks": {"eth0": {"rx_bytes": \(most)}, "eth1": {"rx_bytes": \(most)}}}
            """
        let first = try #require(UsageReading(try JSONValue(bytes: Array(response.utf8))))
        var second = first
        second.at = first.at + .milliseconds(200)
        second.processorTime = .max
        second.sent = .max
        let usage = try #require(Usage(from: first, to: second))
        var sum = Usage()
        for _ in 0..<1_000 { sum += usage }
        #expect(sum.containers == 1_000)
        #expect(sum.memoryLimit > 0)
        #expect(!UsageCells.pair(sum.sent, sum.received).isEmpty)
        #expect(!UsageText.cores(sum.processors).isEmpty)
    }

    @Test func `derives per-second rates from two readings`() throws {
        let first = try #require(UsageReading(try JSONValue(bytes: Array(Self.response.utf8))))
        var second = first
        second.at = first.at + .seconds(4)
        second.processorTime += 1_000_000_000
        second.sent += 4_000
        let usage = try #require(Usage(from: first, to: second))
        #expect(usage.processors == 0.25)
        #expect(usage.sent == 1_000)
        #expect(usage.received == 0)
        #expect(usage.memory == 30_000_000)
        // The counters went backward, as after a container restart.
        #expect(Usage(from: second, to: first) == nil)
    }

    private static let response = """
        {"read": "2026-02-01T10:00:00.5Z", "cpu_stats": {"cpu_usage": {"total_usage": 2500000000}},
         "memory_stats": {"usage": 40000000, "limit": 64000000, "stats": {"inactive_file": 10000000}},
         "networks": {"eth0": {"rx_bytes": 1000, "tx_bytes": 2000},
                      "eth1": {"rx_bytes": 100, "tx_bytes": 200}},
         "blkio_stats": {"io_service_bytes_recursive": [
             {"major": 8, "minor": 0, "op": "read", "value": 4096},
             {"major": 8, "minor": 0, "op": "write", "value": 8192},
             {"major": 9, "minor": 0, "op": "Read", "value": 512},
             {"major": 9, "minor": 0, "op": "Total", "value": 999}]}}
        """
}
