package import Basics
package import SwarmModel
package import SwarmStore

/// The filters that select which unused objects a prune removes.
package struct PruneFilter: Sendable {
    private let labels: [String: String]
    /// Objects that have all of these labels are kept.
    private let kept: [String: String]
    /// Objects created after this time are kept.
    private let until: WallTime?

    /// Parses `label`, `label!` and `until`, which is a timestamp or a duration.
    ///
    /// - Throws: 400 for an invalid time.
    package init(_ filters: EngineFilters, at now: WallTime) throws(EngineError) {
        labels = FilterRules.labels(filters["label"])
        kept = FilterRules.labels(filters["label!"])
        let text = filters["until"].first ?? ""
        if let age = GoDuration.parse(text) {
            until = now + (Duration.zero - age)
        } else {
            let start = WallTime(nanoseconds: 0)
            let moment = try QueryItems(["until": text]).moment("until", epoch: start)
            until = moment.map { start + ($0 - Moment.zero) }
        }
    }

    package func takes(_ labels: [String: String], from created: WallTime? = nil) -> Bool {
        if let until, let created, created > until { return false }
        if !kept.isEmpty, FilterRules.has(labels, all: kept) { return false }
        return FilterRules.has(labels, all: self.labels)
    }
}
