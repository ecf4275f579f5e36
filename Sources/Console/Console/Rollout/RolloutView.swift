import Basics
import Cells
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The regions of the rollout screen, from top to bottom.
///
/// A region that does not fit is empty.
struct RolloutLayout: Hashable, Sendable {
    let lead: Rect
    let summary: Rect
    let comparison: Rect
    let heading: Rect
    let rows: Rect
    let probe: Rect
    let graph: Rect
    let logs: Rect

    private static let leastGraphRows = 3

    /// - Parameters:
    ///   - content: The area of the page.
    ///   - leadRows: The number of lines of the verdict.
    ///   - summaryRows: The number of lines in the summary.
    ///   - tableRows: The number of slots and lines about a failure.
    ///   - comparisons: The number of canaries to compare.
    ///   - probeRows: The number of rows that the probe needs.
    ///   - hasGraph: Whether there is an update to plot.
    ///   - favorsChart: Whether the slots and the graph get their rows before the text above them.
    init(
        _ content: Rect,
        leadRows: Int = 0,
        summaryRows: Int,
        tableRows: Int,
        comparisons: Int,
        probeRows: Int,
        hasGraph: Bool,
        favorsChart: Bool
    ) {
        let inner = PaneLayout(content).inner
        let most =
            inner.rows >= 22 ? inner.rows / 4 : (inner.rows >= 8 ? 3 : (inner.rows >= 3 ? 1 : 0))
        let reserved = favorsChart && hasGraph ? min(tableRows, 8) + Self.leastGraphRows : 0
        let top = inner.rows - reserved
        var rest = inner
        (lead, rest) = rest.splitTop(min(leadRows, reserved > 0 ? max(1, top - 1) : top))
        (summary, rest) = rest.splitTop(max(0, min(summaryRows, most, top - 1 - lead.rows)))
        (comparison, rest) = rest.splitTop(
            4 * min(comparisons, max(rest.rows >= 5 ? 1 : 0, rest.rows / 8))
        )
        (heading, rest) = rest.splitTop(rest.rows >= 3 && top > 1 ? 1 : 0)
        let probeRows = min(probeRows, rest.rows / 2)
        rest = rest.splitBottom(probeRows).rest
        // The slots win over the log and a tall graph, but leave the graph its least rows.
        let mostSlots = max(rest.rows > 10 ? 8 : 7, rest.rows - 9)
        let lower = rest.rows - min(tableRows, mostSlots)
        (rows, rest) = rest.splitBottom(lower >= Self.leastGraphRows ? lower : 0)
        let below = Rect(
            row: rows.endRow,
            column: inner.column,
            rows: rest.rows + probeRows,
            columns: inner.columns
        )
        (probe, rest) = below.splitTop(probeRows)
        // The graph needs rows for its title and its axis, and the log needs one for its title.
        let graphRows = rest.rows < 7 ? rest.rows : min(8, rest.rows / 2 + 1)
        (graph, logs) = rest.splitTop(hasGraph ? graphRows : 0)
    }
}

/// What the rollout screen shows of a service, or of the services in a stack's latest update.
struct RolloutView {
    /// The number of log lines that are shown for a failed task.
    static let failureLines = 3
    /// The number of new tasks whose logs are followed.
    static let followedTasks = 16
    /// The maximum number of canaries whose releases are compared.
    static let comparedServices = 4

    /// Up to this many slots are searched for the ones that must stay in view.
    private static let searchedSlots = 500

    /// The verdict, its cause and the next keys.
    let lead: [Line]
    let isStack: Bool
    let services: [RolloutProgress]

    let canaries: [Service]
    let layout: RolloutLayout
    /// The index of the first visible slot, and the number of slots that fit.
    let first: Int
    let height: Int
    let rows: [(row: RolloutRow, progress: RolloutProgress)]
    /// The last failed task of the first visible slot that has one, its row and its text.
    private(set) var failure: (task: SwarmTask, row: Int, lines: [Line])?

