import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Why a task waits or is where it is: a table of nodes against the scheduler's filters.
struct PlacementText {
    let cluster: ClusterState
    let question: PlacementQuestion
    /// `nil` while it is being asked.
    let answer: Result<PlacementReport, EngineError>?
    /// Why it cannot be asked; `nil` if it can.
    var whyUnanswered: LocalizedText?
    let width: Int
    /// Whether the page has said already which task it is about.
    var isSubjectKnown = false

    private static let titles: [LocalizedText] = [
        "READY", "CPU/MEM", "PLUGINS", "CONSTR", "PLATFORM", "PORTS", "MAX",
    ]
    private static let leastNodeWidth = 14

    /// Long names are cut late, and later the more room there is.
    private func nodeWidth(_ report: PlacementReport) -> Int {
        let longest = report.rows.map { cluster.nodeName($0.node).width + 1 }.max() ?? 0
        let most = width >= 150 ? 40 : (width >= 110 ? 24 : 20)
        return max(Self.leastNodeWidth, min(longest, most))
    }

    func lines() -> [Line] {
        var text = Description()
        if whyUnanswered == nil, case .success(let report) = answer {
            let ranked = Ranked(report)
            tell(report, ranked, into: &text)
            subject(into: &text)
            describe(report, ranked, into: &text)
            return text.lines(width: width)
        }
        subject(into: &text)
        if let whyUnanswered {
            text.line(Line("  \(whyUnanswered)", .dim))
        } else if case .failure(let error) = answer {
            text.field("Refused", error.message, .bad)
        } else {
            text.line(Line("  asking the scheduler …", .dim))
        }
        return text.lines(width: width)
    }

    // MARK: - What it is about

    private func subject(into text: inout Description) {
        if isSubjectKnown { return }
        switch question {
        case .next(let id):
            text.section(isGlobal ? "One task on each node" : "The next replica")
            text.field("Service", cluster.name(of: .service(id)).string)
        case .task(let id):
            text.section("Task")
            guard let task = cluster.store.task(id) else {
                return text.field("Task", "it is gone", .bad)
            }
            text.field("Task", "\(cluster.placeName(of: task)) · \(id.short)")
            text.field("State", "\(task.state.word), wanted \(task.desiredState.word)")
            if let node = task.nodeID { text.field("Node", cluster.nodeName(node).string, .accent) }
            text.field("Error", task.status.error, .bad)
        }
    }

    /// Whether it is about all tasks of a global service, whose nodes are never chosen.
    private var isGlobal: Bool {
        guard case .next(let id) = question, let mode = cluster.store.service(id)?.spec.mode else {
            return false
        }
        return mode == .global || mode == .globalJob
    }

    /// The answer itself, before what it was found by.
    private func tell(
        _ report: PlacementReport,
        _ ranked: Ranked,
        into text: inout Description
    ) {
        if !cluster.snapshot.managers.hasQuorum {
            text.answer("The managers have no quorum: nothing is placed until it is back", .bad)
        } else if let task = unallocated, let network = fullNetwork(of: task) {
            text.answer(
                "Network \(network.name) has no address left",
                .bad,
                help: "what helps: fewer tasks on it, or a network with a larger subnet"
            )
        } else if unallocated != nil {
            text.answer("No node is looked for until its networks have given it addresses", .warn)
        } else if case .next = question, let rollout = rollout(report),
            !rollout.tracker.stranded.isEmpty,
            let obstacle = rollout.obstacle
        {
            text.answer(LocalizedText(named: obstacle), .bad, help: rollout.waysOut ?? "")
        } else if let (words, slot) = standstill(report) {
            // A forced update places nothing either where no node takes the task.
            let needsUpdate = [WaitReason.passedOverWords, JobEnds.neverBegunWords]
                .contains { $0.english == words.english }
            if needsUpdate, ranked.open.isEmpty {
                refusal(report, into: &text)
            }
            text.answer(words, slot, help: isGlobal ? rollout(report)?.waysOut ?? "" : "")
        } else {
            verdict(report, ranked, into: &text)
        }
    }

    private func describe(
        _ report: PlacementReport,
        _ ranked: Ranked,
        into text: inout Description
    ) {
        let rules = cluster.store.service(report.service)?.spec.task.placement
        text.list("Constraints", rules?.constraints ?? [])
        text.list("Spread over", report.preferences)
        if let task = unallocated { tellAllocation(of: task, into: &text) }
        text.section(report.isEstimate ? "Nodes, an estimate" : "Nodes")
        let chosen = choice(report, ranked)
        if width >= 110 {
            table(report, ranked, chosen: chosen, into: &text)
        } else {
            list(report, ranked, chosen: chosen, into: &text)
        }
        text.line(Line())
        for words in legend(report, chosen: chosen) { text.line(Line("  " + words.safe, .dim)) }
    }

