import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The text below a short list, which describes the selected node, replica or service.
struct SelectionDetails {
    private typealias Field = (label: LocalizedText, values: [Line])

    private static let labelWidth = 9
    /// Every frame sorts the tasks of the selected service, which it can afford up to this number.
    private static let mostTasks = 200

    let model: ConsoleModel
    let cluster: ClusterState
    let area: Rect

    func lines(about reference: ObjectReference) -> [Line] {
        switch cluster.subject(reference) {
        case .node(let node): lines(about: node)
        case .task(let task): lines(about: task)
        case .service(let service): lines(about: service)
        default: []
        }
    }

    private func lines(about node: Node) -> [Line] {
        let findings = model.findings.all.filter {
            ($0.origin?.root ?? $0).subject.reference == .node(node.id)
        }
        let losses = FireDrillFeature.outcomes(ofLosing: node.id, in: model)
        let labels = RowReader.labels(node.spec.labels).text
        var fields: [Field] = [("Status", findings.map(\.line))]
        if let first = findings.first(where: \.needsAttention) {
            if !first.cause.isEmpty { fields.append(("Cause", [Line(first.cause, .bad)])) }
            fields.append(
                (
                    "Fix",
                    first.fixes.prefix(1).map {
                        Line(Subcommands.atPrompt($0.text.localized), .accent)
                    }
                )
            )
            fields.append(("Next", [model.keyHints([MainView.problems.actionID, "node.tasks"])]))
        }
        if cluster.snapshot.hasDisks { fields.append(("Disk", [disk(of: node)])) }
        let age =
            model.fireDrill.isOutdated(node.id) ? Line("(outdated)", .dim) + Line(" ".safe) : Line()
        fields.append(("If lost", losses.map { age + Line($0) }))
        fields.append(("Labels", [labels.isEmpty ? Line("none", .dim) : Line(labels)]))
        let lines = fitted(fields, rows: area.rows)
        let tasks = cluster.store.tasks(on: node.id).filter { $0.isLive && !$0.isServiceless }
        return lines
            + list(failingFirst(tasks), rows: area.rows - lines.count) { cluster.slotName(of: $0) }
    }

    private func disk(of node: Node) -> Line {
        guard let disk = cluster.disks[node.id], let space = disk.space else {
            if cluster.disks[node.id]?.isExcluded == true {
                return Line("? manager-only".safe, .dim)
            }
            return Line("unknown; see :disks and :access", .dim)
        }
        let time = Age.time(disk.time, seenAt: model.now)
        return Line(space.text, space.role) + Line(" ".safe) + Line("at \(time)", .dim)
    }

    private func lines(about task: SwarmTask) -> [Line] {
        var fields: [Field] = []
        if let slot = FailingSlot(task, in: cluster, now: model.clusterNow) {
            fields.append(("Cause", [Line(slot.error.text, .bad)]))
            fields.append(
                (
                    "Next",
                    [
                        model.keyHints([
                            "why", "task.logs", "task.service", MainView.problems.actionID,
                        ])
                    ]
                )
            )
        }
        let lines = fitted(fields, rows: area.rows)
        let tasks = cluster.store.tasks(of: task.serviceID, in: task.slotKey)
        return lines + history(tasks, rows: area.rows - lines.count)
    }

    private func lines(about service: Service) -> [Line] {
        let diagnosis = model.diagnosis(of: service, in: cluster)
        var lines: [Line] = [[model.rolloutStatus(diagnosis).span]]
        if model.surface == .services, model.updates[service.id] == nil, !diagnosis.workload.exits {
            lines = []
        }
        if diagnosis.workload.exits, diagnosis.hasProblem {
            lines[0] += Span("  " + diagnosis.status.word, diagnosis.status.role)
        }
        if model.isWaiting(service) {
            lines = [
                [
                    RolloutStatus.waiting.span, Span("  ".safe),
                    Span("a later wave of the deployment updates this service"),
                ]
            ]
        }
        var fields: [Field] = []
        if let update = model.updates[service.id], update.kind != .creation {
            let image = service.spec.task.container.image
            let versions =
                update.oldImage == image
                ? [] : [ImageMessages.change(from: update.oldImage, to: image)]
            let changes = versions + update.changes
            if !changes.isEmpty {
                fields.append(("Changed", [Line(changes.joined(separator: ", "))]))
            }
        }
        if let cause = diagnosis.briefCause(among: model.findings.causes) {
            fields.append(("Cause", [Line(cause, diagnosis.role)]))
        }
        let steps = (model.situation.nextSteps + ["service.logs", "why"]).uniqued()
        fields.append(("Next", [model.keyHints(steps)]))
        lines += fitted(fields, rows: area.rows - lines.count)
        guard diagnosis.counts.tally.total <= Self.mostTasks else { return lines }
        let rows = area.rows - lines.count
        if diagnosis.workload.exits {
            let runs = cluster.store.tasks(of: service.id).sorted {
                $0.meta.createdAt < $1.meta.createdAt
            }
            return lines + history(runs, rows: rows)
        }
        let slots = cluster.store.tasks(of: service.id).map(ServiceSlot.init).uniqued()
        // With start-first, the old task still serves while its replacement starts.
        let tasks = slots.compactMap { FailingSlot.task(of: $0, in: cluster.store) }.flatMap {
            task in
            [task]
                + cluster.store.tasks(of: service.id, in: task.slotKey).filter {
                    $0.isServing && $0.id != task.id
                }
        }
        let width = tasks.map { cluster.slotName(of: $0).width }.max() ?? 0
        return lines
            + list(failingFirst(tasks), rows: rows) {
                cluster.slotName(of: $0).padded(toWidth: width + 2)
                    + ($0.nodeID.map(cluster.nodeName) ?? "")
            }
    }

