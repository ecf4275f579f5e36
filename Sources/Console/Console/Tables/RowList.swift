import Basics
import Operations
import Reports
import SwarmModel
import SwarmStore

/// A table row: its object, and whether it is an earlier task listed under its slot.
struct RowEntry: Hashable, Sendable {
    let reference: ObjectReference
    var isHistory = false
}

/// The ordered rows of a table.
///
/// Rows hold only references, and their cells are built when they are drawn.
struct RowList: Sendable {
    var entries: [RowEntry] = []
    /// The number of rows before filtering.
    var total = 0
    /// The number of hidden finished tasks.
    var hidden = 0
    /// The number of objects that were examined to build the list.
    var looked = 0
    /// The data for updating a task list incrementally, or `nil` if the list must be rebuilt.
    var locations: ListedSlots?

    func index(of reference: ObjectReference) -> Int? {
        entries.firstIndex { $0.reference == reference }
    }
}

/// The rows of a task list and the order of their slots.
struct ListedSlots: Sendable {
    let order: SlotOrder
    let rows: TaskRows
}

/// Builds the rows of a table.
///
/// This is O(rows), so it runs only on demand.
struct RowListBuilder {
    let kind: TableKind
    let reader: RowReader
    let filter: RowFilter
    let order: SortOrder?
    let showsFinished: Bool
    let showsOnlyFaulty: Bool
    let urgent: UrgentRows

    var cluster: ClusterState { reader.cluster }

    /// Returns the current list, updating the old list incrementally if possible.
    func list(from old: RowList, _ pendingWork: ListChanges) -> RowList {
        if case .tasks(let scope) = kind, case .slots(let changes) = pendingWork,
            let list = TaskListing(self, scope).list(after: changes, from: old)
        {
            return list
        }
        return list()
    }

    func list() -> RowList {
        var list = natural()
        // Task lists are sorted while they are built.
        if case .tasks = kind { return list }
        if let order {
            list.entries = sorted(list.entries, by: order)
        } else if !urgent.objects.isEmpty {
            list.entries.sort { urgent[$0.reference] < urgent[$1.reference] }
        }
        return list
    }

    private func keeps(_ entry: RowEntry) -> Bool {
        guard !filter.isEmpty || showsOnlyFaulty else { return true }
        guard let subject = cluster.subject(entry.reference) else { return false }
        if showsOnlyFaulty, !reader.isFaulty(subject) { return false }
        if filter.looksAtLabels { return filter.keeps(labels: reader.labels(of: subject)) }
        return filter.isEmpty || filter.keeps(reader.texts(of: subject, columns: kind.columns))
    }

    /// Sorts rows by a column.
    ///
    /// Earlier tasks are then no longer grouped under their slot.
    private func sorted(_ entries: [RowEntry], by order: SortOrder) -> [RowEntry] {
        let keyed = entries.enumerated().map { index, entry in
            (
                key: cluster.subject(entry.reference).map { reader.sortKey(order.column, of: $0) }
                    ?? .text(""),
                index: index
            )
        }
        let sorted = keyed.sorted { left, right in
            if order.puts(left.key, before: right.key) { return true }
            if order.puts(right.key, before: left.key) { return false }
            return left.index < right.index
        }
        return sorted.map { RowEntry(reference: entries[$0.index].reference) }
    }

    private func natural() -> RowList {
        let store = cluster.store
        switch kind {
        case .nodes: return list(cluster.nodeOrder.map { .node($0) })
        case .managers:
            return list(
                cluster.nodeOrder.filter { store.node($0)?.manager != nil }.map { .node($0) }
            )
        case .services(let scope): return list(services(scope).map { .service($0) })
        case .tasks(let scope): return TaskListing(self, scope).list()
        case .stacks: return list(cluster.stacks.names.map { .stack($0) })
        case .networks: return list(store.networks.map { .network($0.id) })
        case .configs:
            return list(store.configs.movingToEnd(where: \.isInternal).map { .config($0.id) })
        case .secrets: return list(store.secrets.map { .secret($0.id) })
        case .volumes(let scope): return list(volumes(scope))
        case .images: return list(cluster.usage.images.map { .image($0) })
        }
    }

    private func list(_ references: [ObjectReference]) -> RowList {
        let entries = references.map { RowEntry(reference: $0) }
        return RowList(
            entries: entries.filter(keeps),
            total: entries.count,
            looked: entries.count
        )
    }

    private func volumes(_ scope: VolumeScope) -> [ObjectReference] {
        cluster.volumes.filter { scope == .all || scope == .node($0.node) }
            .movingToEnd { !$0.isNamedByUser }
            .map { .volume(name: $0.name, node: $0.node) }
    }

    private func services(_ scope: ServiceScope) -> [ServiceID] {
        switch scope {
        case .all: cluster.serviceOrder
        case .stack(let name):
            cluster.serviceOrder.filter { cluster.store.service($0)?.stack == name }
        case .using(let reference): cluster.usage.users(of: reference)
        }
    }
}