    /// The task, if the scheduler has not come to see it yet.
    private var unallocated: SwarmTask? {
        guard case .task(let id) = question, let task = cluster.store.task(id), task.isLive,
            task.state < .pending
        else { return nil }
        return task
    }

    private func fullNetwork(of task: SwarmTask) -> Network? {
        WaitReason.networks(of: task, in: cluster.store).first { network in
            NetworkMembers(network, in: cluster).occupancy.map { $0.used >= $0.total } == true
        }
    }

    /// Why a task stays new: what its networks have left.
    private func tellAllocation(of task: SwarmTask, into text: inout Description) {
        for network in WaitReason.networks(of: task, in: cluster.store) {
            guard let (used, total) = NetworkMembers(network, in: cluster).occupancy else {
                continue
            }
            let words: LocalizedText = "\(network.name): \(used) of \(total) addresses are in use"
            text.field("Network", words, used >= total ? .bad : .text)
        }
    }

    /// Why no node is looked for, whatever the nodes would say; `nil` if one is.
    private func standstill(_ report: PlacementReport) -> (LocalizedText, StyleRole)? {
        guard let service = cluster.store.service(report.service) else { return nil }
        switch question {
        case .next:
            let health = ServiceHealth(service, in: cluster)
            if health.isCompleteJob {
                return ("The job is complete: an update runs it anew", .ok)
            }
            if health.isNeverBegun { return (JobEnds.neverBegunWords, .bad) }
            if health.ended.cutOff > 0 { return (JobEnds.cutOffWords, .bad) }
            if let end = health.ended.reason {
                return (end.words, end == .complete ? .ok : .bad)
            }
            return isGlobal ? standstill(ofGlobal: service) : nil
        case .task(let id):
            guard let task = cluster.store.task(id) else { return nil }
            if JobEnds.isCutOff(task, in: cluster.store) { return (JobEnds.cutOffWords, .bad) }
            if let end = RestartEnd(task), isLast(task) {
                if end == .complete { return (end.words, .ok) }
                return JobEnds.fillsAnew(task, in: cluster.store)
                    ? (JobEnds.fillsAnewWords, .warn) : (end.words, .bad)
            }
            return report.isPassedOver ? (WaitReason.passedOverWords, .bad) : nil
        }
    }

    /// A task that waits for a node that has room for one, but not for a second beside the old one.
    private func standstill(ofGlobal service: Service) -> (LocalizedText, StyleRole)? {
        let waiting = cluster.store.tasks(of: service.id).first {
            $0.state == .pending && $0.desiredState <= .complete && !$0.status.error.isEmpty
        }
        return waiting.map { ("\(cluster.placeName(of: $0)) waits: \($0.status.error)", .warn) }
    }

    /// Whether nothing came after a task in its place.
    private func isLast(_ task: SwarmTask) -> Bool {
        let place = cluster.store.shownPlace(of: task)
        return cluster.store.tasks(of: task.serviceID, shownIn: place).last?.id == task.id
    }

    private func verdict(
        _ report: PlacementReport,
        _ ranked: Ranked,
        into text: inout Description
    ) {
        guard let best = ranked.open.first else { return refusal(report, into: &text) }
        if isGlobal {
            let (count, total) = (ranked.open.count, report.rows.count)
            if count == total { return text.answer("Every node takes one", .ok) }
            let obstacles = PlacementObstacles(report).words
            return text.answer("\(count) of \(total) nodes take one; \(obstacles)", .ok)
        }
        let bestName = cluster.nodeName(best.node)
        let bestReason = ranked.reason(for: best, cluster)
        guard let node = report.node else {
            return text.answer("\(bestName) would take it: \(bestReason)", .ok)
        }
        guard let own = report.rows.first(where: { $0.node == node }) else {
            return text.answer("Its node is not known any more", .warn)
        }
        let name = cluster.nodeName(node)
        if own.refusal != nil {
            return text.answer(
                "It is on \(name), which would not take it again: \(own.reason)",
                .warn
            )
        }
        let isBest = ranked.open.firstIndex { ranked.isEqual($0, own) } == 0
        text.answer(
            isBest
                ? "It is on \(name): \(ranked.reason(for: own, cluster))"
                : "It is on \(name); today \(bestName) would be chosen: \(bestReason)",
            .ok
        )
    }

