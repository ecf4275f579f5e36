package import Basics
package import SwarmModel
package import SwarmStore

/// Which of the things that nobody uses a prune may take away.
package struct PruneFilter: Sendable {
    private let labels: [String: String]
    /// What has all of these stays.
    private let kept: [String: String]
    /// What is younger stays.
    private let until: WallTime?

    /// Reads `label`, `label!` and `until`, which is a time or an age.
    ///
    /// - Throws: 400 for a time that is none.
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