    private func failingFirst(_ tasks: [SwarmTask]) -> [SwarmTask] {
        tasks.sorted { NaturalOrder.isLess($0.rowName, $1.rowName) }
            .movingToEnd { $0.isServing && cluster.failure(before: $0) == nil }
    }

    /// Lists tasks by their time and node, the newest first.
    private func history(_ tasks: [SwarmTask], rows: Int) -> [Line] {
        list(tasks.reversed(), rows: rows) { task in
            let snapshot = cluster.snapshot
            let time = Age.time(
                snapshot.wallTime(of: task.statusTime),
                seenAt: snapshot.wallTime(of: model.clusterNow)
            )
            return time.safe + "  " + (task.nodeID.map(cluster.nodeName) ?? "")
        }
    }

    private func list(
        _ tasks: [SwarmTask],
        rows: Int,
        name: (SwarmTask) -> SafeText
    ) -> [Line] {
        if tasks.isEmpty { return labeled(("Tasks", [Line("none", .dim)]), rows: 1) }
        let shown = tasks.prefix(max(1, rows))
        let width = shown.map { name($0).width }.max() ?? 0
        let lines = shown.map { task -> Line in
            let slot = FailingSlot(task, in: cluster, now: model.clusterNow)
            let state = slot?.state ?? TaskAppearance(task, in: cluster).cell
            let error =
                slot?.error.text ?? (task.hasFailed ? cluster.briefError(of: task)?.safe : nil)
            return [
                Span(name(task).padded(toWidth: width + 2)),
                Span(state.text.spaced(toWidth: 14), state.role),
                error.map { Span($0, .bad) } ?? Span(RowReader.shortImage(task.image), .dim),
            ]
        }
        return labeled(("Tasks", lines), hiding: tasks.count - lines.count, rows: max(1, rows))
    }

    /// Shortens the tallest fields until all of them fit above the first task.
    private func fitted(_ fields: [Field], rows: Int) -> [Line] {
        let heights = fields.map { wrapped($0.values).count }
        var limit = max(1, heights.max() ?? 0)
        while limit > 1, heights.reduce(0, { $0 + min($1, limit) }) >= rows { limit -= 1 }
        return fields.flatMap { labeled($0, rows: limit) }
    }

    private func wrapped(_ values: [Line]) -> [Line] {
        values.prefix(area.rows).flatMap {
            $0.wrapped(toWidth: max(1, area.columns - Self.labelWidth), indent: 2)
        }
    }

    /// The values wrap, unless that would hide one of them.
    private func labeled(_ field: Field, hiding hidden: Int = 0, rows: Int) -> [Line] {
        let (whole, total) = (wrapped(field.values), field.values.count + hidden)
        let lines = total == 1 || whole.count <= rows ? whole : field.values
        var shown = lines.prefix(rows).enumerated().map { index, line in
            Line((index == 0 ? field.label.safe : "").spaced(toWidth: Self.labelWidth), .dim) + line
        }
        if total > rows, let last = shown.popLast() {
            let more = Line("  ".safe) + Line("and \(total - rows) more", .dim)
            shown.append(last.truncated(toWidth: max(0, area.columns - more.width)) + more)
        }
        return shown
    }
}

extension Painter {
    mutating func drawTableWithDetails(_ table: TablePage, in rect: Rect) {
        let panes = layout.panes(listing: table.count + 1)
        guard [.nodes, .tasks(.all)].contains(table.kind) || table.kind.surface == .services,
            let selection = table.selection,
            !panes.details.isEmpty
        else { return drawTable(table, in: rect, isFocused: true) }
        drawTable(table, in: panes.list, isFocused: true)
        drawDetails(of: selection, in: panes.details)
    }

    /// Names the first problem that the details of the selected item do not explain.
    mutating func drawOtherProblem(below pane: Rect) {
        guard !model.findings.all.isEmpty else { return }
        if case .dialog = model.layer { return }
        let shown = [model.selection, model.situation.task.map { .service($0.serviceID) }].filter {
            $0 != nil
        }
        let key = Line(" " + model.settings.keymap.text(for: "checks.anywhere"), .key)
        let line = model.likelyCause(width: max(0, pane.columns - 6 - key.width)) {
            $0.origin == nil && !shown.contains($0.subject.reference)
        }
        if let line { draw(line + key, below: pane) }
    }

    mutating func drawDetails(of subject: ObjectReference, in rect: Rect) {
        guard let cluster = model.cluster else { return }
        var title = Line(name(of: subject), .accent)
        // A narrow list hides this column while all nodes are active.
        if case .node(let node) = cluster.subject(subject) {
            let availability = RowReader.availability(of: node)
            title += Span(" · ".safe, .dim)
            title += Span("Availability ", .dim)
            title += Span(availability.text, availability.role)
        }
        var area = drawFrame(rect, title: title, isFocused: false).inner
        draw(
            SelectionDetails(model: model, cluster: cluster, area: area).lines(about: subject),
            in: &area
        )
    }
}
