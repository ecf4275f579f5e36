package import Basics
package import Cells
import ClusterSession
package import Localization
package import Operations
package import SwarmModel
import SwarmStore

/// The history of a swarm: skep's own entries, and the changes of other clients that it can derive.
package struct ChangeList: Sendable {
    /// The raw values appear in JSON output.
    package enum State: String, Sendable {
        case done, failed, timeout, interrupted, sent, running
        /// The entry has no end, and nothing shows whether its skep still runs.
        case unfinished
        /// skep has no entry for the change.
        case unknown
    }

    package struct Change: Sendable {
        /// This is `nil` if Swarm has not kept the time.
        package let time: WallTime?
        package let author: String?
        package let title: LocalizedText
        package let state: State
        package let entry: ChangeEntry?
        /// How to continue, if no operation shows that.
        fileprivate var advice: LocalizedText?
        /// The time, or the earliest one that is possible.
        fileprivate let position: WallTime
    }

    /// How far an event can be outside the entry that caused it, whose clock is an estimate.
    private static let tolerance = Duration.seconds(30)

    /// The changes, oldest first.
    package let changes: [Change]
    package let unfinished: [Claim]
    /// One line for each unfinished operation, which says how to continue.
    package let reminders: [LocalizedText]
    /// The time at which the list was made.
    package let now: WallTime
    /// Says what the list cannot show, or that it is a rehearsal's.
    package let caveat: LocalizedText?

    package init(_ cluster: ClusterState, since: Moment? = nil, _ known: [EngineEvent]) {
        let snapshot = cluster.snapshot
        // A rehearsal lists only its own changes.
        let start = [since, snapshot.origin?.takenAt].compactMap(\.self).max()
        let first = start.map(snapshot.wallTime) ?? WallTime(nanoseconds: 0)
        let entries = ChangeHistory(in: cluster.store).entries
        now = snapshot.wallTime(of: snapshot.now)
        unfinished = Claim.all(in: cluster.store, now: snapshot.now).filter { $0.kind != .pin }

        let states = Self.states(of: entries, unfinished, in: cluster.store)
        let retirements = UnfinishedRetirement.all(among: entries, in: cluster.store)
        let own = zip(entries, states).map { entry, state in
            var change = Change(entry, state)
            if state != .running { change.advice = retirements.first { $0.entry == entry }?.advice }
            return change
        }
        reminders = unfinished.map { claim in
            let retirement = retirements.first {
                claim.state == .interrupted && $0.includes(claim, among: entries, in: cluster.store)
            }
            let remedy = retirement?.advice ?? claim.remedy
            return "Unfinished: \(claim.description): \(claim.progress). \(remedy)"
        }
        let derived = PastEvents.changes(
            in: cluster,
            since: .zero + (first - snapshot.epoch),
            known
        )
        let others = Self.unexplained(derived, by: own, in: snapshot).map {
            Change($0, at: snapshot.wallTime(of: $0.moment))
        }
        let recent = zip(own, entries).filter { $0.state == .running || $1.updatedAt >= first }
        changes = (recent.map(\.0) + others).sorted { $0.position < $1.position }
        let rehearsal = snapshot.origin.map { origin -> LocalizedText in
            let time = Age.date(nanoseconds: snapshot.wallTime(of: origin.takenAt).nanoseconds)
            return
                "These changes were rehearsed on a simulated copy of \(origin.name), taken at \(time) UTC."
        }
        caveat = rehearsal ?? snapshot.hiddenRecordsWarning
    }

    /// Returns the events that no change by skep has caused, with one event for each update.
    private static func unexplained(
        _ events: [ClusterEvent],
        by own: [Change],
        in snapshot: ClusterSnapshot
    ) -> [ClusterEvent] {
        var seenEffects = Array(repeating: Set<String>(), count: own.count)
        var others: [ClusterEvent] = []
        for event in events.sorted(by: { $0.moment < $1.moment }) {
            let time = snapshot.wallTime(of: event.origin?.storedAt ?? event.moment)
            let cause = own.indices.first {
                own[$0].explains(event, at: time, after: seenEffects[$0])
            }
            if let cause {
                if let effect = event.effect { seenEffects[cause].insert(effect) }
            } else {
                others.append(event)
            }
        }
        // Only the start of an update shows a restart, but a new spec has its own event.
        let releases = Dictionary(
            grouping: others.filter { $0.attributes["image.new"] != nil },
            by: \.subject
        )
        return others.filter { event in
            event.origin?.effect != "updating"
                || releases[event.subject, default: []].allSatisfy {
                    max($0.moment - event.moment, event.moment - $0.moment) > .seconds(5)
                }
        }
    }

    private static func states(of entries: [ChangeEntry], _ claims: [Claim], in store: Store)
        -> [State]
    {
        var states = entries.map { $0.result.map(State.init) ?? .unfinished }
        var changedLater: Set<String> = []
        var claims = claims.filter { [.running, .interrupted].contains($0.state) }
        for (index, entry) in entries.enumerated().reversed() {
            defer { if states[index] != .unfinished { changedLater.formUnion(entry.subjects) } }
            guard entry.result == nil else { continue }
            if let held = claims.firstIndex(where: { $0.concerns(entry.subjects, in: store) }) {
                states[index] = claims.remove(at: held).state == .running ? .running : .interrupted
                continue
            }
            let services = entry.subjects.compactMap { store.service(named: $0) }
            let isUpdating = services.contains { $0.updateStatus?.state.isActive == true }
            let objects = entry.subjects.filter { name in !services.contains { $0.stack == name } }
            if !isUpdating, !changedLater.isDisjoint(with: objects) { states[index] = .interrupted }
        }
        return states
    }
}

