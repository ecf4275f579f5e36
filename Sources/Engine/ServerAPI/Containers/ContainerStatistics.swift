import Basics
import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

/// A container for which `GET /containers/ID/stats` reports statistics.
package protocol MeasuredContainer: Sendable {
    var isRunning: Bool { get }
    var use: SimulatedUse { get }
}

/// The simulated resource usage of a container.
///
/// The values are derived from the container's image, ID, age and request count, so the same moment
/// always yields the same values. The response marks them as simulated.
package struct SimulatedUse: Sendable {
    /// A sampling time and the number of requests served until then.
    package struct Instant: Hashable, Sendable {
        let moment: Moment
        let requests: Int
    }

    /// The earlier sample that CPU usage is compared with.
    package enum Earlier: Sendable {
        case nothing
        case aSecondAgo
        case reading(Instant)
    }

    let view: EngineView
    let id: ContainerID
    let name: String
    let isRunning: Bool
    let startedAt: Moment?
    let processorLimit: Int64
    let memoryLimit: Int64
    let load: SimulatedLoad
    let requests: Int

    package var now: Instant { Instant(moment: view.snapshot.now, requests: requests) }

    /// Returns one line of `GET /containers/ID/stats`.
    package func statistics(after earlier: Earlier) -> JSONValue {
        let before = instant(earlier)
        let age = age(at: now.moment)
        let whole: JSONValue = [
            "simulated": true,
            "read": wall(isRunning ? now : nil),
            "preread": wall(isRunning ? before : nil),
            "pids_stats": isRunning ? ["current": 1] : [:],
            "blkio_stats": blockStatistics(age),
            "num_procs": 0, "storage_stats": [:],
            "cpu_stats": processorStatistics(isRunning ? now : nil),
            "precpu_stats": processorStatistics(isRunning ? before : nil),
            "memory_stats": isRunning ? memoryStatistics(age) : [:],
            "name": .string("/" + name),
            "id": .string(id.description),
            "networks": isRunning ? networkStatistics(age) : [:],
        ]
        return view.form.has(52) ? whole.adding("os_type", "linux") : whole
    }

    private func instant(_ earlier: Earlier) -> Instant? {
        switch earlier {
        case .nothing: return nil
        case .reading(let instant): return instant
        case .aSecondAgo:
            let moment = now.moment - .seconds(1)
            let (age, before) = (age(at: now.moment), age(at: moment))
            // Arrival times are not recorded, so assume that the requests were evenly spread.
            let share = age > 0 ? Double(before) / Double(age) : 0
            return Instant(moment: moment, requests: Int(Double(requests) * share))
        }
    }

    private func age(at moment: Moment) -> Int64 {
        isRunning ? max(0, (moment - (startedAt ?? moment)).nanoseconds) : 0
    }

    private func wall(_ instant: Instant?) -> JSONValue {
        .string(instant.map { view.snapshot.wallTime(of: $0.moment).rfc3339 } ?? WallTime.zeroText)
    }

    private var processors: Int64 {
        max(1, (view.node?.description.resources.nanoCPUs ?? 0) / 1_000_000_000)
    }

    private func processorStatistics(_ instant: Instant?) -> JSONValue {
        guard let instant else {
            return [
                "cpu_usage": Self.usage(0),
                "throttling_data": ["periods": 0, "throttled_periods": 0, "throttled_time": 0],
            ]
        }
        let age = age(at: instant.moment)
        // The CPU limit may exceed the node's CPUs, so cap it at the node's capacity.
        let all = processors * 1_000
        let permille = processorLimit > 0 ? min(processorLimit / 1_000_000, all) : all
        let most = age / 1_000 * permille
        let uptime = (instant.moment - Moment.zero).nanoseconds
        return [
            "cpu_usage": Self.usage(min(load.processorTime(age, instant.requests), most)),
            "system_cpu_usage": JSONValue(uptime * processors),
            "online_cpus": JSONValue(processors),
            "throttling_data": ["periods": 0, "throttled_periods": 0, "throttled_time": 0],
        ]
    }

    private static func usage(_ total: Int64) -> JSONValue {
        [
            "total_usage": JSONValue(total), "usage_in_kernelmode": JSONValue(total / 4),
            "usage_in_usermode": JSONValue(total - total / 4),
        ]
    }

    private func memoryStatistics(_ age: Int64) -> JSONValue {
        let room = memoryLimit > 0 ? memoryLimit : view.node?.description.resources.memoryBytes ?? 0
        let requested = load.memory(age, requests)
        return [
            "usage": JSONValue(room > 0 ? min(requested, room / 10 * 9) : requested),
            "stats": ["inactive_file": 0], "limit": JSONValue(room),
        ]
    }

    private func networkStatistics(_ age: Int64) -> JSONValue {
        let received = load.bytesReceived(age, requests)
        let sent = load.bytesSent(age, requests)
        return [
            "eth0": [
                "rx_bytes": JSONValue(received), "rx_packets": JSONValue(received / 500),
                "rx_errors": 0, "rx_dropped": 0,
                "tx_bytes": JSONValue(sent), "tx_packets": JSONValue(sent / 900),
                "tx_errors": 0, "tx_dropped": 0,
            ]
        ]
    }

    private func blockStatistics(_ age: Int64) -> JSONValue {
        guard isRunning else { return ["io_service_bytes_recursive": .null] }
        return [
            "io_service_bytes_recursive": [
                ["major": 8, "minor": 0, "op": "Read", "value": JSONValue(load.bytesRead)],
                [
                    "major": 8, "minor": 0, "op": "Write",
                    "value": JSONValue(load.bytesWritten(age, requests)),
                ],
            ]
        ]
    }
}

extension ContainerView: MeasuredContainer {
    package var use: SimulatedUse {
        let limits = task.spec.value.resources.limits
        return SimulatedUse(
            view: view,
            id: id,
            name: task.name,
            isRunning: isRunning,
            startedAt: startedAt,
            processorLimit: limits.nanoCPUs,
            memoryLimit: limits.memoryBytes,
            load: SimulatedLoad(seed: id.description, imageBytes: info?.imageBytes ?? 0),
            requests: info?.requestsServed ?? 0
        )
    }
}

extension StandaloneContainerView: MeasuredContainer {
    package var isRunning: Bool { container.isRunning }

    package var use: SimulatedUse {
        SimulatedUse(
            view: view,
            id: container.id,
            name: container.name,
            isRunning: container.isRunning,
            startedAt: container.run.startedAt.map { .zero + ($0 - view.epoch) },
            processorLimit: container.host.number("NanoCpus"),
            memoryLimit: container.host.number("Memory"),
            load: SimulatedLoad(seed: container.id.description, imageBytes: 0),
            requests: 0
        )
    }
}
