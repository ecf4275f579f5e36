import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The values that the header is drawn from, used as its cache key while the current state is
/// shown.
struct HeaderContent: Equatable, Sendable {
    let look: RenderCacheKey
    let connection: ConnectionState
    let isReadOnly: Bool
    let operations: Line
    let problems: Line
    let headline: SafeText
}

extension Painter {
    // MARK: - Header

    mutating func drawHeader(in rect: Rect) {
        guard !rect.isEmpty else { return }
        let isPresent =
            model.history.past == nil && model.replay == nil && model.history.frozen == nil
        let content =
            isPresent
            ? clusterLook.map { look in
                PartContent.header(
                    HeaderContent(
                        look: look,
                        connection: model.connection,
                        isReadOnly: model.settings.isReadOnly,
                        operations: operations,
                        problems: problems(),
                        headline: headline
                    )
                )
            } : nil
        drawKept(content, in: rect) { $0.redrawHeader(in: rect) }
    }

    private mutating func redrawHeader(in rect: Rect) {
        let identity = identity(in: rect)
        let first = identity + pastBanner + managers
        let notices = condition + [operations] + (rect.rows == 1 ? identity + pastBanner : [])
        let (totals, problems) = totalsAndProblems(beside: notices, width: rect.columns)
        let second = totals + [problems]
        if rect.rows == 1 {
            drawParts(
                identity + pastBanner + condition + [problems] + totals + details + managers,
                row: rect.row,
                in: rect
            )
            return
        }
        drawParts(first, row: rect.row, in: rect)
        // A stale or frozen notice comes first, so it is truncated rather than omitted.
        let isLost = if case .lost = model.connection { true } else { false }
        let isOld = isLost || model.history.frozen != nil
        let fits = second.reduce(0) { $0 + $1.width + 3 } - 3 <= rect.columns
        let parts = fits || problems.isEmpty ? second : [problems] + totals
        drawParts(
            (isOld ? condition + parts : parts + condition) + details,
            row: rect.row + 1,
            in: rect
        )
    }

    /// Shortens the totals, or else omits them, so that the headline is whole.
    private func totalsAndProblems(beside notices: [Line], width: Int) -> ([Line], Line) {
        let whole = problems(width: .max)
        func room(beside totals: [Line]) -> Int {
            width - (totals + notices).filter { !$0.isEmpty }.reduce(0) { $0 + $1.width + 3 }
        }
        let forms = [totals(isShort: false), totals(isShort: true)]
        if let totals = forms.first(where: { room(beside: $0) >= whole.width }) {
            return (totals, whole)
        }
        let line = problems(width: room(beside: []))
        return line == problems() || isBlind ? (forms[0], problems()) : ([], line)
    }

    /// Without a quorum, node and task status is not updated.
    var isBlind: Bool {
        guard let cluster = known else { return false }
        return model.connection == .connected && !cluster.isWithoutSwarm
            && !cluster.snapshot.managers.hasQuorum
    }

    /// Draws the parts in order, skipping any that do not fit.
    private mutating func drawParts(_ parts: [Line], row: Int, in rect: Rect) {
        var column = rect.column
        for (index, part) in parts.enumerated() where !part.isEmpty {
            let gap = index == 0 ? 0 : 3
            guard index == 0 || column + gap + part.width <= rect.endColumn else { continue }
            column = grid.write(part, row: row, column: column + gap, in: rect)
        }
    }

    /// Returns the cluster badge and name.
    ///
    /// A long name is truncated to leave room for the manager status.
    private func identity(in rect: Rect) -> [Line] {
        guard let source = model.cluster?.snapshot.source else { return identity(called: "") }
        let line = identity(called: source.name)
        let rest = (pastBanner + managers.prefix(1)).map { $0.isEmpty ? 0 : $0.width + 3 }
        let room = rect.columns - rest.reduce(0, +)
        if (line.first?.width ?? 0) <= room { return line }
        let least = identity(called: "").first?.width ?? 0
        let name = source.shortName.safe.truncated(toWidth: max(4, room - least))
        return identity(called: name.string)
    }

