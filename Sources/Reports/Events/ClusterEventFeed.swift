package import Basics
import Cells
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// Derives a stream of events from cluster snapshots.
///
/// The first snapshot is the baseline and produces no events.
package struct ClusterEventFeed: Sendable {
    package struct Event: Sendable {
        /// The event as text with a UTC time, such as `12:03:07 node node3 is down`.
        package let message: SafeText
        package let isBad: Bool
        /// The event in the format of `docker events --format '{{json .}}'`, with its text in
        /// `Message`.
        package let json: JSONValue
    }

    private var cluster: ClusterState?
    private var lines = EventLines()

    package init() {}

    /// Returns the events since the previous snapshot.
    package mutating func read(_ snapshot: ClusterSnapshot, at now: WallTime) -> [Event] {
        guard var next = cluster else {
            cluster = ClusterState(snapshot, receivedAt: now)
            return []
        }
        let before = next
        let differences = next.advance(to: snapshot, receivedAt: now)
        cluster = next
        let events = ClusterEventBuilder.events(of: differences, in: next).map {
            Self.event($0, in: next)
        }
        let isHelpless = !snapshot.managers.hasQuorum
        let isLost = snapshot.lostContact != nil
        let managers = lines.managerLines(before, next).map {
            Self.event($0, isHelpless, "managers", snapshot)
        }
        let contact = lines.contactLines(snapshot, in: next).map {
            Self.event($0, isLost, "contact", snapshot)
        }
        return events + managers + contact
    }

    /// Returns the events before the latest snapshot.
    package func past(since start: Moment, _ known: [EngineEvent]) -> [Event] {
        guard let cluster else { return [] }
        return PastEvents(cluster, since: start, known).events.map { Self.event($0, in: cluster) }
    }

    private static func event(_ event: ClusterEvent, in cluster: ClusterState) -> Event {
        var json = event.json(in: cluster)
        json["Message"] = .string(event.message.string)
        let time = Age.time(
            cluster.snapshot.wallTime(of: event.moment),
            seenAt: cluster.snapshot.wallTime(of: cluster.snapshot.now)
        )
        return Event(
            message: time.safe + " " + event.message,
            isBad: event.role == .bad,
            json: json
        )
    }

    /// Creates an event about the whole cluster, which has no equivalent in `docker events`.
    private static func event(
        _ message: SafeText,
        _ isBad: Bool,
        _ action: String,
        _ snapshot: ClusterSnapshot
    ) -> Event {
        let time = snapshot.wallTime(of: snapshot.now)
        let id = snapshot.store.cluster.id.description
        var json = EngineEvent(type: "swarm", action: action, id: id, time: time).json
        // Strip the leading time of day.
        json["Message"] = .string(String(message.string.drop { $0 != " " }.dropFirst()))
        return Event(message: message, isBad: isBad, json: json)
    }
}
