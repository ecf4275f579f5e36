import SwarmStore
import Basics
package import Localization
package import SwarmModel

extension Release {
    package var name: LocalizedText {
        "release \(number) (\(ImageMessages.short(spec.task.container.image)))"
    }
}

extension Array where Element: HistoryEntry {
    /// The outcome of an entry, or `rolled-back` if that is why a rollback skips it.
    package func outcomeText(of entry: Element) -> String {
        entry.outcome.isGood && isRolledBack(entry) ? "rolled-back" : entry.outcome.rawValue
    }
}

extension ServiceSpec {
    /// The warning for a rollback to this spec, if its tag can point to another build by now.
    package var unpinnedWarning: LocalizedText? {
        guard imageDigest == nil else { return nil }
        return
            "\(task.container.image) has no digest, so a rollback cannot guarantee the old build."
    }
}

extension Rollback {
    package var unpinnedWarning: LocalizedText? {
        target.number == history.current.number ? nil : spec.unpinnedWarning
    }

    /// The sentence above the list of changed fields.
    package var headline: LocalizedText {
        history.releases.count == 1
            ? "The service has only one release. This reverts its last settings change:"
            : "The service returns to \(target.name):"
    }

    /// Names the failed releases that are newer than the target, if there are any.
    package var skippedText: LocalizedText? {
        let skipped = history.releases.dropLast().filter {
            $0.number > target.number && !history.releases.isGood($0)
        }
        guard !skipped.isEmpty else { return nil }
        return
            "Skipped because it did not succeed: \(Amount.list(skipped.map { localized($0.name) }))"
    }
}

extension Rollback {
    /// The warning that a newer good release than the target may exist.
    package var gapWarning: LocalizedText? {
        guard history.mayLackRelease(between: target, and: history.current) else { return nil }
        return Self.gapWarning(for: spec.name)
    }

    static func gapWarning(for service: String) -> LocalizedText {
        "Swarm may have forgotten the last good release of \(service), because it no longer lists the tasks from before another client's release."
    }
}

extension LocalizedText {
    /// The way past the last rollback of a service or a stack.
    init(undoing name: String, furtherTo number: Int?) {
        self =
            number.map {
                "To go further back, run skep rollout undo \(QuotedCommand.quoted(name)) --to \($0)"
            }
            ?? "No earlier release is known to be good"
    }
}
