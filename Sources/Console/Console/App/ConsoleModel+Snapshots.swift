import SwarmModel
import Operations
import Basics
import ClusterSession
import Localization
import Reports
import SwarmStore

extension ConsoleModel {
    private static let flashTime = Duration.seconds(2)

    mutating func handle(_ snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        connection =
            snapshot.lostContact.map {
                .lost(since: $0.since, reason: SafeText(sanitizing: $0.reason))
            } ?? .connected
        if let effects = takeBehindPast(snapshot) { return effects }
        guard var next = cluster else { return takeFirst(snapshot) }
        if next.snapshot.era != snapshot.era { return takeOtherEra(snapshot) }
        let before = next
        let differences = next.advance(to: snapshot, receivedAt: now)
        cluster = next
        guard !differences.isEmpty || !before.looksLike(next) else { return [] }
        events.add(ClusterEventBuilder.events(of: differences, in: next))
        rollouts.record(differences, in: next)
        let effects = send(.changed(differences))
        if history.frozen == nil {
            forEachTable { $0.record(differences, in: next) }
            if before.snapshot.singleContainers != next.snapshot.singleContainers {
                forEachTable { $0.recordSingleContainers() }
            }
            flashChanges(differences, from: before, to: next)
        }
        if !StackRefreshFeature.postpones(differences, in: &self) { refreshDialogAndText() }
        return effects + askAgain() + askPlacement() + notices(of: differences)
    }

    mutating func refreshDialogAndText() {
        if let cluster { checkDialog(against: cluster) }
        refreshText()
    }

    private mutating func takeFirst(_ snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        var first = ClusterState(snapshot, receivedAt: now)
        first.author = settings.author
        cluster = first
        rollouts.begin(in: first)
        forEachTable { $0.isStale = true }
        guard !hasStarted else { return [] }
        hasStarted = true
        let effects = send(.started(first))
        reportResumption()
        do {
            if ["dashboard", "deck"].contains(settings.startScreen) { return effects }
            return try effects + run(line: settings.startScreen)
        } catch {
            toast(error.message.safe, .warning)
            return effects
        }
    }

    /// Explains that a saved cluster was resumed, and how to start a new one.
    private mutating func reportResumption() {
        guard let since = settings.resumedSince else { return }
        let time = Age.date(nanoseconds: since.nanoseconds)
        toast(
            settings.isForgotten
                ? "resumed the demo interrupted at \(time); quit with :q to start over next time"
                : "resumed the cluster saved at \(time); use skep --state DIR to start a new one",
            .information
        )
    }

    private mutating func checkDialog(against cluster: ClusterState) {
        guard case .dialog(var dialog) = layer else { return }
        dialog.check(against: cluster)
        layer = .dialog(dialog)
    }

    /// Records which visible cells changed, so they can be highlighted.
    private mutating func flashChanges(
        _ differences: StoreDifferences,
        from before: ClusterState,
        to after: ClusterState
    ) {
        // If only tasks changed, a task's row changes only when that task's version does.
        let onlyTasksDiffer = differences.nodes.isEmpty && differences.services.isEmpty
        let changedServices = Set(
            differences.tasks.compactMap { ($0.after ?? $0.before)?.serviceID }
        )
        let old = RowReader(cluster: before, rollouts: rollouts, now: clusterNow)
        let new = RowReader(cluster: after, rollouts: rollouts, now: clusterNow)
        let until = now + Self.flashTime
        let now = now
        forEachVisibleTable { table, height in
            table.flashes = table.flashes.filter { $0.value.until > now }
            let columns = table.columns.filter { !$0.isAge }
            let old = old.reading(table.kind)
            let new = new.reading(table.kind)
            for entry in table.visibleEntries(height: height) {
                if onlyTasksDiffer, entry.reference.task != nil,
                    before.version(of: entry.reference) == after.version(of: entry.reference)
                {
                    continue
                }
                if onlyTasksDiffer, let id = entry.reference.service, !changedServices.contains(id)
                {
                    continue
                }
                guard let was = before.subject(entry.reference),
                    let isNow = after.subject(entry.reference)
                else { continue }
                let changed = columns.filter {
                    old.cell($0.id, of: was) != new.cell($0.id, of: isNow)
                }
                guard !changed.isEmpty else { continue }
                table.flashes[entry.reference] = Flash(
                    columns: Set(changed.map(\.id)),
                    until: until
                )
            }
        }
    }
}

extension ClusterState {
    /// Returns whether two states with identical objects would be drawn the same.
    fileprivate func looksLike(_ other: ClusterState) -> Bool {
        snapshot.store.cluster == other.snapshot.store.cluster
            && snapshot.managers == other.snapshot.managers
            && snapshot.topology == other.snapshot.topology
            && snapshot.loadBalancers == other.snapshot.loadBalancers
            && snapshot.readOnlyReason == other.snapshot.readOnlyReason
            && snapshot.lostContact == other.snapshot.lostContact
            && snapshot.storageFailure == other.snapshot.storageFailure
            && snapshot.clock == other.snapshot.clock
            && snapshot.singleContainers == other.snapshot.singleContainers
    }
}
