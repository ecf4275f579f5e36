import Basics
import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

/// The `filters`, `all` and `limit` parameters of `GET /containers/json`.
package struct ContainerFilter: Sendable {
    private let filters: EngineFilters
    private let showsAll: Bool
    private let limit: Int?

    private static let known: Set<String> = [
        "id", "name", "label", "status", "ancestor", "before", "since", "exited", "health",
        "is-task", "network", "volume", "publish", "expose", "isolation",
    ]

    /// Parses the query of `GET /containers/json`.
    ///
    /// - Throws: 400 for an unknown key or state.
    package init(_ query: QueryItems) throws(EngineError) {
        filters = try query.filters()
        try filters.check(accepted: Self.known)
        let states = ["created", "running", "paused", "restarting", "removing", "exited", "dead"]
        for state in filters["status"] where !states.contains(state) {
            throw EngineError(status: 400, message: "invalid filter 'status=\(state)'")
        }
        let number = query.number("limit") ?? 0
        limit = number > 0 ? number : nil
        showsAll =
            query.flag("all") || limit != nil || !filters["status"].isEmpty
            || !filters["exited"].isEmpty
    }

    /// Returns the matching containers.
    ///
    /// The input must be sorted newest first.
    ///
    /// - Throws: 404 if a filter names a container that does not exist.
    package func kept(
        of containers: [ListedContainer]
    ) throws(EngineError) -> [ListedContainer] {
        var range = containers
        for name in filters["before"] {
            let mark = try Self.find(name, among: containers)
            range = Array(range.drop { $0.id != mark.id }.dropFirst())
        }
        for name in filters["since"] {
            let mark = try Self.find(name, among: containers)
            range = Array(range.prefix { $0.id != mark.id })
        }
        let kept = range.filter { (showsAll || $0.isRunning) && keeps($0) }
        return limit.map { Array(kept.prefix($0)) } ?? kept
    }

    private static func find(
        _ name: String,
        among containers: [ListedContainer]
    ) throws(EngineError) -> ListedContainer {
        let plain = name.drop { $0 == "/" }
        let found = containers.first { $0.name == plain || $0.id.description.hasPrefix(plain) }
        guard let found, !plain.isEmpty else { throw .noContainer(name) }
        return found
    }

    private func keeps(_ container: ListedContainer) -> Bool {
        let ports = container.ports
        return fits("id") { container.id.description.hasPrefix($0) }
            && fits("name") {
                container.name.contains($0.drop { "/^".contains($0) }.filter { $0 != "$" })
            }
            && FilterRules.has(container.labels, all: FilterRules.labels(filters["label"]))
            && fits("status") { container.state == $0 }
            && fits("exited") { container.state == "exited" && "\(container.exitCode)" == $0 }
            && fits("health") { container.health == $0 }
            && fits("is-task") { ["1", "true"].contains($0) == container.isTask }
            && fits("ancestor") { Self.isImage(container, $0) }
            && fits("network") { requested in
                container.networks.contains { $0.name == requested || $0.id.hasPrefix(requested) }
            }
            && fits("volume") { container.mounts.contains($0) }
            && fits("publish") { Self.isPort(ports.published, $0) }
            && fits("expose") { Self.isPort(ports.exposed, $0) }
    }

    private func fits(_ key: String, _ test: (String) -> Bool) -> Bool {
        let requested = filters[key]
        return requested.isEmpty || requested.contains(where: test)
    }

    private static func isImage(_ container: ListedContainer, _ requested: String) -> Bool {
        let reference = ImageReference(container.image)
        return container.image == requested || reference?.tagged == requested
            || reference?.repository == requested
            || container.imageID.hasPrefix(requested)
            || container.imageID.dropFirst(7).hasPrefix(requested)
    }

    private static func isPort(_ ports: [String], _ requested: String) -> Bool {
        ports.contains { $0 == requested || $0.prefix { $0 != "/" } == requested }
    }
}