    private func identity(called name: String) -> [Line] {
        guard let snapshot = model.cluster?.snapshot else { return [Line("skep", .title)] }
        if let replay = model.replay { return [replayIdentity(replay, called: name)] }
        if let origin = snapshot.origin {
            let time = Age.timeOfDay(nanoseconds: snapshot.wallTime(of: origin.takenAt).nanoseconds)
            return [
                [
                    Span("skep ", .title),
                    Span(" " + localized("COPY from \(time)") + " ", .bannerTraining),
                    Span(" " + name, .accent),
                ]
            ]
        }
        let badge =
            switch snapshot.source {
            case .simulated where snapshot.hasRealReplicas: Span(" LOCAL ", .bannerTraining)
            case .served where snapshot.hasRealReplicas: Span(" LOCAL (served) ", .bannerTraining)
            case .simulated: Span(" SIMULATED ", .bannerTraining)
            case .served: Span(" SIMULATED (served) ", .bannerTraining)
            case .live: Span(" LIVE ", .bannerProduction)
            }
        return [[Span("skep ", .title), badge, Span(" " + name, .accent)]]
    }

    /// The cluster to show counts for, or `nil` if no data was ever received, as with a locked
    /// engine.
    var known: ClusterState? {
        guard let cluster = model.cluster else { return nil }
        return cluster.snapshot.lostContact != nil && cluster.nodeOrder.isEmpty ? nil : cluster
    }

    private var managers: [Line] {
        guard let cluster = known else { return [] }
        if cluster.isWithoutSwarm { return [Line("not in a swarm yet", .dim)] }
        let managers = cluster.snapshot.managers
        // The problems name a lost manager, so only its consequence appears here.
        let hasLostOne = managers.hasQuorum && managers.reachable < managers.total
        let isFragile = managers.tolerance == 0 && !hasLostOne
        let role: StyleRole = managers.hasQuorum ? (isFragile ? .warn : .text) : .bad
        let loss: LocalizedText =
            managers.hasQuorum
            ? (managers.tolerance == 0
                ? "no fault tolerance"
                : "tolerates \(Amount.count(managers.tolerance, "failure"))")
            : "NO QUORUM"
        var parts: [Line] = [
            [
                Span("managers ", .dim),
                hasLostOne
                    ? Span(SafeText(managers.total))
                    : Span("\(managers.total) · \(managers.reachable) reachable"),
                Span(" · ", .dim),
                Span(loss, role),
            ]
        ]
        if let leader = managers.leader {
            parts.append([Span("leader ", .dim), Span(cluster.nodeName(leader), .leader)])
        } else {
            parts.append(Line("no leader", .bad))
        }
        return parts
    }

    private func totals(isShort: Bool) -> [Line] {
        guard let cluster = known else { return [] }
        let total = cluster.nodeOrder.count
        let (running, desired) = cluster.replicaTotals
        let isChanging = running < desired && model.findings.problems.isEmpty
        let tasks: StyleRole = isChanging ? .progress : .text
        let caution = isBlind ? [Line("LAST KNOWN:", .bad)] : []
        var nodeCount = Span("\(cluster.readyNodes)/\(total) ready")
        var taskCount = Span("\(running)/\(desired) running", tasks)
        if isShort {
            nodeCount = Span("\(cluster.readyNodes)/\(total)".safe)
            taskCount = Span("\(running)/\(desired)".safe, tasks)
        }
        return caution + [[Span("nodes ", .dim), nodeCount], [Span("tasks ", .dim), taskCount]]
    }

    private var details: [Line] {
        guard let cluster = known else { return [] }
        let services: Line = [Span("services ", .dim), Span("\(cluster.serviceOrder.count)")]
        return [operations, updating(in: cluster), services]
    }

