import Basics
import SwarmModel
import SwarmStore

extension Invocation {
    /// Parses the `--filter` options.
    ///
    /// - Throws: Docker's error for a filter that is not in the form `NAME=VALUE`.
    func filters() throws(DockerCommandError) -> EngineFilters {
        var filters = EngineFilters()
        for text in values("filter") where !text.isEmpty {
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard parts.count == 2 else {
                throw DockerGrammar.rejection(
                    of: text,
                    for: "filter",
                    in: self,
                    because: "bad format of filter (expected name=value)"
                )
            }
            let key = parts[0].withoutOuterSpaces.lowercased()
            filters.values[key, default: []].append(parts[1].withoutOuterSpaces)
        }
        return filters
    }
}

extension [String] {
    /// Returns whether any filter value matches, or true if there are no values.
    func allow(_ fits: (String) -> Bool) -> Bool { isEmpty || contains(where: fits) }
}

extension EngineFilters {
    /// Returns whether the labels match the label filters.
    func allow(labels: [String: String]) -> Bool {
        FilterRules.has(labels, all: FilterRules.labels(self["label"]))
    }

    /// Returns whether a value matches a boolean filter.
    func allow(_ key: String, _ isSo: Bool) -> Bool {
        self[key].allow { ["1", "true"].contains($0) == isSo }
    }
}
