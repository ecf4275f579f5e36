import SwarmModel

/// The services of a stack, as an undo reverts one entry after another.
struct StackState {
    private(set) var specs: [String: ServiceSpec]
    /// The services that the reverted entries have changed.
    private(set) var changed: Set<String> = []
    /// For each service, the oldest change whose release was reverted.
    private(set) var reverted: [String: ServiceChange] = [:]
    /// The changes whose releases lie between a service's live release and the reverted one.
    private(set) var passed: [ServiceChange] = []

    init(of services: [Service]) {
        specs = Dictionary(services.map { ($0.name, $0.userSpec) }) { first, _ in first }
    }

    /// Restores each value that is still what an entry sent.
    mutating func revert(_ changes: [ServiceChange]) {
        for change in changes { revert(change) }
    }

    private mutating func revert(_ change: ServiceChange) {
        let name = change.name
        changed.insert(name)
        guard let sent = change.sent else {
            guard specs[name] == nil else { return }
            specs[name] = change.lastGood ?? change.before
            reverted[name] = nil
            return
        }
        guard let spec = specs[name].map(change.revertingSettings) else { return }
        specs[name] = spec
        guard change.isRelease, spec.isSameRelease(as: sent) else { return }
        specs[name] = change.before.map(spec.withRelease)
        if reverted[name] != nil { passed.append(change) }
        let wasUncertain = reverted[name]?.isUncertain == true
        reverted[name] = change
        if wasUncertain { reverted[name]?.isUncertain = true }
    }

    /// The release that a service has in this state.
    func release(of name: String, in history: ReleaseHistory) -> Release? {
        guard let spec = specs[name] else { return nil }
        let limit = reverted[name]?.release ?? .max
        return history.releases.last { $0.number < limit && $0.spec.isSameRelease(as: spec) }
    }
}
