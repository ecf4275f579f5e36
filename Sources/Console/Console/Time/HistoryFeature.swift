import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The earlier snapshots, and the earlier state that the user is viewing.
struct HistoryFeature: ConsoleFeature {
    fileprivate(set) var snapshots = SnapshotHistory()
    /// The displayed moment, or `nil` while the present is shown.
    fileprivate(set) var past: PastView?
    /// The state to show while the display is frozen.
    fileprivate(set) var frozen: FrozenScreen?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .handled(.snapshot(let snapshot)):
            model.history.snapshots.record(snapshot, rollouts: model.rollouts)
        case .changed(let differences) where model.history.past == nil:
            model.history.frozen?.unseen += differences.objectCount
        default: break
        }
        return []
    }

    /// Starts tracking a service's rollout in the earlier or frozen state on display.
    mutating func openRollout(_ id: ServiceID, shown: ClusterState?) {
        if let shown { past?.rollouts.open(id, in: shown) }
        if let cluster = frozen?.cluster { frozen?.rollouts.open(id, in: cluster) }
    }
}

// Read-only browsing of the history while the cluster keeps running.
extension ConsoleModel {
    static let pastReason: LocalizedText =
        "you are rewinding; press F8 to return to the present"

    /// The events up to the displayed time.
    var shownEvents: [ClusterEvent] {
        guard let past = history.past else { return events.events }
        return events.events.filter { $0.moment <= past.moment }
    }

    // MARK: - Navigation

    /// Shows the most recent earlier snapshot, or returns to the present.
    mutating func togglePast() -> [ConsoleEffect] {
        if replay != nil { return togglePlaying() }
        if history.past == nil { return stepInPast(by: -1) }
        leavePast()
        return []
    }

    /// Moves the given number of snapshots backward or forward.
    mutating func stepInPast(by steps: Int) -> [ConsoleEffect] {
        if replay != nil { return [.seek(.changes(steps))] }
        showSeen(by: steps)
        return []
    }

    private mutating func showSeen(by steps: Int) {
        guard let cluster else { return }
        let shown = history.past?.moment ?? cluster.snapshot.now
        // The newest stored snapshot may be the present, so search from just before it.
        let index = history.snapshots.index(
            at: history.past == nil ? shown - .nanoseconds(1) : shown
        )
        guard let index else { return toast("no earlier snapshot", .information) }
        let target = history.past == nil ? index + steps + 1 : index + steps
        if target >= history.snapshots.count { return leavePast() }
        show(history.snapshots.moments[max(0, target)])
    }

    /// Moves to the time of the previous or next event.
    mutating func stepToEvent(forward: Bool) -> [ConsoleEffect] {
        if replay != nil { return [.seek(.event(forward: forward))] }
        showEvent(forward: forward)
        return []
    }

    private mutating func showEvent(forward: Bool) {
        guard let cluster else { return }
        let shown = history.past?.moment ?? cluster.snapshot.now
        // The events from before the console opened have no snapshots.
        let first = history.snapshots.moments.first?.snapshot.now ?? .zero
        let moments = events.events.map(\.moment).filter { $0 >= first }
        let order =
            forward ? moments.filter { $0 > shown } : moments.filter { $0 < shown }.reversed()
        for moment in order {
            // Find the first stored snapshot that includes the event.
            guard let seen = history.snapshots.moments.first(where: { $0.snapshot.now >= moment })
            else {
                continue
            }
            let then = seen.snapshot.now
            if forward ? then > shown : then < shown { return show(seen) }
        }
        if forward { return leavePast() }
        // The state before the first event is the start of the history.
        if let start = history.snapshots.moments.first, first < shown { return show(start) }
        toast("no earlier events", .information)
    }

    private mutating func show(_ seen: PastMoment) {
        guard let cluster else { return }
        let present = history.past?.present ?? cluster
        history.past = PastView(
            moment: seen.snapshot.now,
            rollouts: seen.rollouts,
            present: present
        )
        cutLogs()
        var shown = seen.snapshot
        shown.clock = ClockState(isPaused: true, speed: shown.clock.speed)
        shown.readOnlyReason = Self.pastReason.english
        shown.forecasts = nil
        change(to: shown)
    }