    /// The likely cause, or else the worst problem.
    private var headline: SafeText {
        let findings = model.findings.all.filter(\.needsAttention)
        // The first row already reports a lost quorum, and the notice a lost connection.
        guard let first = findings.first, ![.quorum, .contact].contains(first.kind) else {
            return ""
        }
        return first.brief
    }

    /// Returns the number of problems, as much of the headline as fits, and the key that lists them.
    private func problems(width: Int = 0) -> Line {
        let problems = model.findings.problems
        guard known != nil else { return Line() }
        guard let worst = problems.map(\.severity).max() else {
            let outage = model.findings.all.first(where: \.isPlannedOutage)?.brief
            return outage.map { Line("▲ " + $0, .warn) } ?? Line()
        }
        let key = model.settings.keymap.text(for: "checks.anywhere")
        let count = "\(worst.symbol) \(Amount.count(problems.count, "problem"))".safe
        var line: Line = [
            Span(count, worst.role, .bold), Span(" " + (key.isEmpty ? ":status" : key), .key),
        ]
        let room = width - line.width - 2
        if !headline.isEmpty, room >= min(12, headline.width) {
            line += Span("  " + headline.truncated(toWidth: room), worst.role)
        }
        return line
    }

    /// The number of unfinished operations, after the command that lists them.
    private var operations: Line {
        let claims = model.claims.all
        guard !claims.isEmpty else { return Line() }
        return [
            Span(":operations ".safe, .dim),
            Span(
                SafeText(claims.count),
                claims.contains { $0.state == .interrupted } ? .warn : .progress
            ),
        ]
    }

    /// Names a service whose update an operator has paused, or else one that is proceeding normally.
    private func updating(in cluster: ClusterState) -> Line {
        let paused = model.findings.all.first { finding in
            guard finding.kind == .rollout, !finding.isProblem else { return false }
            return finding.service.flatMap { cluster.store.service($0) }?.spec.marker?.kind
                == .pause
        }
        if let paused { return Line("\(paused.name) is paused", .warn) }
        let active = model.rollouts.trackers.values.filter { $0.state == .updating }.map(\.service)
        let first = active.sorted { $0.name < $1.name }.first {
            cluster.isUpdatingNormally($0, model.rollouts, model.clusterNow)
        }
        return first.map { Line("\($0.name) is updating", .progress) } ?? Line()
    }

    /// Notices for unusual conditions: stale data, a frozen display, a modified clock and read-only
    /// mode.
    private var condition: [Line] {
        guard let cluster = model.cluster else { return [] }
        var parts: [Line] = []
        if case .lost(let since, let reason) = model.connection {
            let age = Age.text(model.now - since)
            parts.append(Line("STALE for \(age): \(reason)", .unknown))
        }
        if let frozen = model.history.frozen {
            let at = Age.timeOfDay(nanoseconds: frozen.wall.nanoseconds)
            let count = Amount.count(frozen.unseen, "change")
            parts.append(
                Line(
                    " FROZEN at \(at) · \(count) hidden · \(model.settings.keymap.text(for: "freeze")): resume ",
                    .match
                )
            )
        }
        let clock = cluster.snapshot.clock
        let time = Age.timeOfDay(
            nanoseconds: cluster.snapshot.wallTime(of: model.clusterNow).nanoseconds
        )
        if model.history.past != nil || model.replay != nil {
            return parts
        } else if clock.isPaused {
            parts.append(Line("clock PAUSED at \(time)", .warn))
        } else if clock.speed != 1 {
            parts.append([
                Span("clock ", .dim), Span("×\(Self.pace(clock.speed)) \(time)", .accent),
            ])
        }
        if model.settings.isReadOnly {
            parts.append(Line("READ-ONLY", .warn))
        } else if let reason = cluster.readOnlyReason {
            parts.append(Line("READ-ONLY: \(reason)", .warn))
        }
        return parts
    }

