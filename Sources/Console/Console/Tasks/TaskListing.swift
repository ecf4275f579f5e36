import Basics
import ClusterSession
import Reports
import SwarmModel
import SwarmStore

/// Lists tasks by slot, with the newest task first and the earlier tasks below it.
///
/// Filtering happens during the same pass, so 100,000 tasks are examined only once. Later updates
/// examine only the slots that changed.
struct TaskListing {
    private let scope: TaskScope
    private let reader: RowReader
    private let order: SortOrder?
    private let showsFinished: Bool
    private let showsOnlyFaulty: Bool
    private let filter: RowFilter
    private let urgent: UrgentRows
    private var matcher: TaskMatcher?
    private var rows = TaskRows()
    private var total = 0
    private var hidden = 0
    /// Whether ``SlotOrder`` has a position for every listed slot, which incremental updates
    /// require.
    private var knowsSlots = true

    private var cluster: ClusterState { reader.cluster }

    init(_ builder: RowListBuilder, _ scope: TaskScope) {
        self.scope = scope
        reader = builder.reader
        order = builder.order
        showsFinished = builder.showsFinished
        showsOnlyFaulty = builder.showsOnlyFaulty
        filter = builder.filter
        urgent = builder.urgent
        matcher = builder.filter.isEmpty ? nil : TaskMatcher(builder.filter, in: builder.cluster)
    }

    /// Builds the full list.
    ///
    /// O(tasks), or O(tasks log tasks) if it is sorted.
    func list() -> RowList {
        var listing = self
        let services = services
        let slots = SlotOrder(services, urgent: urgent, in: cluster)
        if case .node(let id) = scope {
            // Skip the network attachment tasks of standalone containers.
            let tasks = cluster.store.tasks(on: id).filter { !$0.isServiceless }
            listing.add(tasks.sorted(by: Self.comesBefore), slots)
        } else {
            for id in services { listing.add(tasks(of: id), slots) }
        }
        let rows =
            order != nil || listing.knowsSlots ? listing.rows.sorted(by: order) : listing.rows
        var list = RowList(entries: rows.entries, total: listing.total, hidden: listing.hidden)
        if case .node(let id) = scope { listing.addSingleContainers(of: id, to: &list) }
        if listing.knowsSlots { list.locations = ListedSlots(order: slots, rows: rows) }
        list.looked = listing.total + listing.hidden
        return list
    }

    /// Updates the list for the changed slots.
    ///
    /// Returns `nil` if the list must be rebuilt.
    ///
    /// O(changes log rows), plus one copy of the rows.
    func list(after changes: SlotChanges, from old: RowList) -> RowList? {
        guard let listed = old.locations else { return nil }
        var changed: [(rank: UInt64, slot: ServiceSlot)] = []
        for slot in changes.slots {
            guard let rank = listed.order.rank(of: slot) else { return nil }
            changed.append((rank, slot))
        }
        changed.sort { $0.rank < $1.rank }
        var listing = self
        for (rank, slot) in changed {
            let tasks = cluster.store.tasks(of: slot.service, in: slot.slot)
            listing.addSlot(tasks.filter(scope.contains)[...], rank: rank)
        }
        let fresh = order.map { listing.rows.sorted(by: $0) } ?? listing.rows
        let rows = listed.rows.replacing(changed.map(\.rank), by: fresh, order)
        let shown = showsFinished ? changes.tasks : changes.tasks - changes.finished
        var list = RowList(
            entries: rows.entries,
            total: old.total + shown,
            hidden: old.hidden + (showsFinished ? 0 : changes.finished)
        )
        list.locations = ListedSlots(order: listed.order, rows: rows)
        list.looked = listing.total + listing.hidden
        return list
    }

