package import Basics

/// An event as `GET /events` reports it.
package struct EngineEvent: Hashable, Sendable {
    package var type: String
    package var action: String
    package var id: String
    package var attributes: [String: String]
    /// The only machine that reports the event, or `nil` for a swarm event that all managers
    /// report.
    package var machine: String?
    package var time: WallTime

    package init(
        type: String,
        action: String,
        id: String,
        attributes: [String: String] = [:],
        machine: String? = nil,
        time: WallTime
    ) {
        self.type = type
        self.action = action
        self.id = id
        self.attributes = attributes
        self.machine = machine
        self.time = time
    }

    /// The event as `docker events --format '{{json .}}'` prints it.
    package var json: JSONValue {
        [
            "Type": .string(type), "Action": .string(action),
            "Actor": ["ID": .string(id), "Attributes": JSONValue(attributes)],
            "scope": .string(machine == nil ? "swarm" : "local"),
            "time": JSONValue(time.nanoseconds / 1_000_000_000),
            "timeNano": JSONValue(time.nanoseconds),
        ]
    }
}
