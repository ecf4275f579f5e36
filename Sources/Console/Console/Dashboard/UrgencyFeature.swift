import Basics
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Why a row comes first, the most urgent reason first.
enum Urgency: UInt64, Comparable, Sendable {
    case likelyCause, failing, degraded, updating, normal

    static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The rows of a table that come before the others.
struct UrgentRows: Equatable, Sendable {
    var objects: [ObjectReference: Urgency] = [:]
    var slots = FailingSlots()

    subscript(object: ObjectReference) -> Urgency { objects[object] ?? .normal }

    fileprivate var hasFailure: Bool { objects.values.contains { $0 <= .failing } }
    fileprivate var causes: Set<ObjectReference> { Set(objects.filter { $1 == .likelyCause }.keys) }
}

/// Orders the services, stacks, nodes and replicas on the screen by urgency.
struct UrgencyFeature: ConsoleFeature {
    /// How long a service keeps its position after it improves, so that a crash loop moves no rows.
    private static let holdTime = Duration.seconds(20)

    private(set) var shown: [ObjectReference: Urgency] = [:]
    private var current: [ObjectReference: Urgency] = [:]
    private var holds: [ObjectReference: WallTime] = [:]
    private var reading = 0
    private var slots = FailingSlots()
    /// Finding the slots reads tasks, so it waits until a table lists some.
    private var areSlotsStale = false

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .sync = event, let cluster = model.shownCluster else { return [] }
        let now = model.now
        if model.urgency.reading != model.findings.readings {
            model.urgency.reading = model.findings.readings
            model.urgency.current = urgencies(
                in: cluster,
                problems: model.findings.all.filter(\.needsAttention)
            )
            model.urgency.advance(to: now)
        } else if nextWake(in: model).map({ $0 <= now }) == true {
            model.urgency.advance(to: now)
        }
        if model.urgency.areSlotsStale, model.surface == .tasks {
            let services = model.urgency.shown.filter { $1 < .updating }.keys.compactMap(\.service)
            model.urgency.slots.update(for: Set(services), in: cluster, now: model.clusterNow)
            model.urgency.areSlotsStale = false
        }
        orderTables(in: &model)
        return []
    }

    /// Orders the tables on the screen.
    private static func orderTables(in model: inout ConsoleModel) {
        for (kind, old) in model.ofVisibleTables({ ($0.kind, $0.urgent) }) {
            var new = model.urgency.rows(of: kind)
            // The keys of a lesson file's solution count the rows in the order of the names.
            let isSolving = model.lessons.run?.script.isActive == true
            if isSolving { new.objects = [:] }
            if new != old { order(kind, from: old, to: new, isSolving: isSolving, in: &model) }
        }
    }

    private static func order(
        _ kind: TableKind,
        from old: UrgentRows?,
        to new: UrgentRows,
        isSolving: Bool,
        in model: inout ConsoleModel
    ) {
        model.forEachVisibleTable { table, _ in
            guard table.kind == kind else { return }
            table.urgent = new
            if old == nil, new == UrgentRows() { return }
            table.isStale = true
            // A large list of tasks keeps its limit on rebuilds.
            if old == nil || kind.surface != .tasks { table.builtAt = WallTime(nanoseconds: .min) }
        }
        model.refreshLists()
        let hasNewCause = !new.causes.isEmpty && new.causes != old?.causes
        model.forEachVisibleTable { table, height in
            // A selection that the user never made must not hide the urgent rows, or take their keys.
            guard table.kind == kind, !table.hasChosenRow else { return }
            let missesFailure =
                kind.surface != .tasks && new.hasFailure
                && table.selection.map { new[$0] > .failing } == true
            if old == nil || isSolving || hasNewCause || missesFailure || table.index >= height {
                table.resetSelection()
            }
        }
    }

    private func rows(of kind: TableKind) -> UrgentRows {
        switch kind {
        case .stacks:
            UrgentRows(objects: shown.filter { if case .stack = $0.key { true } else { false } })
        case .nodes, .managers: UrgentRows(objects: shown.filter { $0.key.node != nil })
        case .services: UrgentRows(objects: shown.filter { $0.key.service != nil })
        case .tasks: UrgentRows(objects: shown.filter { $0.key.service != nil }, slots: slots)
        default: UrgentRows()
        }
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.urgency.holds.values.min() }

    private static func urgencies(in cluster: ClusterState, problems: [Finding])
        -> [ObjectReference: Urgency]
    {
        var urgencies: [ObjectReference: Urgency] = [:]
        for service in cluster.store.services
        where service.updateStatus?.state.isActive == true || service.spec.canary != nil {
            urgencies[.service(service.id)] = .updating
        }
        for problem in problems.reversed() {
            guard let id = problem.subject.reference else { continue }
            let urgency: Urgency = problem.severity == .failure ? .failing : .degraded
            urgencies[id] = problem.followers > 0 ? .likelyCause : urgency
        }
        for (object, urgency) in urgencies {
            guard let stack = object.service.flatMap({ cluster.store.service($0) })?.stack else {
                continue
            }
            urgencies[.stack(stack)] = min(urgency, urgencies[.stack(stack)] ?? .normal)
        }
        return urgencies
    }

    private mutating func advance(to now: WallTime) {
        areSlotsStale = true
        let hasCause = current.values.contains(.likelyCause)
        for id in Set(shown.keys).union(current.keys) {
            let hasImproved = shown[id].map { old in current[id].map { $0 > old } ?? true } ?? false
            let end = holds[id] ?? now + Self.holdTime
            let isReplacedCause = shown[id] == .likelyCause && hasCause
            if hasImproved, now < end, !isReplacedCause {
                holds[id] = end
            } else {
                holds[id] = nil
                shown[id] = current[id]
            }
        }
    }
}