    static func pace(_ speed: Double) -> String {
        speed == speed.rounded() && speed < 1e9 ? "\(Int(speed))" : "\(speed)"
    }

    // MARK: - Breadcrumbs

    mutating func drawCrumbs(in rect: Rect) {
        guard !rect.isEmpty, !drawViews(in: rect) else { return }
        let path = model.pages.path
        let crumbs = path.map { crumb(of: $0) }
        let shown = Self.crumbsInSight(crumbs.map(\.width), in: rect.columns)
        var line = Line()
        for index in shown {
            if index > 0 { line += Span(Self.crumbSymbol, .dim) }
            if index > 1, !shown.contains(index - 1) {
                line += Span("…".safe, .dim)
                line += Span(Self.crumbSymbol, .dim)
            }
            let crumb = crumbs[index].truncated(toWidth: max(0, rect.columns - line.width))
            let area = Rect(
                row: rect.row,
                column: rect.column + line.width,
                rows: 1,
                columns: crumb.width
            )
            hits.add(area.intersection(rect), .crumb(path.count - 1 - index))
            line += Span(crumb, index == path.count - 1 ? .accent : .dim)
        }
        let end = grid.write(line, row: rect.row, column: rect.column, in: rect)
        if model.layer == nil { drawHint(in: rect, from: end) }
    }

    private static let crumbSymbol: SafeText = " › "

    /// Returns the first breadcrumb and as many of the last ones as fit, leaving room for an
    /// ellipsis.
    private static func crumbsInSight(_ widths: [Int], in room: Int) -> [Int] {
        let between = crumbSymbol.width
        guard let last = widths.indices.last, last > 1,
            widths.reduce(0, +) + between * last > room
        else { return Array(widths.indices) }
        var start = last
        var width = widths[0] + between + 1 + between + widths[last]
        while start > 2, width + widths[start - 1] + between <= room {
            start -= 1
            width += widths[start] + between
        }
        return [0] + Array(start...last)
    }

    private func crumb(of page: Page) -> SafeText {
        switch page.body {
        case .dashboard: return localized("dashboard").safe
        case .table(let table):
            guard let scope = table.kind.scopeName(in: model.cluster) else {
                return table.kind.title.localized.safe
            }
            return "\(table.kind.noun.localized) \(localized("of \(scope)"))".safe
        case .rollout(let page):
            return localized("rollout of \(name(of: page.subject))").safe
        case .logs(let page):
            return localized("logs of \(name(ofLog: page.target))").safe
        case .text(let text): return title(of: text)
        }
    }

    func name(of reference: ObjectReference) -> SafeText {
        model.cluster?.name(of: reference) ?? reference.shortID.safe
    }

    // MARK: - Footer

    mutating func drawFooter() {
        let line = layout.footer.isEmpty ? Rect(grid.size).splitBottom(1).bottom : layout.footer
        switch model.layer {
        case .prompt(let prompt): drawPrompt(prompt, in: line)
        case .training(let bar): drawTrainingBar(bar, in: line)
        // These overlays take the keyboard input and show their own hints.
        case .dialog, .menu, .themes: break
        case nil: drawHints(hinted, in: layout.footer)
        }
    }

    private var hinted: [Action] {
        model.settings.keymap.hinted(
            on: model.surface,
            width: layout.footer.columns,
            in: model.situation
        )
    }

