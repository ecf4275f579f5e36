package import Basics
package import Cells
import ClusterSession
import Localization
package import SwarmModel

/// A change in the cluster, with a readable description.
package struct ClusterEvent: Hashable, Sendable {
    struct Origin: Hashable, Sendable {
        var author: String?
        /// The value that ``ChangeEntry/effects`` has if skep made the change.
        var effect: String?
        /// If this is false, the event's moment is only the earliest possible one.
        var hasTime = true
        /// The time by the swarm's clock, if the event's moment is that of the author's machine.
        var storedAt: Moment?
    }

    package let moment: Moment
    /// The node, service or task that the event is about.
    package let subject: ObjectReference
    let phrase: LocalizedText
    package let role: StyleRole
    /// The action, as in `docker events`.
    ///
    /// For a task, this is its new state.
    package var action = "update"
    /// The object's name and changed fields, as in `docker events`.
    package var attributes: [String: String] = [:]

    /// The description without environment values, if it has any.
    var masked: LocalizedText?

    /// Set for a change that a client has asked for, as opposed to one that Swarm has made.
    var origin: Origin?
    /// The services, stacks and nodes of an entry of the history.
    var subjects: [String] = []

    /// The description in the user's language.
    package var message: SafeText { signed(phrase).safe }

    func signed(_ text: LocalizedText) -> LocalizedText {
        origin?.author.map { "\(text) (by \($0))" } ?? text
    }
}

/// The most recent events, oldest first.
package struct ClusterEventLog: Sendable {
    package private(set) var events: [ClusterEvent] = []
    /// The number of old events that were discarded.
    package private(set) var dropped = 0

    private static let limit = 1_000

    package init() {}

    /// Removes the events after `moment`, because the cluster was rewound to that time.
    package mutating func forget(after moment: Moment) { events.removeAll { $0.moment > moment } }

    /// Adds the events from before the first snapshot.
    package mutating func add(past: [ClusterEvent]) {
        events.insert(contentsOf: past.suffix(max(0, Self.limit - events.count)), at: 0)
    }

    package mutating func add(_ new: [ClusterEvent]) {
        events.append(contentsOf: new)
        let surplus = events.count - Self.limit
        guard surplus > 0 else { return }
        events.removeFirst(surplus)
        dropped += surplus
    }
}

extension ClusterEvent {
    /// Returns an event in the format of `docker events --format '{{json .}}'`.
    ///
    /// The engine emits no task events, so skep gives them the type `task` and uses their state as
    /// the action.
    package func json(in cluster: ClusterState) -> JSONValue {
        EngineEvent(
            type: ClusterState.kindWord(of: subject),
            action: action,
            id: subject.fullID,
            attributes: attributes,
            time: cluster.snapshot.wallTime(of: moment)
        ).json
    }
}
