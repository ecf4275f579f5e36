package import Basics
import Operations
import SwarmModel
package import SwarmStore

// Chooses the state that an undo restores.
extension StackHistory {
    /// Returns the deployment that an undo restores, with the last good release of each service.
    ///
    /// That is the latest deployment if services have changed since, and otherwise an earlier one.
    package func previousGood(in store: Store, now: Moment) -> StackRecord? {
        let releases = releases(in: store, now: now)
        let records = evaluated(with: releases)
        guard let last = records.last else { return nil }
        let position = records.position
        for (index, record) in records.enumerated().reversed()
        where record.number <= position && !records.isRolledBack(record)
            || record.number == last.number
        {
            let (before, next) = (records[..<index].last, records[(index + 1)...].first)
            if Self.hasFailed(record, after: before, releases) { continue }
            let later = next?.specsByName ?? [:]
            var target = record
            target.services = record.services?.map { spec in
                releases.restored(spec, of: record, before: next.map { ($0, later[spec.name]) })
            }
            if record.number < position {
                if target.services != last.services || target.services == nil { return target }
            } else if let specs = target.services, releases.hasChanged(since: record, to: specs) {
                return target
            }
        }
        return nil
    }

    /// Whether a release that the deployment began did not succeed.
    ///
    /// A service that was already failing does not count. The first deployment counts only if all its
    /// services failed, because there is nothing better to return to.
    private static func hasFailed(
        _ record: StackRecord,
        after before: StackRecord?,
        _ releases: StackReleases
    ) -> Bool {
        guard !record.outcome.isGood else { return false }
        if record.number == 1, let specs = record.services {
            return specs.allSatisfy {
                releases.release(of: $0, in: record)?.outcome ?? .failed == .failed
            }
        }
        let earlier = before?.specsByName ?? [:]
        return record.services?.contains { spec in
            if earlier[spec.name]?.isSameRelease(as: spec) == true { return false }
            return releases.release(of: spec, in: record)?.outcome.isGood != true
        } ?? true
    }
}
