package import Basics
package import SwarmModel
import SwarmStore

/// The `filters`, `since` and `until` parameters of `GET /events`.
package struct EventFilter: Hashable, Sendable {
    private let filters: EngineFilters
    package let since: WallTime?
    package let until: WallTime?

    /// Parses the query of `GET /events`.
    ///
    /// Unknown keys are ignored, as in Docker.
    ///
    /// - Throws: 400 for an invalid filter or time.
    package init(_ query: QueryItems, epoch: WallTime) throws(EngineError) {
        filters = try query.filters()
        since = try query.moment("since", epoch: epoch).map { epoch + ($0 - .zero) }
        until = try query.moment("until", epoch: epoch).map { epoch + ($0 - .zero) }
        if let since, let until, since > until {
            throw EngineError(
                status: 400,
                message: "`since` time (\(since.rfc3339)) cannot be after `until` time "
                    + "(\(until.rfc3339))"
            )
        }
    }

    package func keeps(_ event: EngineEvent) -> Bool {
        fits("type") { event.type == $0 }
            && fits("event") { Self.isAction(event.action, $0) }
            && fits("scope") { (event.machine == nil ? "swarm" : "local") == $0 }
            && FilterRules.has(
                event.attributes,
                all: FilterRules.labels(filters["label"])
            )
            && [
                "container", "image", "volume", "network", "service", "node", "secret", "config",
                "daemon", "plugin",
            ]
            .allSatisfy { names(event, $0) }
    }

    /// `health_status` matches every health state, and `exec_create` matches every command.
    private static func isAction(_ action: String, _ requested: String) -> Bool {
        action == requested || action.hasPrefix(requested + ":")
    }

    private func fits(_ key: String, _ test: (String) -> Bool) -> Bool {
        let requested = filters[key]
        return requested.isEmpty || requested.contains(where: test)
    }

    private func names(_ event: EngineEvent, _ kind: String) -> Bool {
        fits(kind) { requested in
            if event.type == kind {
                return event.id.hasPrefix(requested) || event.attributes["name"] == requested
            }
            // Events of a task's container also match its service.
            let labels = ["com.docker.swarm.\(kind).id", "com.docker.swarm.\(kind).name"]
            if event.type == "container",
                labels.contains(where: { event.attributes[$0] == requested })
            {
                return true
            }
            return kind == "image" && event.attributes["image"] == requested
        }
    }
}
