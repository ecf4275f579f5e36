import Reports
import SwarmModel
import SwarmStore

extension TablePage {
    /// Marks the list as stale if the differences between two snapshots may add, remove or move
    /// rows.
    ///
    /// Most differences only change cells and need no update.
    mutating func record(_ differences: StoreDifferences, in cluster: ClusterState) {
        if case .tasks(let scope) = kind, scope.isBySlot {
            record(differences, by: scope)
            return
        }
        guard !isStale else { return }
        isStale = isPlain ? changesMembers(differences) : concerns(differences)
    }

    /// Records a change to standalone containers, which a node's task list includes.
    mutating func recordSingleContainers() {
        if case .tasks(.node) = kind { isStale = true }
    }

    /// Whether the table is unfiltered and in its default order.
    var isPlain: Bool { order == nil && filter.isEmpty && !showsOnlyFaulty }

    private mutating func record(_ differences: StoreDifferences, by scope: TaskScope) {
        var changes = SlotChanges()
        switch pendingWork {
        case .everything: return
        case .slots(let known): changes = known
        case .nothing: break
        }
        // Keep `changes` uniquely referenced while it is modified, to avoid copying the slot set.
        pendingWork = .nothing
        if changesSlots(differences) {
            pendingWork = .everything
            return
        }
        let always = !isPlain
        for change in differences.tasks { changes.record(change, in: scope, always: always) }
        pendingWork = changes.isEmpty ? .nothing : .slots(changes)
    }

    /// Whether the differences may reorder slots, or change which rows match a filter.
    private func changesSlots(_ differences: StoreDifferences) -> Bool {
        differences.nodes.contains { $0.before?.displayName != $0.after?.displayName }
            || !isPlain
                && differences.nodes.contains { $0.before?.status.state != $0.after?.status.state }
            || differences.services.contains {
                $0.before?.name != $0.after?.name
                    || filter.looksAtLabels && $0.before?.spec.labels != $0.after?.spec.labels
            }
    }

    /// Whether the differences may add, remove or move rows in the default order.
    private func changesMembers(_ differences: StoreDifferences) -> Bool {
        switch kind {
        case .nodes: differences.nodes.contains { $0.before?.displayName != $0.after?.displayName }
        case .managers: !differences.nodes.isEmpty
        case .services: differences.services.contains { $0.changesListing }
        case .tasks(let scope):
            differences.tasks.contains { scope.contains($0) && $0.changesListing }
                || !differences.nodes.isEmpty && differences.nodes.contains { $0.before == nil }
        case .stacks, .networks, .configs, .secrets, .volumes, .images: concerns(differences)
        }
    }

    /// Whether the differences affect any data that the rows show.
    private func concerns(_ differences: StoreDifferences) -> Bool {
        switch kind {
        case .managers: !differences.nodes.isEmpty
        case .nodes: !differences.nodes.isEmpty || !differences.tasks.isEmpty
        case .services: !differences.services.isEmpty || !differences.tasks.isEmpty
        case .tasks(let scope):
            !differences.nodes.isEmpty || differences.tasks.contains { scope.contains($0) }
        case .stacks:
            !differences.services.isEmpty || !differences.networks.isEmpty
                || !differences.configs.isEmpty || !differences.secrets.isEmpty
        case .networks: !differences.networks.isEmpty || !differences.services.isEmpty
        case .configs: !differences.configs.isEmpty || !differences.services.isEmpty
        case .secrets: !differences.secrets.isEmpty || !differences.services.isEmpty
        case .volumes: differences.volumesDiffer
        case .images: !differences.services.isEmpty
        }
    }
}

extension TaskScope {
    fileprivate func contains(_ change: Difference<SwarmTask>) -> Bool {
        change.after.map(contains) == true || change.before.map(contains) == true
    }
}

extension Difference<SwarmTask> {
    /// Whether the task was added, removed, moved to another node or finished.
    fileprivate var changesListing: Bool {
        before == nil || after == nil || before?.nodeID != after?.nodeID
            || before?.isHistory != after?.isHistory
    }
}

extension Difference<Service> {
    fileprivate var changesListing: Bool {
        before?.name != after?.name || before?.stack != after?.stack
            || before?.taskSpec != after?.taskSpec
    }
}

extension SwarmTask {
    /// Whether the task has terminated and is no longer desired to run.
    var isHistory: Bool { isDead && desiredState > .running }
}
