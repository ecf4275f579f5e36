package import Basics
package import SwarmModel

/// What a container has used since its start, and its memory now, as its engine told at one moment.
package struct UsageReading: Hashable, Sendable {
    /// By the engine's own clock.
    package var at: WallTime
    /// Nanoseconds of a processor.
    package var processorTime: Int64
    package var memory: Int64
    /// What it may have; that of the machine where nobody has set a limit.
    package var memoryLimit: Int64
    package var received: Int64
    package var sent: Int64
    package var read: Int64
    package var written: Int64
    package var isSimulated: Bool

    /// More than any machine has, and little enough for sums of all containers.
    private static let mostMemory: Int64 = 1 << 46

    /// Reads an answer to `GET /containers/ID/stats`; `nil` for a container that does not run, and
    /// for one on Windows, which counts otherwise.
    ///
    /// - Source: memory and sums as docker stats counts them: without the files that the kernel can
    ///   forget, all interfaces, all disks (cli: cli/command/container/stats_helpers.go).
    package init?(_ statistics: JSONValue) {
        guard let read = statistics["read"]?.text.flatMap({ WallTime(rfc3339: $0) }),
            let total = statistics["cpu_stats"]?["cpu_usage"]?["total_usage"]?.integer,
            statistics["num_procs"]?.integer ?? 0 == 0
        else { return nil }
        at = read
        processorTime = total
        // A kernel that was started without groups for memory tells nothing of it.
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

/// What is used a second, and of memory now: by one container, or by several together.
package struct Usage: Hashable, Sendable {
    /// Processors at work: 1 is one of them all the time.
    package var processors = 0.0
    package var memory: Int64 = 0
    /// What the containers may have together.
    package var memoryLimit: Int64 = 0
    /// Bytes a second.
    package var received = 0.0
    package var sent = 0.0
    package var read = 0.0
    package var written = 0.0
    /// Of how many containers this is the sum.
    package var containers = 0

    package init() {}

    /// What was used between two readings of one container; `nil` where they tell nothing of that.
    package init?(from earlier: UsageReading, to later: UsageReading) {
        let time = (later.at - earlier.at) / .seconds(1)
        // A container that was started anew counts from 0 again.
        guard time >= 0.1, later.processorTime >= earlier.processorTime else { return nil }
        func rate(_ total: KeyPath<UsageReading, Int64>) -> Double {
            let used = Double(later[keyPath: total] &- earlier[keyPath: total])
            // No machine is faster, and whole numbers can hold the sum of all.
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

    static func += (sum: inout Usage, other: Usage) {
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
