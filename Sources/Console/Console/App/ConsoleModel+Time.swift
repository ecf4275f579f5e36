package import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

extension ConsoleModel {
    mutating func handle(_ time: WallTime) {
        let before = now
        now = max(now, time)
        let now = now
        if coversToasts { toasts.hold(from: before, to: now) }
        toasts.expire(at: now)
        if expiresFlashes {
            forEachVisibleTable { table, _ in
                table.flashes = table.flashes.filter { $0.value.until > now }
            }
        }
        if nextCheck.map({ $0 <= now }) == true { refreshText() }
    }

    /// Shows a temporary message.
    mutating func toast(_ phrase: LocalizedText, _ severity: Severity) {
        toast(phrase.safe, severity)
    }

    @_disfavoredOverload
    mutating func toast(_ message: SafeText, _ severity: Severity) {
        emit(message, severity)
    }

    /// Shows a message about the last key press.
    ///
    /// The next key press dismisses it.
    mutating func remark(_ phrase: LocalizedText) {
        emit(phrase.safe, .information, isRemark: true)
    }

    private mutating func emit(_ message: SafeText, _ severity: Severity, isRemark: Bool = false) {
        let until = now + Toast.time(for: message)
        toasts.add(Toast(message: message, severity: severity, until: until, isRemark: isRemark))
        messages.add(message, severity, at: now)
        if case .text(let page) = pages.top.body, page.content == .messages { refreshText() }
    }

    /// The next time that the display changes without input, or `nil` if it never does.
    ///
    /// Send ``ConsoleMessage/time(_:)`` at that time. An idle console can sleep until then.
    package var nextWake: WallTime? {
        var times = coversToasts ? [] : toasts.toasts.map(\.until)
        times += ofVisibleTables { table in
            table.flashes.values.map(\.until) + (table.isStale ? [table.nextBuild] : [])
        }.joined()
        times += [nextTick, nextCheck, nextLateDialog].compactMap(\.self)
        times += Self.features.compactMap { $0.nextWake(in: self) }
        return times.min().map { max($0, now + .milliseconds(1)) }
    }

    /// Whether an overlay hides the toasts.
    ///
    /// Hidden toasts do not expire.
    private var coversToasts: Bool {
        switch layer {
        case .dialog, .menu, .themes: true
        case .prompt, .training, nil: false
        }
    }

    private var expiresFlashes: Bool {
        let now = now
        return ofVisibleTables { $0.flashes.values.contains { $0.until <= now } }.contains(true)
    }

    /// Reads a value from each visible table.
    func ofVisibleTables<Value>(_ read: (TablePage) -> Value) -> [Value] {
        switch pages.top.body {
        case .table(let table): [read(table)]
        case .dashboard(let dashboard): [read(dashboard.services), read(dashboard.nodes)]
        case .rollout, .logs, .text: []
        }
    }

    /// The next time that a visible age or seconds counter changes.
    ///
    /// Ticks are aligned to whole seconds of real time, so many new tasks cost one frame per second
    /// in total.
    private var nextTick: WallTime? {
        guard let cluster, history.frozen == nil else { return nil }
        if case .lost = connection { return now + .seconds(1) }
        let clock = cluster.snapshot.clock
        guard !clock.isPaused, clock.speed > 0 else { return nil }
        var ticks: [Duration] = []
        if clock.speed != 1 { ticks.append(.seconds(1)) }
        // An update counts as stalled from this time on, without any change to the cluster.
        let stalls = rollouts.trackers.values.compactMap(\.retriesUntil).map { $0 - clusterNow }
        ticks += stalls.filter { $0 > .zero }.map { $0 / clock.speed }
        switch pages.top.body {
        case .table(let table): ticks += ageTicks(table, in: cluster).map { $0 / clock.speed }
        case .rollout(let page):
            if rollouts.trackers(of: page.subject).contains(where: { $0.state?.isActive == true }) {
                ticks.append(.seconds(1))
            }
        case .dashboard: ticks += fadingFailure(in: cluster).map { $0 / clock.speed }
        case .logs(let page):
            if page.view.times == .relative { ticks.append(.seconds(1)) }
        case .text: break
        }
        return ticks.min().map { (now + $0).nextWholeSecond }
    }

    /// Returns the time until the last failed task disappears from the dashboard's replica map.
    private func fadingFailure(in cluster: ClusterState) -> [Duration] {
        guard let last = events.events.last(where: { $0.role == .bad }) else { return [] }
        let left = ClusterState.failureStays - (clusterNow - last.moment)
        return left > .zero ? [left] : []
    }

    /// Returns the time until each visible age changes.
    private func ageTicks(_ table: TablePage, in cluster: ClusterState) -> [Duration] {
        guard table.columns.contains(where: \.isAge) else { return [] }
        let reader = RowReader(cluster: cluster, rollouts: rollouts, now: clusterNow)
        return table.visibleEntries(height: layout.tableHeight).compactMap { entry in
            cluster.subject(entry.reference).flatMap { reader.shownMoment(of: $0) }
                .map { Age.staysFor(reader.now - $0) }
        }
    }
}

extension WallTime {
    /// This time, rounded up to a whole second.
    fileprivate var nextWholeSecond: WallTime {
        let second: Int64 = 1_000_000_000
        let begun = ((nanoseconds % second) + second) % second
        return begun == 0 ? self : self + .nanoseconds(second - begun)
    }
}
