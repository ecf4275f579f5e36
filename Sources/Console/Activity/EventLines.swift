package import Basics
import Cells
package import ClusterSession
import SwarmModel
import SwarmStore

/// Tells line by line what happens in a cluster, for pipes and for screen readers.
///
/// A value: snapshots in, lines out. The first snapshot gives how things stand.
package struct EventLines: Sendable {
    private var cluster: ClusterState?
    private var connection: String?
    /// Services whose tasks end again and again, which was told.
    private var looping: Set<ServiceID> = []
    /// Those of which something ended or began since it was last looked whether they do.
    private var suspects: Set<ServiceID> = []

    package init() {}

    /// What is to be told about a snapshot that has come.
    ///
    /// - Parameters:
    ///   - snapshot: the newest one.
    ///   - now: the wall time.
    /// - Returns: lines without their ends; times are in UTC.
    package mutating func read(_ snapshot: ClusterSnapshot, at now: WallTime) -> [SafeText] {
        if cluster != nil {
            let lines = lines(of: snapshot, at: now) { $0.isPartOfLoop($1) }.map(\.words)
            return lines + loopLines()
        }
        let first = ClusterState(snapshot, receivedAt: now)
        cluster = first
        return Self.standing(of: first)
    }

    /// Says once that a service's tasks end again and again, and once that they last: a line for
    /// each end would leave no ear for anything else.
    private mutating func loopLines() -> [SafeText] {
        let candidates = suspects.union(looping)
        suspects = []
        guard let cluster, !candidates.isEmpty else { return [] }
        let time = Self.time(cluster.snapshot.now, in: cluster)
        var lines: [SafeText] = []
        for id in cluster.serviceOrder where candidates.contains(id) {
            guard let service = cluster.store.service(id) else { continue }
            let isLooping = ServiceHealth(service, in: cluster).restarting > 0
            guard isLooping != looping.contains(id) else { continue }
            if isLooping { looping.insert(id) } else { looping.remove(id) }
            let words =
                isLooping
                ? "its tasks end again and again; no more of them is told until that is over"
                : "its tasks do not end again and again any more"
            lines.append(time + " \(service.name): \(words)".safe)
        }
        looping.formIntersection(cluster.serviceOrder)
        return lines
    }

    /// Whether it is one more start or end of what is known to end again and again.
    private func isPartOfLoop(_ event: ClusterEvent) -> Bool {
        service(ofTasksIn: event).map { looping.contains($0) } ?? false
    }

    /// Whose tasks an event is about; several are told of as their service's.
    private func service(ofTasksIn event: ClusterEvent) -> ServiceID? {
        switch event.subject {
        case .task(let id): cluster?.store.task(id)?.serviceID
        case .service(let id) where event.attributes["tasks"] != nil: id
        default: nil
        }
    }

    /// The same without how things stand at first, and whether each is trouble.
    package mutating func events(
        of snapshot: ClusterSnapshot,
        at now: WallTime
    ) -> [(words: SafeText, isBad: Bool)] {
        lines(of: snapshot, at: now) { _, _ in false }
    }

    private mutating func lines(
        of snapshot: ClusterSnapshot,
        at now: WallTime,
        without isLeftOut: (Self, ClusterEvent) -> Bool
    ) -> [(words: SafeText, isBad: Bool)] {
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
                words: Self.time(event.moment, in: next) + " " + event.words,
                isBad: event.slot == .bad
            )
        }
        let isHelpless = !snapshot.managers.hasQuorum
        lines += managerLines(before, next).map { (words: $0, isBad: isHelpless) }
        let isLost = snapshot.lostContact != nil
        lines += contactLines(snapshot, in: next).map { (words: $0, isBad: isLost) }
        return lines
    }

    static func time(_ moment: Moment, in cluster: ClusterState) -> SafeText {
        Age.timeOfDay(nanoseconds: cluster.snapshot.wallTime(of: moment).nanoseconds).safe
    }

    private static func standing(of cluster: ClusterState) -> [SafeText] {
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
        let wanted = cluster.store.taskTally.wanted
        let nodes = "\(cluster.readyNodes) of \(cluster.nodeOrder.count) nodes ready"
        let time = Self.time(cluster.snapshot.now, in: cluster)
        var lines = [
            time + " \(name): \(nodes), \(cluster.runningTasks) of \(wanted) tasks running".safe,
            time + " \(cluster.snapshot.managers.sentence)".safe,
        ]
        for id in cluster.serviceOrder {
            guard let service = cluster.store.service(id) else { continue }
            let reading = ServiceHealth(service, in: cluster)
            let words = reading.status(nil).word
            lines.append(time + " service \(service.name): \(reading.replicas), \(words)".safe)
        }
        return lines
    }

    /// What the managers can stand to lose, when that has become different.
    func managerLines(_ before: ClusterState, _ after: ClusterState) -> [SafeText] {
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
                + (reason.map { " the cluster does not answer: \($0)" } ?? " it answers again").safe
        ]
    }
}