    mutating func leavePast() {
        guard let past = history.past else { return }
        self.history.past = nil
        cutLogs()
        cluster = past.present
        forEachTable { $0.isStale = true }
        arrive()
    }

    /// Hides log lines that are newer than the displayed time.
    private mutating func cutLogs() {
        for index in pages.path.indices {
            guard case .logs(var page) = pages.path[index].body else { continue }
            page.view.until = history.past?.moment
            pages.path[index].body = .logs(page)
        }
    }

    private mutating func change(to snapshot: ClusterSnapshot) {
        guard var next = cluster else { return }
        _ = next.advance(to: snapshot, receivedAt: now)
        cluster = next
        if case .dialog = layer { layer = nil }
        forEachTable { $0.isStale = true }
        arrive()
    }

    // MARK: - Tracking the present

    /// Records a new snapshot while the history is shown.
    ///
    /// Returns `nil` if the caller must handle the snapshot as usual.
    mutating func takeBehindPast(_ snapshot: ClusterSnapshot) -> [ConsoleEffect]? {
        guard var view = history.past else { return nil }
        guard snapshot.era == view.present.snapshot.era else {
            leavePast()
            return nil
        }
        var next = view.present
        let differences = next.advance(to: snapshot, receivedAt: now)
        view.present = next
        history.past = view
        guard !differences.isEmpty else { return [] }
        events.add(ClusterEventBuilder.events(of: differences, in: next))
        rollouts.record(differences, in: next)
        return send(.changed(differences))
    }

    /// Resets the console's state after the cluster is rewound to an earlier time.
    mutating func takeOtherEra(_ snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        history.past = nil
        cutLogs()
        let first = ClusterState(snapshot, receivedAt: now)
        cluster = first
        rollouts = RolloutTrackers()
        rollouts.begin(in: first)
        events.forget(after: snapshot.now)
        if case .dialog = layer { layer = nil }
        let effects = send(.rewound(first))
        forEachTable { $0.isStale = true }
        arrive()
        return effects
    }

    // MARK: - Branching

    /// Asks for confirmation to continue the simulation from the displayed time.
    mutating func askToBranch() -> [ConsoleEffect] {
        guard let moment = history.past?.moment else { return [] }
        leavePast()
        return ask(.branch(moment, asked: clusterNow, isForgotten: settings.isForgotten))
    }

    /// The reason that the simulation cannot be rewound to the displayed time, or `nil` if it can.
    var whyNoBranch: LocalizedText? {
        if replay != nil {
            return "a recording contains only snapshots, so it cannot be resumed as a cluster"
        }
        guard let view = history.past else { return "press F8 to rewind first" }
        let snapshot = view.present.snapshot
        if settings.isReadOnly { return "this console is read-only" }
        if case .served = snapshot.source {
            return "only the skep process that runs this cluster can control its clock"
        }
        guard snapshot.source.isEmbedded, let earliest = snapshot.earliest else {
            return "the clock of a live cluster cannot be changed"
        }
        return view.moment < earliest ? "this point is too far back and can only be viewed" : nil
    }
}

extension ConsoleModel {
    mutating func toggleFreeze() {
        if history.frozen == nil, let cluster {
            history.frozen = FrozenScreen(cluster: cluster, rollouts: rollouts, wall: now)
        } else {
            history.frozen = nil
            forEachTable { table in
                table.isStale = true
                table.builtAt = WallTime(nanoseconds: .min)
            }
            refreshText()
        }
    }

    /// The cluster state that tables show: the frozen state, or else the current state.
    var shownCluster: ClusterState? { history.frozen?.cluster ?? cluster }
    var shownRollouts: RolloutTrackers {
        history.frozen?.rollouts ?? history.past?.rollouts ?? rollouts
    }
}

extension StoreDifferences {
    /// The number of changed objects.
    ///
    /// Changes to any number of volumes count as one changed object.
    fileprivate var objectCount: Int {
        nodes.count + services.count + tasks.count + networks.count + secrets.count
            + configs.count + (volumesDiffer ? 1 : 0)
    }
}