    init?(
        _ page: RolloutPage,
        rollouts: RolloutTrackers,
        deployment: LatestDeployment?,
        cluster: ClusterState,
        now: Moment,
        probeRows: Int = 0,
        favorsChart: Bool = false,
        failureText: (SwarmTask) -> [Line] = { _ in [] },
        verdict: ([RolloutProgress]) -> RolloutVerdict? = { _ in nil },
        in content: Rect
    ) {
        let all = rollouts.trackers(of: page.subject)
        guard !all.isEmpty else { return nil }
        let deployed = all.filter { deployment?.services.contains($0.service.id) == true }
        let services = (deployed.isEmpty ? all : deployed).map {
            RolloutProgress(tracker: $0, now: now, in: cluster)
        }
        isStack = page.subject.service == nil
        self.services = services
        let verdict = verdict(services)
        let lead = verdict?.lines(in: PaneLayout(content).inner) ?? []
        self.lead = lead
        let total = services.reduce(0) { $0 + $1.total }
        let canaries = Array(cluster.store.canaries(of: page.subject).prefix(Self.comparedServices))
        self.canaries = canaries
        // A short screen omits the update's settings, and the failure count once it cannot change.
        var summaryRows = services.contains(where: \.isActive) ? 2 : 1
        if content.rows >= 24 { summaryRows = 3 }
        if !canaries.isEmpty { summaryRows = 1 }
        if let deployment {
            summaryRows =
                page.isPreview ? 0 : deployment.services.count + deployment.waiting.count + 1
        }
        let hasGraph = services.contains { $0.tracker.beganAt != nil }
        func arrange(extra: Int) -> (RolloutLayout, first: Int, height: Int) {
            let layout = RolloutLayout(
                content,
                leadRows: lead.count,
                summaryRows: summaryRows,
                tableRows: total + extra,
                comparisons: canaries.count,
                probeRows: probeRows,
                hasGraph: hasGraph,
                favorsChart: favorsChart
            )
            let height = max(min(1, layout.rows.rows), layout.rows.rows - extra)
            let active = page.follows ? Self.firstActiveIndex(in: services) : nil
            return (
                layout, max(0, min(active.map { $0 - height / 3 } ?? page.top, total - height)),
                height
            )
        }
        func visibleRows(from first: Int, _ height: Int) -> [(
            row: RolloutRow, progress: RolloutProgress
        )] {
            guard page.follows, total > height, total <= Self.searchedSlots else {
                return Self.rows(first..<first + height, of: services)
            }
            return Self.mostRelevant(
                Self.rows(0..<total, of: services),
                around: first..<first + height,
                cluster.store
            )
        }
        var (layout, first, height) = arrange(extra: 0)
        var rows = visibleRows(from: first, height)
        // The task must stay in view when its log arrives, or its stream would open and close.
        if verdict?.showsLog != true, !favorsChart, Self.failure(in: rows, cluster.store) != nil,
            layout.rows.rows + layout.graph.rows + layout.logs.rows >= 6,
            case let least = arrange(extra: Self.failureLines + 1),
            let task = Self.failure(in: visibleRows(from: least.first, least.height), cluster.store)
        {
            let lines = failureText(task)
            (layout, first, height) = arrange(extra: lines.count)
            rows = visibleRows(from: first, height)
            failure = rows.firstIndex {
                $0.row.slot.slot == task.slotKey && $0.progress.tracker.service.id == task.serviceID
            }.map { (task, $0, lines) }
        }
        (self.layout, self.first, self.height, self.rows) = (layout, first, height, rows)
    }

    var total: Int { services.reduce(0) { $0 + $1.total } }

    /// The start of the earliest update, or `nil` if there has been none.
    var start: Moment? { services.compactMap(\.tracker.beganAt).min() }

    /// The period on the time axis, which extends to the estimated end of an active update.
    var period: ClosedRange<Moment>? {
        let ends = services.map { $0.end + ($0.estimate ?? .zero) }
        guard let start, let end = ends.max() else { return nil }
        return start...max(end, start + .seconds(5))
    }

    /// The newest of the visible tasks that the rollout has started.
    var newTasks: [TaskID] {
        let tasks: [TaskSummary] = rows.filter { $0.row.state != .kept }.compactMap(\.row.slot.new)
        let started = tasks.filter { $0.state >= .starting && $0.state != .rejected }
        return started.sorted { $0.createdAt < $1.createdAt }.suffix(Self.followedTasks).map(\.id)
    }

    private static func firstActiveIndex(in services: [RolloutProgress]) -> Int? {
        var offset = 0
        for progress in services {
            if let index = progress.firstActiveIndex { return offset + index }
            offset += progress.total
        }
        return nil
    }

    private static func rows(_ range: Range<Int>, of services: [RolloutProgress]) -> [(
        row: RolloutRow, progress: RolloutProgress
    )] {
        var offset = 0
        return services.flatMap { progress in
            defer { offset += progress.total }
            return progress.rows(range.lowerBound - offset..<range.upperBound - offset).map {
                ($0, progress)
            }
        }
    }

    /// Returns as many rows as the window has.
    ///
    /// Failed and new slots outside it replace the others.
    private static func mostRelevant(
        _ rows: [(row: RolloutRow, progress: RolloutProgress)],
        around window: Range<Int>,
        _ store: Store
    ) -> [(row: RolloutRow, progress: RolloutProgress)] {
        let ranks = rows.map { entry in
            if failure(in: [entry], store) != nil { return 0 }
            return switch entry.row.slot.stage {
            case .failed: 0
            case .working, .blocked: 1
            // Most slots of a running update are done or queued, and its window shows both.
            case .up
            where entry.row.state != .kept && entry.progress.tracker.count(.up) < window.count: 2
            case .up, .untouched: 3
            }
        }
        let order = rows.indices.sorted {
            (ranks[$0], window.contains($0) ? 0 : 1, $0) < (
                ranks[$1], window.contains($1) ? 0 : 1, $1
            )
        }
        return order.prefix(window.count).sorted().map { rows[$0] }
    }

    /// Searches the store, because a slot's row moves on to the next attempt or to the rollback.
    private static func failure(
        in rows: [(row: RolloutRow, progress: RolloutProgress)],
        _ store: Store
    ) -> SwarmTask? {
        for (row, progress) in rows {
            let tracker = progress.tracker
            guard let start = tracker.beganAt else { continue }
            let failed = store.tasks(of: tracker.service.id, in: row.slot.slot).last { task in
                guard task.hasFailed || task.mayHaveFailedHealthCheck else { return false }
                let isNew = RolloutTracker.isClean(task, for: tracker.service)
                return isNew
                    ? task.meta.createdAt >= start
                    : tracker.kind != .update
                        && task.image == (tracker.failed?.image ?? tracker.oldImage)
            }
            if let failed { return failed }
        }
        return nil
    }
}

extension RolloutProgress {
    /// The time up to which the rollout has run.
    var end: Moment {
        guard tracker.service.spec.canary == nil else { return now }
        guard let status = tracker.service.updateStatus else {
            return tracker.service.meta.updatedAt
        }
        return status.completedAt ?? now
    }

    /// Whether the tasks that the rollout replaces belong to a release that has failed.
    var replacesFailedRelease: Bool { tracker.kind == .automaticRollback }
}