    /// The services whose tasks are listed, in order.
    private var services: [ServiceID] {
        switch scope {
        case .service(let id): return [id]
        case .node: return []
        case .stack(let name):
            return cluster.serviceOrder.filter { cluster.store.service($0)?.stack == name }
        case .all, .network: break
        }
        // Existing services by name, followed by removed services that still have tasks.
        let known = Set(cluster.serviceOrder)
        return cluster.serviceOrder
            + cluster.store.servicesWithTasks.filter { !known.contains($0) }
    }

    /// Returns a service's tasks ordered by slot number, or by node name for a global service.
    private func tasks(of id: ServiceID) -> [SwarmTask] {
        let store = cluster.store
        guard store.service(id)?.isReplicated == false else {
            let tasks = store.tasks(of: id)
            if case .network = scope { return tasks.filter(scope.contains) }
            return tasks
        }
        return cluster.slots(of: id)
            .flatMap { store.tasks(of: id, in: $0).filter(scope.contains) }
    }

    /// Adds tasks that are grouped by slot, oldest first.
    ///
    /// Each slot is listed newest first (LIF-60).
    private mutating func add(_ tasks: [SwarmTask], _ order: SlotOrder) {
        rows.reserve(rows.count + tasks.count, isSorted: self.order != nil)
        var start = 0
        while start < tasks.count {
            let slot = ServiceSlot(tasks[start])
            var end = start + 1
            while end < tasks.count, ServiceSlot(tasks[end]) == slot { end += 1 }
            // Slots without a known position keep their insertion order.
            let rank = order.rank(of: slot)
            knowsSlots = knowsSlots && rank != nil
            addSlot(tasks[start..<end], rank: rank ?? UInt64(start))
            start = end
        }
    }

    private mutating func addSlot(_ tasks: ArraySlice<SwarmTask>, rank: UInt64) {
        // The tasks of a global job share a slot, but they do not replace each other.
        let standAlone =
            order != nil
            || tasks.first.map { cluster.store.shownSlot(of: $0) != $0.slotKey } == true
        var isFirst = true
        for task in tasks.reversed() {
            if task.isHistory, !showsFinished, !urgent.slots.unreplaced.contains(task.id) {
                hidden += 1
                continue
            }
            total += 1
            if keeps(task) {
                rows.append(
                    // In a sorted table, earlier tasks are not grouped under their slot.
                    RowEntry(reference: .task(task.id), isHistory: !isFirst && !standAlone),
                    rank: TaskRows.Rank(index: rank, created: task.meta.createdAt),
                    key: order.map { reader.sortKey($0.column, of: task) }
                )
            }
            isFirst = false
        }
    }

    private mutating func keeps(_ task: SwarmTask) -> Bool {
        guard showsOnlyFaulty || matcher != nil else { return true }
        let slot = reader.failingSlot(of: task)
        let isFaulty = slot != nil || TaskAppearance.isFaulty(task) || cluster.isLost(task)
        if showsOnlyFaulty, !isFaulty { return false }
        let texts = slot.map { [$0.state.text.string, $0.error.text.string] } ?? []
        return matcher?.keeps(task, besides: texts) ?? true
    }

    /// Appends the node's standalone containers after its tasks.
    private func addSingleContainers(of node: NodeID, to list: inout RowList) {
        for container in cluster.singleContainers(on: node) {
            let look = StandaloneAppearance(container)
            guard look.isAlive || showsFinished else {
                list.hidden += 1
                continue
            }
            list.total += 1
            let texts = reader.texts(
                of: .container(container),
                columns: TableKind.tasks(scope).columns
            )
            guard !showsOnlyFaulty || look.isFaulty, filter.isEmpty || filter.keeps(texts) else {
                continue
            }
            list.entries.append(RowEntry(reference: .container(container.id, node: node)))
        }
    }

    private static func comesBefore(_ one: SwarmTask, _ other: SwarmTask) -> Bool {
        if one.serviceName != other.serviceName {
            return NaturalOrder.isLess(one.serviceName, other.serviceName)
        }
        if one.slotKey != other.slotKey { return one.slotKey < other.slotKey }
        return (one.meta.createdAt, one.id) < (other.meta.createdAt, other.id)
    }
}
