import Basics
package import SwarmModel

/// Filters for a node list.
///
/// Different filters are ANDed, and the values of a filter are ORed.
///
/// - Source: VAL-3, VAL-51.
package struct NodeFilters: Hashable, Sendable {
    /// Prefixes of hostnames.
    package var namePrefixes: [String] = []
    package var idPrefixes: [String] = []
    /// Engine labels.
    package var labels: [String: String] = [:]
    /// Labels that operators added to the node.
    package var nodeLabels: [String: String] = [:]
    /// Current roles, not desired roles (OBJ-31).
    package var roles: [NodeRole] = []
    package var memberships: [NodeMembership] = []

    /// Converts a client's filters like an engine: `name` matches a prefix, and roles and
    /// memberships are case-insensitive.
    ///
    /// - Throws: An error for an unknown key, role or membership.
    package init(engine filters: EngineFilters) throws(EngineError) {
        try filters.check(
            accepted: ["name", "id", "label", "node.label", "role", "membership"]
        )
        namePrefixes = filters["name"]
        idPrefixes = filters["id"]
        labels = FilterRules.labels(filters["label"])
        nodeLabels = FilterRules.labels(filters["node.label"])
        for word in filters["role"] where !word.isEmpty {
            guard let role = NodeRole(rawValue: word.lowercased()) else {
                throw EngineError(status: 500, message: "Invalid role filter: '\(word)'")
            }
            roles.append(role)
        }
        for word in filters["membership"] where !word.isEmpty {
            guard let membership = NodeMembership(rawValue: word.lowercased()) else {
                throw EngineError(status: 400, message: "Invalid membership filter: '\(word)'")
            }
            memberships.append(membership)
        }
    }

    package func keeps(_ node: Node) -> Bool {
        FilterRules.begins(node.description.hostname, withOneOf: namePrefixes)
            && FilterRules.begins(node.id.description, withOneOf: idPrefixes)
            && FilterRules.has(node.description.engineLabels, all: labels)
            && FilterRules.has(node.spec.labels, all: nodeLabels)
            && (roles.isEmpty || roles.contains(node.role))
            && (memberships.isEmpty || memberships.contains(node.membership))
    }
}

extension Store {
    /// Returns the matching nodes, sorted by hostname.
    package func nodes(keptBy filters: NodeFilters) -> [Node] {
        nodes.filter { filters.keeps($0) }
    }
}
