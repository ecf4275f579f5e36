import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// Renders the section of an object's description that compares its usage with its reservations and
/// limits.
struct UsageText {
    let reference: ObjectReference
    let cluster: ClusterState
    let history: UsageHistory
    /// The recent usage values, oldest first.
    let trail: [Usage]

    /// Returns the section, or no lines if there is no data yet.
    func lines() -> [Line] {
        var text = Description()
        guard let usage = history.usage(of: reference, in: cluster.store) else {
            guard let rejection else { return [] }
            text.section("Resource usage")
            text.field("Unavailable", rejection.message, .warn)
            return text.lines
        }
        text.section("Resource usage")
        let line = { (value: (Usage) -> Double) in Self.line(trail.map(value)) }
        let cores = Self.cores(usage.processors)
        let room = room
        text.field("CPU", of(cores, room.nanoCPUs, Amount.cores) + line(\.processors))
        text.field(
            "Memory",
            of(Amount.bytes(usage.memory), room.memoryBytes, Amount.bytes)
                + line { Double($0.memory) }
        )
        text.field(
            "Network",
            localized("\(Self.rate(usage.received)) in, \(Self.rate(usage.sent)) out")
                + line { $0.received + $0.sent }
        )
        text.field(
            "Disk",
            localized("\(Self.rate(usage.read)) read, \(Self.rate(usage.written)) written")
                + line { $0.read + $0.written }
        )
        describeReserved(into: &text)
        describeLimits(into: &text)
        if history.isSimulated(reference) {
            text.field("", "simulated values; no real containers are running", .dim)
        }
        return text.lines
    }

    private var rejection: EngineError? {
        switch reference {
        case .node(let id): history.rejections[id]
        case .task(let id): cluster.store.task(id)?.nodeID.flatMap { history.rejections[$0] }
        default: nil
        }
    }

    // MARK: - Capacity

    /// A node's capacity, or the limits of a task or service.
    ///
    /// Zero means unlimited.
    private var room: Resources {
        switch reference {
        case .node(let id): cluster.store.node(id)?.description.resources ?? Resources()
        case .task(let id): Self.times(1, cluster.store.task(id)?.spec.value.resources.limits)
        case .service(let id): Self.times(running(id), cluster.store.service(id)?.limits)
        default: Resources()
        }
    }

    private func running(_ id: ServiceID) -> Int64 { Int64(cluster.store.tally(of: id).running) }

    private static func times(_ count: Int64, _ limits: ResourceLimits?) -> Resources {
        Resources(
            nanoCPUs: product(limits?.nanoCPUs ?? 0, count),
            memoryBytes: product(limits?.memoryBytes ?? 0, count)
        )
    }

    /// Multiplies without overflowing, because a spec can contain arbitrarily large values.
    private static func product(_ each: Int64, _ count: Int64) -> Int64 {
        let (product, isTooFar) = each.multipliedReportingOverflow(by: count)
        return isTooFar ? .max : product
    }

    private func of(_ used: String, _ room: Int64, _ text: (Int64) -> String) -> String {
        room > 0 ? localized("\(used) of \(text(room))") : used
    }

    private func describeReserved(into text: inout Description) {
        let reserved: Resources
        switch reference {
        case .node(let id):
            reserved = cluster.store.tasks(on: id).filter(\.isLive).reduce(into: Resources()) {
                $0.nanoCPUs += $1.spec.value.resources.reservations.nanoCPUs
                $0.memoryBytes += $1.spec.value.resources.reservations.memoryBytes
            }
        case .service(let id):
            let each = cluster.store.service(id)?.spec.task.resources.reservations ?? Resources()
            reserved = Resources(
                nanoCPUs: Self.product(each.nanoCPUs, running(id)),
                memoryBytes: Self.product(each.memoryBytes, running(id))
            )
        case .task(let id):
            reserved = cluster.store.task(id)?.spec.value.resources.reservations ?? Resources()
        default: return
        }
        guard reserved.nanoCPUs > 0 || reserved.memoryBytes > 0 else {
            return text.field("Reserved", "none", .dim)
        }
        let (cores, memory) = (Amount.cores(reserved.nanoCPUs), Amount.bytes(reserved.memoryBytes))
        text.field("Reserved", "cpu \(cores), memory \(memory)")
    }

    private func describeLimits(into text: inout Description) {
        guard let most = history.extremes(of: reference) else { return }
        let (cores, memory) = (Self.cores(most.processors), Amount.bytes(most.memory))
        let time = Age.text(most.watched)
        text.field("Peak per task", "cpu \(cores), memory \(memory), observed over \(time)")
        if let limits = UsageLimits(most) {
            let (cores, megabytes) = (Amount.cores(limits.nanoCPUs), limits.memory >> 20)
            let flags = "--limit-cpu \(cores) --limit-memory \(megabytes)M"
            text.field("Suggested limits", flags, .accent)
        } else {
            text.field("Suggested limits", "available after one minute of observation", .dim)
        }
    }

    // MARK: - Formatting

    static func cores(_ processors: Double) -> String {
        let thousandths = Int((processors * 1_000).rounded())
        let digits = String(1_000 + thousandths % 1_000).dropFirst()
        return "\(thousandths / 1_000).\(digits)"
    }

    private static func rate(_ bytes: Double) -> String { Amount.bytes(Int64(bytes)) + "/s" }

    /// Formats values as a sparkline, scaled from zero to the highest value.
    static func line(_ values: [Double]) -> String {
        let line = values.count > 1 ? Graphs.sparkline(values.suffix(40)) : ""
        return line.isEmpty ? "" : "  " + line
    }
}

extension Service {
    fileprivate var limits: ResourceLimits { spec.task.resources.limits }
}
