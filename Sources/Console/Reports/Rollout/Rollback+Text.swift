import Basics
package import Localization
import Operations
import SwarmModel

extension Release {
    package var name: LocalizedText {
        "release \(number) (\(ImageMessages.short(spec.task.container.image)))"
    }
}

extension Rollback {
    /// The sentence above the list of changed fields.
    package var headline: LocalizedText {
        target.number == history.current.number
            ? "The service has only one release. This reverts its last settings change:"
            : "The service returns to \(target.name):"
    }

    /// Names the failed releases that are newer than the target, if there are any.
    package var skippedText: LocalizedText? {
        let skipped = history.releases.dropLast().filter {
            $0.number > target.number && !$0.outcome.isGood
        }
        guard !skipped.isEmpty else { return nil }
        return
            "Skipped because it did not succeed: \(Amount.list(skipped.map { localized($0.name) }))"
    }
}

extension Rollback.Rejection {
    package func text(service: String) -> LocalizedText {
        switch self {
        case .neverUpdated: "the service has no earlier release to roll back to"
        case .noGoodRelease(let number):
            "the service has no earlier good release; to choose release \(number) anyway, run skep rollout undo \(service) --to \(number)"
        case .unknownRelease(let number, let known):
            "release \(number) not found; available releases: \(Amount.list(known.map { "\($0)" }, limit: 12))"
        case .alreadyCurrent(let number): "the service already has the spec of release \(number)"
        }
    }
}