    /// No node takes the task now.
    private func refusal(_ report: PlacementReport, into text: inout Description) {
        let soonest = report.rows.filter { $0.freeWithin != nil }
            .min { $0.freeWithin ?? .zero < $1.freeWithin ?? .zero }
        if let soonest, let time = soonest.freeWithin {
            let name = cluster.nodeName(soonest.node)
            let most = Age.tenths(time)
            return text.answer(
                "\(name) takes it in \(most) s at most: what holds it is stopping",
                .warn
            )
        }
        let obstacles = PlacementObstacles(report)
        text.answer(
            "No node takes it: \(obstacles.words)",
            .bad,
            help: rollout(report)?.waysOut ?? obstacles.help
        )
    }

    /// The service's, while one is under way: where it stands, other things help than a task alone.
    private func rollout(_ report: PlacementReport) -> RolloutProgress? {
        cluster.store.service(report.service).flatMap { RolloutProgress(underWay: $0, in: cluster) }
    }

    /// The node that gets the task; `nil` where none is looked for, or none takes it.
    private func choice(_ report: PlacementReport, _ ranked: Ranked) -> NodeID? {
        guard !isGlobal, report.node == nil, standstill(report) == nil else { return nil }
        return ranked.open.first?.node
    }

    // MARK: - The table

    /// Every filter in a column of its own.
    private func table(
        _ report: PlacementReport,
        _ ranked: Ranked,
        chosen: NodeID?,
        into text: inout Description
    ) {
        let nameWidth = nodeWidth(report)
        var head = "  " + localized("NODE").safe.padded(toWidth: nameWidth)
        let titles = Self.titles.map(\.safe)
        for title in titles { head = head + title.padded(toWidth: title.width + 1) }
        head = head + numbersHead(report) + localized("REASON").safe
        text.line(Line(head, .heading))
        for row in ranked.inOrder {
            var line = start(row, report, isBest: row.node == chosen, nameWidth)
            for (filter, title) in zip(PlacementFilter.allCases, titles) {
                let (sign, slot) = Self.sign(filter, row)
                line += Span(sign.padded(toWidth: title.width + 1), slot)
            }
            line += numbers(row, report)
            line += Span(reason(row), row.refusal == nil ? .dim : .warn)
            text.line(line)
        }
    }

    /// The filters as seven signs, for narrow screens.
    private func list(
        _ report: PlacementReport,
        _ ranked: Ranked,
        chosen: NodeID?,
        into text: inout Description
    ) {
        let nameWidth = nodeWidth(report)
        let head =
            "  " + localized("NODE").safe.padded(toWidth: nameWidth)
            + localized("FILTERS").safe.padded(toWidth: 9) + numbersHead(report)
            + localized("REASON").safe
        text.line(Line(head, .heading))
        for row in ranked.inOrder {
            var line = start(row, report, isBest: row.node == chosen, nameWidth)
            for filter in PlacementFilter.allCases {
                let (sign, slot) = Self.sign(filter, row)
                line += Span(sign, slot)
            }
            line += Span("  ")
            line += numbers(row, report)
            line += Span(reason(row), row.refusal == nil ? .dim : .warn)
            text.line(line)
        }
        text.line(Line())
        text.line(
            Line(
                "  filters: ready, CPU and memory, plugins, constraints, platform, ports, max",
                .dim
            )
        )
    }

    private func start(
        _ row: PlacementReport.Row,
        _ report: PlacementReport,
        isBest: Bool,
        _ nameWidth: Int
    ) -> Line {
        let isOwn = row.node == report.node || isGlobal && row.serviceTasks > 0
        let mark: SafeText = isOwn ? "● " : (isBest ? "→ " : "  ")
        let name = cluster.nodeName(row.node).truncated(toWidth: nameWidth - 1)
        return [
            Span(mark, .ok), Span(name.padded(toWidth: nameWidth), isOwn ? .accent : .text),
        ]
    }

    private static func sign(
        _ filter: PlacementFilter,
        _ row: PlacementReport.Row
    ) -> (SafeText, StyleRole) {
        guard let refusal = row.refusal else { return ("✓", .ok) }
        if filter == refusal { return ("✗", .bad) }
        return filter.rawValue < refusal.rawValue ? ("✓", .ok) : ("·", .dim)
    }

    private func numbersHead(_ report: PlacementReport) -> SafeText {
        [localized("OWN"), localized("ALL"), localized("FAIL")].map { $0.safe.padded(toWidth: 5) }
            .joined()
    }

