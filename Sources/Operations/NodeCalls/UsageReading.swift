package import Basics
package import SwarmModel

/// A container's cumulative usage counters and current memory, as its engine reported them.
package struct UsageReading: Hashable, Sendable {
    /// The time of the reading, by the engine's clock.
    package var at: WallTime
    /// The CPU time in nanoseconds.
    package var processorTime: Int64
    package var memory: Int64
    /// The memory limit, or the node's total memory if the container has no limit.
    package var memoryLimit: Int64
    package var received: Int64
    package var sent: Int64
    package var read: Int64
    package var written: Int64
    package var isSimulated: Bool

    /// A cap that exceeds any machine's memory but keeps totals from overflowing.
    private static let mostMemory: Int64 = 1 << 46

    /// Parses the response of `GET /containers/ID/stats`.
    ///
    /// Returns `nil` for a stopped container, and for a Windows container, which uses different
    /// counters.
    ///
    /// - Source: Matches `docker stats`: memory excludes the inactive file cache, and totals cover
    ///   all interfaces and disks (cli: cli/command/container/stats_helpers.go).
    package init?(_ statistics: JSONValue) {
        guard let read = statistics["read"]?.text.flatMap({ WallTime(rfc3339: $0) }),
            let total = statistics["cpu_stats"]?["cpu_usage"]?["total_usage"]?.integer,
            (statistics["num_procs"]?.integer ?? 0) == 0
        else { return nil }
        at = read
        processorTime = total
        // A kernel that was booted without the memory cgroup reports no memory statistics.
        let memory = statistics["memory_stats"]
        let details = memory?["stats"]
        let usage = Self.amount(memory?["usage"])
        let forgettable = Self.amount(details?["total_inactive_file"] ?? details?["inactive_file"])
        self.memory = forgettable < usage ? usage - forgettable : usage
        memoryLimit = Self.amount(memory?["limit"])
        let networks = statistics["networks"]?.members ?? []
        received = networks.reduce(0) { $0 &+ ($1.value["rx_bytes"]?.integer ?? 0) }
        sent = networks.reduce(0) { $0 &+ ($1.value["tx_bytes"]?.integer ?? 0) }
        let blocks = statistics["blkio_stats"]?["io_service_bytes_recursive"]?.elements ?? []
        func bytes(_ first: Character) -> Int64 {
            blocks.reduce(0) { sum, entry in
                let isMeant = entry["op"]?.text?.lowercased().first == first
                return sum &+ (isMeant ? entry["value"]?.integer ?? 0 : 0)
            }
        }
        self.read = bytes("r")
        written = bytes("w")
        isSimulated = statistics["simulated"]?.flag == true
    }

    private static func amount(_ value: JSONValue?) -> Int64 {
        min(max(0, value?.integer ?? 0), mostMemory)
    }
}

/// The per-second rates and current memory of one or more containers.
package struct Usage: Hashable, Sendable {
    /// The CPU usage, where 1 is one fully used core.
    package var processors = 0.0
    package var memory: Int64 = 0
    /// The sum of the containers' memory limits.
    package var memoryLimit: Int64 = 0
    /// The network and disk rates, in bytes per second.
    package var received = 0.0
    package var sent = 0.0
    package var read = 0.0
    package var written = 0.0
    /// The number of containers in the total.
    package var containers = 0

    package init() {}

    /// Computes the usage between two readings of a container.
    ///
    /// Returns `nil` if the readings cannot be compared.
    package init?(from earlier: UsageReading, to later: UsageReading) {
        let time = (later.at - earlier.at) / .seconds(1)
        // A restarted container resets its counters to 0.
        guard time >= 0.1, later.processorTime >= earlier.processorTime else { return nil }
        func rate(_ total: KeyPath<UsageReading, Int64>) -> Double {
            let used = Double(later[keyPath: total] &- earlier[keyPath: total])
            // The cap exceeds any real rate, but keeps totals within the range of an integer.
            return min(1e13, max(0, used) / time)
        }
        processors = rate(\.processorTime) / 1_000_000_000
        memory = later.memory
        memoryLimit = later.memoryLimit
        received = rate(\.received)
        sent = rate(\.sent)
        read = rate(\.read)
        written = rate(\.written)
        containers = 1
    }

    package static func += (sum: inout Usage, other: Usage) {
        sum.processors += other.processors
        sum.memory += other.memory
        sum.memoryLimit += other.memoryLimit
        sum.received += other.received
        sum.sent += other.sent
        sum.read += other.read
        sum.written += other.written
        sum.containers += other.containers
    }
}
