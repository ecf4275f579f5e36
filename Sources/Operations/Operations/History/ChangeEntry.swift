package import Basics
import SwarmModel

/// One change by skep, as the swarm's history stores it.
///
/// Its times are those of the swarm's clock, and its texts are masked.
package struct ChangeEntry: Hashable, Codable, Sendable {
    /// The raw values are stored, and appear in JSON output.
    package enum Result: String, Codable, Sendable {
        case done, failed, timeout, interrupted
        /// skep did not wait for the result.
        case sent
    }

    private static let currentVersion = 1
    /// From 1970 to 2200, so that arithmetic cannot overflow.
    private static let plausibleTimes: Range<Int64> = 0..<7_258_118_400_000_000_000

    private var version = currentVersion
    package let id: String
    package let author: String?
    package let startedAt: WallTime
    /// When the change ended, or else when the entry was last saved.
    package var updatedAt: WallTime
    /// The verb and its objects, such as `scale web=5`.
    package var title = ""
    package var note: String?
    /// The names of the services, stacks and nodes that the change has written to.
    package var subjects: [String] = []
    /// What the engine's events report about those writes, which tells them from other clients' changes.
    package var effects: [String] = []
    /// This is `nil` while the change runs, and after its skep was killed.
    package var result: Result?
    package var reason: String?
    package var downtime: [Downtime] = []
    /// The node that the change retires, which no operation holds between the steps.
    package var retiredNode: NodeID?

    package init(id: String, author: String?, startedAt: WallTime) {
        self.id = id
        self.author = author
        self.startedAt = startedAt
        updatedAt = startedAt
    }

    init?(stored text: String) {
        guard let entry = try? JSONValue(bytes: Array(text.utf8)).decoded(Self.self),
            entry.version == Self.currentVersion
        else { return nil }
        let times = [entry.startedAt, entry.updatedAt] + entry.downtime.flatMap(\.times)
        guard times.allSatisfy({ Self.plausibleTimes.contains($0.nanoseconds) }) else { return nil }
        self = entry
    }

    /// Formats an item of ``effects``, such as `web=5` or `node2=drain`.
    package static func effect(on name: String, _ value: String) -> String { "\(name)=\(value)" }
}

/// How long a service had no running task during a change.
package struct Downtime: Hashable, Codable, Sendable {
    package let service: String
    /// The total of the outages whose start and end skep has seen.
    package internal(set) var milliseconds: UInt32 = 0
    /// The start of an outage whose end skep has not seen.
    package internal(set) var since: WallTime?
    /// The end of an outage whose start skep has not seen.
    package internal(set) var until: WallTime?

    var isEmpty: Bool { self == Downtime(service: service) }
    var times: [WallTime] { [since, until].compactMap(\.self) }
}
