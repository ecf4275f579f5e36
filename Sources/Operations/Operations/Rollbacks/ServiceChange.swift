import Basics
import SwarmModel
import SwarmStore

/// What one entry of a ``StackLog`` does to one service.
struct ServiceChange: Hashable, Sendable {
    let name: String
    /// The spec before, or `nil` if the entry created the service.
    var before: ServiceSpec?
    /// The spec that was sent, or `nil` if the entry removed the service.
    var sent: ServiceSpec?
    /// The spec whose release an undo restores, or `nil` if no release is known to be good.
    var lastGood: ServiceSpec?
    /// The number of the sent release in the service's own history.
    var release: Int?
    /// Whether Swarm may have forgotten a good release that is newer than ``lastGood``.
    var isUncertain = false
    /// Whether someone had removed the service by hand, so that it is not new to the stack.
    var isRecreated = false

    init(_ name: String, from before: ServiceSpec?, to sent: ServiceSpec?) {
        self.name = name
        self.before = before
        self.sent = sent
        lastGood = before
    }

    /// The change that skep is about to make to the live service, which decides its last good spec.
    init(_ name: String, sending sent: ServiceSpec?, in store: Store, now: Moment) {
        let service = store.service(named: name)
        self.init(name, from: service?.userSpec, to: sent)
        guard let service else { return }
        let history = ReleaseHistory(of: service, in: store, now: now)
        let stable = history.stable
        if isRelease { release = history.current.number + 1 }

        if service.spec.canary != nil, let approved = service.approvedRelease(in: store, now: now) {
            lastGood = approved.spec
        } else if stable.number != history.current.number {
            lastGood = history.spec(restoring: stable)
            isUncertain = history.mayLackRelease(between: stable, and: history.current)
        } else if stable.outcome == .failed || service.spec.hasUnpromotedRelease {
            lastGood = nil
        }
    }

    var isEmpty: Bool {
        guard let before, let sent else { return before == sent }
        return before.isSameSpec(as: sent)
    }

    /// Whether the service gets a new release, as opposed to other settings or a removal.
    var isRelease: Bool {
        guard let sent else { return false }
        return before?.isSameRelease(as: sent) != true
    }

    /// Restores each setting of a later spec that is still what the entry sent.
    func revertingSettings(of later: ServiceSpec) -> ServiceSpec {
        guard let before, let sent else { return later }
        var spec = later
        ServiceSettings(sent).revert(&spec, to: before.asRollbackTarget(of: later))
        return spec.withRelease(of: later)
    }

    /// Finds the last good spec of a change that was not recorded with one.
    mutating func findLastGood(upTo replaced: Release, in history: ReleaseHistory) {
        if history.releases.isGood(replaced) {
            isUncertain = isUncertain || history.mayLackRelease(between: replaced, and: replaced)
            return
        }
        if let good = history.lastGood(before: replaced) {
            lastGood = good.spec
            isUncertain = isUncertain || history.mayLackRelease(between: good, and: replaced)
        } else if replaced.number > 1 || replaced.outcome == .failed {
            // Only a first release that had no time to start is better than nothing.
            lastGood = nil
        }
    }

    /// Takes the last good spec from an earlier entry, because the service's history is lost.
    mutating func noteRecreation(after earlier: StackEntry) {
        guard let spec = earlier.specs?[name] else { return }
        isRecreated = true
        isUncertain = true
        lastGood = earlier.outcome == .succeeded ? spec : nil
    }
}
