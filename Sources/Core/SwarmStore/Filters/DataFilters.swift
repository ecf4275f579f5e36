import Basics
package import SwarmModel

/// Filters for a secret or config list.
///
/// Names, name prefixes and ID prefixes are ORed together, and labels are ANDed. Names and name
/// prefixes use only the store's index, so they are case-insensitive.
///
/// - Source: SEC-6.
package struct DataFilters: Hashable, Sendable {
    package var names: [String] = []
    package var namePrefixes: [String] = []
    package var idPrefixes: [String] = []
    package var labels: [String: String] = [:]

    package init() {}

    /// Converts a client's filters like an engine: `name` matches a prefix, and `names` a full
    /// name.
    ///
    /// - Throws: An error for an unknown key.
    package init(engine filters: EngineFilters) throws(EngineError) {
        try filters.check(accepted: ["names", "name", "id", "label"])
        names = filters["names"]
        namePrefixes = filters["name"]
        idPrefixes = filters["id"]
        labels = FilterRules.labels(filters["label"])
    }

    fileprivate func keeps(_ name: String, id: String, _ objectLabels: [String: String]) -> Bool {
        guard FilterRules.has(objectLabels, all: labels) else { return false }
        if names.isEmpty, namePrefixes.isEmpty, idPrefixes.isEmpty { return true }
        return names.contains { $0.lowercased() == name.lowercased() }
            || namePrefixes.contains { name.lowercased().hasPrefix($0.lowercased()) }
            || idPrefixes.contains { id.hasPrefix($0) }
    }
}

extension Store {
    /// Returns the matching secrets without their data, sorted by name.
    ///
    /// Internal secrets are omitted.
    ///
    /// - Source: SEC-6.
    package func secrets(keptBy filters: DataFilters) -> [Secret] {
        secrets.filter { !$0.isInternal && filters.keeps($0.name, id: "\($0.id)", $0.spec.labels) }
            .map(\.redacted)
    }

    /// Returns the matching configs, sorted by name.
    package func configs(keptBy filters: DataFilters) -> [Config] {
        configs.filter { filters.keeps($0.name, id: "\($0.id)", $0.spec.labels) }
    }
}