    /// Draws the bar that lists the screen's keys.
    private mutating func drawHints(_ hinted: [Action], in rect: Rect) {
        guard !rect.isEmpty else { return }
        let last = fixedHints(width: rect.columns)
        let room = rect.endColumn - last.reduce(0) { $0 + $1.line.width + 2 }
        var column = rect.column
        for action in hinted where !last.contains(where: { $0.id == action.id }) {
            guard let hint = model.hint(of: action), let key = action.keys.first else { continue }
            let line: Line = [
                Span(key.description, .key),
                Span(" " + hint.localized + "  ", .keyText),
            ]
            guard column + line.width <= room else { break }
            let start = column
            column = grid.write(line, row: rect.row, column: column, in: rect)
            hits.add(
                Rect(row: rect.row, column: start, rows: 1, columns: line.width - 2),
                .hint(action.id)
            )
        }
        for (id, line) in last {
            hits.add(
                Rect(row: rect.row, column: column, rows: 1, columns: line.width),
                .hint(id)
            )
            column = grid.write(line, row: rect.row, column: column, in: rect) + 2
        }
    }

    /// Returns the keys that are always shown at the end of the bottom bar: next pane (if some are
    /// hidden), command line and help.
    private func fixedHints(width: Int) -> [(id: String, line: Line)] {
        var hints: [(String, LocalizedText)] = [("help", "help")]
        if width >= 60 { hints.insert(("command", "command"), at: 0) }
        if case .dashboard(let dashboard) = model.pages.top.body {
            let layout = DashboardLayout(dashboard, in: model.layout(for: grid.size).content)
            if !DashboardPage.Pane.allCases.allSatisfy({ layout.isVisible($0) }) {
                var next = dashboard
                next.moveFocus(by: 1)
                // The main actions need the room of the command line's hint.
                hints =
                    [("pane.next", LocalizedText(next.focus.title))]
                    + hints.suffix(width < 100 ? 1 : 2)
            }
        }
        return hints.compactMap { id, message in
            let key = model.settings.keymap.text(for: id)
            return key.isEmpty
                ? nil : (id, [Span(key, .key), Span(" " + message.localized, .keyText)])
        }
    }

    private mutating func drawPrompt(_ prompt: Prompt, in rect: Rect) {
        grid.fill(rect, role: .input)
        grid.write(prompt.symbol, row: rect.row, column: rect.column, role: .prompt, in: rect)
        let field = rect.splitLeft(prompt.symbol.width).rest
        let (text, cursor) = prompt.editor.window(width: field.columns)
        let end = grid.write(text, row: rect.row, column: field.column, role: .input, in: field)
        placeCursor(row: rect.row, column: field.column + cursor)
        if let error = prompt.error?.safe {
            if end + 2 + error.width <= rect.endColumn {
                grid.write("  " + error, row: rect.row, column: end, role: .warn, in: field)
            } else {
                drawAbove(rect, Line(error, .warn).wrapped(toWidth: max(1, rect.columns - 2)))
            }
        } else if !prompt.candidates.isEmpty {
            let message = prompt.candidates.joined(separator: "  ").safe
            grid.write("   " + message, row: rect.row, column: end, role: .dim, in: field)
        } else if prompt.kind == .command, let usage = usage(of: prompt) {
            let room = max(0, rect.endColumn - end - 3)
            let message = usage.truncated(toWidth: room)
            grid.write("   " + message, row: rect.row, column: end, role: .dim, in: field)
        }
    }

    /// Draws text above the command line when it does not fit on that line.
    private mutating func drawAbove(_ rect: Rect, _ lines: [Line]) {
        let lines = lines.suffix(rect.row)
        for (offset, line) in lines.enumerated() {
            let row = rect.row - lines.count + offset
            let area = Rect(row: row, column: rect.column, rows: 1, columns: rect.columns)
            grid.fill(area, role: .input)
            grid.write(line, row: row, column: rect.column + 1, in: area)
        }
    }

    /// Returns the usage of the command being typed, once its name is recognized.
    private func usage(of prompt: Prompt) -> SafeText? {
        let arguments = CommandRegistry.joiningName(
            of:
                CommandArguments.split(PromptSpelling.withoutProgram(prompt.editor.text))
        )
        guard let first = arguments.first, let command = try? CommandRegistry.command(first) else {
            return nil
        }
        return "\(command.usage): \(command.summary.localized)".safe
    }
}