    private func numbers(_ row: PlacementReport.Row, _ report: PlacementReport) -> Span {
        let own = "\(row.serviceTasks)".safe.padded(toWidth: 5)
        let all = "\(row.activeTasks)".safe.padded(toWidth: 5)
        let failures = "\(row.recentFailures)".safe.padded(toWidth: 5)
        return Span(own + all + failures, row.refusal == nil ? .text : .dim)
    }

    private func reason(_ row: PlacementReport.Row) -> SafeText {
        guard row.refusal == nil else { return row.reason.safe }
        return row.branch.isEmpty
            ? ""
            : row.branch.map { $0.isEmpty ? "none" : $0 }
                .joined(separator: "/").safe
    }

    private func legend(_ report: PlacementReport, chosen: NodeID?) -> [LocalizedText] {
        let signs: LocalizedText =
            if chosen != nil {
                "✓ passes  ✗ refuses first  · not asked any more  → would be chosen"
            } else if report.node != nil || isGlobal {
                "✓ passes  ✗ refuses first  · not asked any more  ● is here"
            } else {
                "✓ passes  ✗ refuses first  · not asked any more"
            }
        var words: [LocalizedText] = [
            signs,
            "OWN tasks of this service there, ALL active ones, FAIL failures in five minutes;",
            isGlobal
                ? "a global service has a task on each node that passes"
                : "ranked by failures from \(PlacementReport.countedFailures) on, then OWN, then ALL; "
                    + "as things stand now, this task left out",
        ]
        if !report.preferences.isEmpty {
            words.append(
                "first the branch with the fewest tasks of the service, then the node in it"
            )
        }
        if report.isEstimate {
            words.append("an estimate: worked out here from what the managers list")
        }
        return words
    }
}

/// Nodes in the scheduler's order: those that take the task first, the best one first.
private struct Ranked {
    let open: [PlacementReport.Row]
    let inOrder: [PlacementReport.Row]
    private let branches: [[String]: Int]
    private let usesBranches: Bool

    init(_ report: PlacementReport) {
        var branches: [[String]: Int] = [:]
        for row in report.rows { branches[row.branch, default: 0] += row.serviceTasks }
        self.branches = branches
        usesBranches = !report.preferences.isEmpty
        open = report.rows.enumerated().filter { $0.element.refusal == nil }
            .sorted { left, right in
                let one = Self.key(left.element, branches)
                let other = Self.key(right.element, branches)
                return one == other ? left.offset < right.offset : one < other
            }.map(\.element)
        inOrder = open + report.rows.filter { $0.refusal != nil }
    }

    private static func key(
        _ row: PlacementReport.Row,
        _ branches: [[String]: Int]
    ) -> (Int, Int, Int, Int) {
        let counted = row.recentFailures >= PlacementReport.countedFailures ? row.recentFailures : 0
        let branch = row.branch.isEmpty ? 0 : branches[row.branch] ?? 0
        return (branch, counted, row.serviceTasks, row.activeTasks)
    }

    /// Whether the scheduler would not tell the two apart.
    func isEqual(_ one: PlacementReport.Row, _ other: PlacementReport.Row) -> Bool {
        Self.key(one, branches) == Self.key(other, branches)
    }

    /// Why a node comes before the others that would take the task.
    func reason(for row: PlacementReport.Row, _ cluster: ClusterState) -> LocalizedText {
        let others = open.filter { $0.node != row.node }
        guard !others.isEmpty else { return "no other node takes it" }
        if usesBranches, let own = branches[row.branch],
            others.contains(where: { branches[$0.branch] ?? 0 > own })
        {
            let name = row.branch.map { $0.isEmpty ? "none" : $0 }.joined(separator: "/")
            return "branch \(name) has the fewest tasks of the service, \(own)"
        }
        if others.contains(where: { $0.recentFailures >= PlacementReport.countedFailures }),
            row.recentFailures < PlacementReport.countedFailures
        {
            return "the service failed less often there"
        }
        if others.contains(where: { $0.serviceTasks > row.serviceTasks }),
            others.allSatisfy({ $0.serviceTasks >= row.serviceTasks })
        {
            return "fewest tasks of the service, \(row.serviceTasks)"
        }
        if others.contains(where: { $0.activeTasks > row.activeTasks }) {
            return "fewest tasks in all, \(row.activeTasks), where the service has as many"
        }
        return "as good as the others: equals take turns"
    }
}
