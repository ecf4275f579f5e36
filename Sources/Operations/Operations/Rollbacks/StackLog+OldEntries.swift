import Basics
import SwarmModel
import SwarmStore

// Fills in what the entries of releases up to 0.3.0 do not store.
extension StackLog {
    func changes(ofOldEntry entry: StackEntry) -> [ServiceChange] {
        let changes = entry.format == .resultOnly ? derivedChanges(of: entry) : entry.changes
        return changes.filter { !$0.isEmpty }.map { change in
            guard let before = change.before, let history = histories[change.name],
                let replaced = history.release(of: before, at: entry.createdAt)
            else { return change }
            var change = change
            change.findLastGood(upTo: replaced, in: history)
            return change
        }
    }

    private func derivedChanges(of entry: StackEntry) -> [ServiceChange] {
        guard let later = entry.specs else { return [] }
        let earlier = entries.last?.specs ?? [:]
        let names = Set(earlier.keys).union(later.keys).filter(entry.mayHaveChanged)
        return names.sorted().map { name in
            guard let sent = later[name] else {
                return ServiceChange(name, from: earlier[name], to: nil)
            }
            if entry.hasCreated(name) { return ServiceChange(name, from: nil, to: sent) }
            guard earlier[name]?.isSameRelease(as: sent) != true, let history = histories[name],
                let own = history.release(of: sent, at: entry.createdAt),
                let replaced = history.release(before: own)?.spec
            else { return ServiceChange(name, from: earlier[name] ?? sent, to: sent) }
            let settings = earlier[name] ?? replaced
            return ServiceChange(name, from: settings.withRelease(of: replaced), to: sent)
        }
    }
}

extension StackEntry {
    /// Whether the summary names a service, or is incomplete.
    fileprivate func mayHaveChanged(_ service: String) -> Bool {
        if summary.count > Self.maximumLines { return true }
        return summary.contains { line in
            let words = line.dropFirst(2).prefix { $0 != ":" }.split(separator: " ")
            return words.starts(with: ["service", service[...]])
        }
    }
}