extension ClusterEvent {
    /// The item that ``ChangeEntry/effects`` has if skep has caused the event.
    fileprivate var effect: String? {
        origin?.effect.map { ChangeEntry.effect(on: attributes["name"] ?? "", $0) }
    }
}

extension ChangeList.State {
    fileprivate init(_ result: ChangeEntry.Result) {
        self = Self(rawValue: result.rawValue) ?? .unknown
    }
}

extension ChangeList.Change {
    init(_ entry: ChangeEntry, _ state: ChangeList.State? = nil) {
        self.init(
            time: entry.startedAt,
            author: entry.author,
            title: LocalizedText(named: entry.title),
            state: state ?? entry.result.map(ChangeList.State.init) ?? .unfinished,
            entry: entry,
            position: entry.startedAt
        )
    }

    fileprivate init(_ event: ClusterEvent, at time: WallTime) {
        self.init(
            time: event.origin?.hasTime == true ? time : nil,
            author: event.origin?.author,
            title: event.masked ?? event.phrase,
            state: .unknown,
            entry: nil,
            position: time
        )
    }

    /// Whether this change by skep has caused the event, given the effects of its earlier events.
    fileprivate func explains(_ event: ClusterEvent, at time: WallTime, after seen: Set<String>)
        -> Bool
    {
        guard let entry, let origin = event.origin, let name = event.attributes["name"] else {
            return false
        }
        // The stored entry lags behind a change that has not ended.
        let isOpen = state == .running || entry.result == nil && origin.author != nil
        let tolerance = ChangeList.tolerance
        // skep's own records precede its first write.
        let lead = origin.author == nil ? .seconds(2) : tolerance
        guard time + lead >= entry.startedAt || !origin.hasTime,
            isOpen || time <= entry.updatedAt + tolerance, entry.subjects.contains(name)
        else { return false }
        if let author = origin.author { return author == entry.author }
        guard let effect = event.effect else { return false }
        if isOpen { return true }
        // After the change has ended, a repetition of its effect comes from another client.
        return entry.effects.contains(effect) && (time <= entry.updatedAt || !seen.contains(effect))
    }

    package var role: StyleRole {
        switch state {
        case .done: .ok
        case .failed, .timeout: .bad
        case .interrupted, .unfinished: .warn
        case .running: .progress
        case .sent, .unknown: .dim
        }
    }

    /// The result and its reason, which are empty for a change without an entry.
    package var result: LocalizedText {
        guard let entry else { return "" }
        let length = Self.text(entry.updatedAt - entry.startedAt)
        let text: LocalizedText =
            switch state {
            case .done: "done in \(length)"
            case .failed: "failed after \(length)"
            case .timeout: "timed out after \(length)"
            case .interrupted where entry.result == nil: "interrupted at an unknown time"
            case .interrupted: "interrupted after \(length)"
            case .sent: "sent without waiting for the result"
            case .running: "still running"
            case .unfinished, .unknown: "running or interrupted"
            }
        return entry.reason.map { "\(text): \($0)" } ?? text
    }

    /// One phrase for each outage, or one that says that there was none.
    package func downtime(seenAt now: WallTime) -> [LocalizedText] {
        guard let entry else { return [] }
        if entry.downtime.isEmpty, state == .done, !entry.subjects.isEmpty {
            return ["no downtime"]
        }
        return entry.downtime.flatMap { down -> [LocalizedText] in
            let name = down.service
            let length = Self.text(.milliseconds(down.milliseconds))
            let phrases: [LocalizedText?] = [
                down.until.map { "\(name) was down until \(Age.time($0, seenAt: now))" },
                down.milliseconds > 0 ? "\(name) was down for \(length)" : nil,
                down.since.map { Age.time($0, seenAt: now) }.map {
                    down.milliseconds > 0
                        ? "\(name) went down again at \($0)" : "\(name) went down at \($0)"
                },
            ]
            return phrases.compactMap(\.self)
        }
    }

    /// The result and the downtime in one phrase.
    package func outcome(seenAt now: WallTime) -> LocalizedText {
        (downtime(seenAt: now) + [advice].compactMap(\.self)).reduce(result) { "\($0); \($1)" }
    }

    /// `3.2s`, or `4m10s`.
    private static func text(_ duration: Duration) -> String {
        duration < .seconds(60)
            ? Age.length(duration) : GoDuration.format(.seconds(duration.components.seconds))
    }
}
