import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension Describer {
    /// Formats the events, newest first.
    static func events(
        _ events: [ClusterEvent],
        dropped: Int,
        in cluster: ClusterState
    ) -> [Line] {
        guard !events.isEmpty else {
            return [
                Line("No events yet.", .dim),
                Line(
                    "Cluster changes appear here. For example, scale a service or drain a node.",
                    .dim
                ),
            ]
        }
        var lines = events.reversed().map { event -> Line in
            let wall = cluster.snapshot.wallTime(of: event.moment).nanoseconds
            return [
                Span(Age.timeOfDay(nanoseconds: wall) + "  ", .dim),
                Span(event.message, event.role),
            ]
        }
        if dropped > 0 {
            lines.append(Line("\(dropped) older events were discarded", .dim))
        }
        return lines
    }
}
