package import Basics
import Cells
package import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Reports cluster events as plain lines, for pipes and screen readers.
///
/// The first snapshot produces a status summary. Later snapshots produce one line per change.
package struct EventLines: Sendable {
    private var cluster: ClusterState?
    private var connection: String?
    private var storageFailure: String?
    /// Services that have been reported as being in a restart loop.
    private var looping: Set<ServiceID> = []
    /// Services with task events since the last check for restart loops.
    private var suspects: Set<ServiceID> = []

    package init() {}

    /// Returns the lines to print for a new snapshot.
    ///
    /// - Parameters:
    ///   - snapshot: The latest snapshot.
    ///   - now: The real time.
    /// - Returns: Lines without terminators. Times are in UTC.
    package mutating func read(_ snapshot: ClusterSnapshot, at now: WallTime) -> [SafeText] {
        if cluster != nil {
            let lines = lines(of: snapshot, at: now) { $0.isPartOfLoop($1) }.map(\.message)
            return lines + loopLines()
        }
        let first = ClusterState(snapshot, receivedAt: now)
        cluster = first
        // The counts are unknown until the cluster has responded.
        let hasData = snapshot.lostContact == nil || !first.nodeOrder.isEmpty
        return (hasData ? Self.status(of: first) : []) + contactLines(snapshot, in: first)
            + storageLines(in: first)
    }

    /// Reports the start and the end of a restart loop once each.
    ///
    /// A line for every restart would drown out other events.
    private mutating func loopLines() -> [SafeText] {
        let candidates = suspects.union(looping)
        suspects = []
        guard let cluster, !candidates.isEmpty else { return [] }
        let time = Self.time(cluster.snapshot.now, in: cluster)
        var lines: [SafeText] = []
        for id in cluster.serviceOrder where candidates.contains(id) {
            guard let service = cluster.store.service(id) else { continue }
            let isLooping = cluster.diagnosis(of: service).restarting > 0
            guard isLooping != looping.contains(id) else { continue }
            if isLooping { looping.insert(id) } else { looping.remove(id) }
            let message =
                isLooping
                ? "tasks keep restarting; task events are hidden until the restarts stop"
                : "tasks have stopped restarting"
            lines.append(time + " \(service.name): \(message)".safe)
        }
        looping.formIntersection(cluster.serviceOrder)
        return lines
    }

    /// Returns whether the event belongs to a restart loop that was already reported.
    private func isPartOfLoop(_ event: ClusterEvent) -> Bool {
        service(ofTasksIn: event).map { looping.contains($0) } ?? false
    }

    /// Returns the service of a task event.
    ///
    /// Merged task events have the service as their subject.
    private func service(ofTasksIn event: ClusterEvent) -> ServiceID? {
        switch event.subject {
        case .task(let id): cluster?.store.task(id)?.serviceID
        case .service(let id) where event.attributes["tasks"] != nil: id
        default: nil
        }
    }

    /// Returns the events without the initial summary, and whether each one reports a problem.
    package mutating func events(
        of snapshot: ClusterSnapshot,
        at now: WallTime
    ) -> [(message: SafeText, isBad: Bool)] {
        lines(of: snapshot, at: now) { _, _ in false }
    }

    private mutating func lines(
        of snapshot: ClusterSnapshot,
        at now: WallTime,
        without isLeftOut: (Self, ClusterEvent) -> Bool
    ) -> [(message: SafeText, isBad: Bool)] {
        guard var next = cluster else {
            cluster = ClusterState(snapshot, receivedAt: now)
            return []
        }
        let before = next
        let differences = next.advance(to: snapshot, receivedAt: now)
        cluster = next
        let events = ClusterEventBuilder.events(of: differences, in: next)
        suspects.formUnion(events.compactMap { service(ofTasksIn: $0) })
        var lines = events.filter { !isLeftOut(self, $0) }.map { event in
            (
                message: Self.time(event.moment, in: next) + " " + event.message,
                isBad: event.role == .bad
            )
        }
        let isHelpless = !snapshot.managers.hasQuorum
        lines += managerLines(before, next).map { (message: $0, isBad: isHelpless) }
        let isLost = snapshot.lostContact != nil
        lines += contactLines(snapshot, in: next).map { (message: $0, isBad: isLost) }
        lines += storageLines(in: next).map { (message: $0, isBad: snapshot.storageFailure != nil) }
        return lines
    }

    /// Reports once that the cluster cannot be saved, and once that it can be saved again.
    private mutating func storageLines(in cluster: ClusterState) -> [SafeText] {
        let failure = cluster.snapshot.storageFailure
        guard failure != storageFailure else { return [] }
        storageFailure = failure
        let text = failure.map { "skep cannot save the cluster: \($0)" }
        let time = Self.time(cluster.snapshot.now, in: cluster)
        return [time + " \(text ?? "skep can save the cluster again")".safe]
    }

    package static func time(_ moment: Moment, in cluster: ClusterState) -> SafeText {
        Age.timeOfDay(nanoseconds: cluster.snapshot.wallTime(of: moment).nanoseconds).safe
    }

    private static func status(of cluster: ClusterState) -> [SafeText] {
        let source = cluster.snapshot.source
        let name =
            switch source {
            case .simulated where cluster.snapshot.hasRealReplicas:
                "cluster \(source.name) with real replicas"
            case .served where cluster.snapshot.hasRealReplicas:
                "cluster with real replicas, served at \(source.name)"
            case .simulated: "simulated cluster \(source.name)"
            case .served: "simulated cluster, served at \(source.name)"
            case .live: "live cluster \(source.name)"
            }
        let (running, desired) = cluster.replicaTotals
        let nodes = "\(cluster.readyNodes) of \(cluster.nodeOrder.count) nodes ready"
        let time = Self.time(cluster.snapshot.now, in: cluster)
        var lines = [
            time
                + " \(name): \(nodes), \(running) of \(desired) tasks running".safe,
            time + " \(cluster.snapshot.managers.sentence)".safe,
        ]
        for id in cluster.serviceOrder {
            guard let service = cluster.store.service(id) else { continue }
            let diagnosis = ServiceDiagnosis(of: service, in: cluster.snapshot)
            let replicas = diagnosis.counts.presentText
            let message =
                diagnosis.statusWord
                + (diagnosis.operationFinding.map { ", but \($0.message)" } ?? "")
            lines.append(time + " service \(service.name): \(replicas), \(message)".safe)
        }
        return lines
    }

    /// Reports the managers' fault tolerance when it changes.
    package func managerLines(_ before: ClusterState, _ after: ClusterState) -> [SafeText] {
        let sentence = after.snapshot.managers.sentence
        guard sentence != before.snapshot.managers.sentence else { return [] }
        return [Self.time(after.snapshot.now, in: after) + " \(sentence)".safe]
    }

    mutating func contactLines(
        _ snapshot: ClusterSnapshot,
        in cluster: ClusterState
    ) -> [SafeText] {
        let reason = snapshot.lostContact?.reason
        guard reason != connection else { return [] }
        connection = reason
        let time = Self.time(snapshot.now, in: cluster)
        return [
            time
                + (reason.map { " the cluster is unreachable: \($0)" }
                ?? " the cluster is reachable again").safe
        ]
    }
}
