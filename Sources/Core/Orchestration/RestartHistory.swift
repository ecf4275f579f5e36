import Basics
import SwarmModel

/// The restart counts of each service's slots, for specs that limit restart attempts.
///
/// The history exists only in the leader's memory. A new leader rebuilds it from the tasks (INI-4).
///
/// - Source: RST-7, RST-10 to RST-17.
struct RestartHistory: Codable, Sendable {
    private struct Record: Codable, Sendable {
        var specVersion: UInt64?
        var total: UInt64 = 0
        /// The restart times, oldest first.
        ///
        /// They are recorded only for specs with a restart window.
        var moments: [Moment] = []
    }

    private struct Slots: Codable, Sendable {
        @SavedInOrder var records: [TaskSlot: Record] = [:]
    }

    @SavedInOrder private var services: [ServiceID: Slots] = [:]

    /// Whether the restart policy in the task's own spec allows a replacement, whether or not the
    /// task has terminated.
    ///
    /// - Source: RST-10 to RST-15, JOB-7.
    func allowsRestart(of task: SwarmTask, of service: Service) -> Bool {
        let policy = task.spec.value.restart
        switch policy?.condition ?? .any {
        case .none: return false
        case .onFailure where task.state == .complete: return false
        case .any where task.state == .complete && service.spec.mode.isJob: return false
        case .onFailure, .any: break
        }
        guard let policy, policy.maxAttempts > 0,
            let record = services[service.id]?.records[service.slot(of: task)],
            task.specVersion == nil || task.specVersion == record.specVersion
        else { return true }
        return Self.count(in: record, before: task, policy: policy) < policy.maxAttempts
    }

    private static func count(
        in record: Record,
        before task: SwarmTask,
        policy: RestartPolicy
    ) -> UInt64 {
        guard let window = policy.window, window > .zero else { return record.total }
        let end = task.orderingMoment
        let start = end - window
        return UInt64(record.moments.count { $0 > start && $0 < end })
    }

    /// Records that `replacement` was created at `moment` to replace a terminated task.
    ///
    /// - Source: RST-7, RST-15, RST-16.
    mutating func record(_ replacement: SwarmTask, of service: Service, at moment: Moment) {
        guard let policy = replacement.spec.value.restart, policy.maxAttempts > 0 else { return }
        let slot = service.slot(of: replacement)
        var record =
            services[service.id]?.records[slot]
            ?? Record(specVersion: replacement.specVersion)
        if let version = replacement.specVersion, version != record.specVersion {
            record = Record(specVersion: version)
        }
        record.total += 1
        if let window = policy.window, window > .zero {
            record.moments.removeAll { $0 <= moment - window - window }
            record.moments.append(moment)
        }
        services[service.id, default: Slots()].records[slot] = record
    }

    /// Discards the history of a removed service (RST-17).
    mutating func forget(_ service: ServiceID) { services[service] = nil }
}

extension Service {
    /// The slot that a task of this service fills.
    ///
    /// Global jobs use the node, like global services (JOB-10).
    func slot(of task: SwarmTask) -> TaskSlot {
        guard spec.mode.runsOnEveryNode, let node = task.nodeID else { return .slot(task.slot) }
        return .node(node)
    }
}

extension ServiceMode {
    /// Whether the mode has one slot per node instead of numbered slots.
    var runsOnEveryNode: Bool {
        switch self {
        case .global, .globalJob: true
        case .replicated, .replicatedJob: false
        }
    }
}
