import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders a forecast: task moves, blocked tasks, minimum replica counts and the quorum.
struct ForecastText {
    let cluster: ClusterState
    let entry: ForecastEntry
    let width: Int

    /// The maximum number of replicas that a dialog lists.
    private static let dialogReplicas = 6
    private static let dialogServices = 5

    // MARK: - Dialog

    /// The warnings, which appear above the dialog's own text.
    ///
    /// Without a forecast, the lack of warnings must not look like a safe change.
    var warningLines: [Line] {
        guard entry.forecast != nil else {
            return entry.error == nil
                ? [Line("▲ The result is not known yet.", .warn)]
                : [Line("▲ The result is unknown, so skep cannot warn you about it.", .warn)]
        }
        return entry.warnings.map(Self.line(of:))
    }

    static func line(of warning: Risk) -> Line {
        warning.stopsChange || warning.cause == .update
            ? Line("✗ " + warning.text.safe, .bad) : Line("▲ " + warning.text.safe, .warn)
    }

    /// Returns the short form, which appears below the dialog's own text.
    func dialogLines(isRefreshing: Bool) -> [Line] {
        var lines: [Line] = [Line(), heading(isRefreshing: isRefreshing)]
        guard let forecast = entry.forecast else { return lines + problem }
        if forecast.isRejected { return lines + [Self.noChange] }
        lines += replicaLines(forecast, limit: Self.dialogReplicas)
        lines += serviceLines(forecast, limit: Self.dialogServices)
        lines += managerLines(forecast)
        lines.append(ending(forecast))
        return lines
    }

    /// Returns the heading, which indicates how reliable the forecast is.
    private func heading(isRefreshing: Bool) -> Line {
        guard let forecast = entry.forecast else {
            return Line(
                entry.error == nil ? "Expected result: calculating …" : "Expected result: unknown",
                .heading
            )
        }
        let title: LocalizedText =
            switch forecast.basis {
            case .exact: "Expected result"
            case .rehearsal: "Expected result (dry run)"
            case .estimate: "Expected result (estimate)"
            }
        var line = Line(title, .heading)
        if isRefreshing { line += Span(" · refreshing …", .dim) }
        return line
    }

    var problem: [Line] {
        entry.error.map { [Line("  ✗ " + $0.message, .bad)] } ?? []
    }

    // MARK: - Page

    /// Returns the full forecast.
    func pageLines(of question: WhatIf) -> [Line] {
        var text = Description()
        if let forecast = entry.forecast {
            let response = ForecastResponse(forecast, warnings: entry.risks, before: cluster.store)
            if question.rejection != nil, response.severity == nil {
                text.respond("Rejected", .bad)
            } else {
                text.respond(response.text, response.role)
            }
            for line in existingFailures { text.line(line) }
            if !question.lostNodes.isEmpty {
                write(
                    NodeLoss(of: question.lostNodes, forecast, before: cluster.store),
                    losing: question.lostNodes,
                    into: &text
                )
            }
        }
        text.section("Change")
        text.field("What if", question.title)
        text.field("Command", ":" + question.line, .accent)
        if let rejection = question.rejection { text.field("Rejected", rejection, .bad) }
        guard let forecast = entry.forecast else {
            text.section(
                entry.error == nil ? "Expected result: calculating …" : "Expected result: unknown"
            )
            for line in problem { text.line(line) }
            return text.lines(width: width)
        }
        text.field("Accuracy", basisText(forecast))
        text.section("Expected result")
        for line in warningLines { text.line([Span("  ", .text)] + line) }
        if forecast.isRejected {
            text.line(Self.noChange)
            return text.lines(width: width)
        }
        if forecast.replicas.isEmpty, forecast.rejections.isEmpty { text.line(Self.stillness) }
        text.line(ending(forecast))
        for line in managerLines(forecast) { text.line(line) }
        if !forecast.services.isEmpty {
            text.section("Services")
            for line in serviceLines(forecast, limit: .max) { text.line(line) }
        }
        if !forecast.replicas.isEmpty {
            text.section("Tasks")
            for line in replicaLines(forecast, limit: .max) { text.line(line) }
        }
        return text.lines(width: width)
    }

    var existingFailures: [Line] {
        entry.failing?.text(besides: entry.warnings).map { [Line($0, .dim)] } ?? []
    }

    private func write(_ loss: NodeLoss, losing nodes: [NodeID], into text: inout Description) {
        if !loss.texts.isEmpty { text.section("Weaknesses") }
        for weakness in loss.weaknesses {
            text.line(Line("  ✗ " + weakness.text.safe, .bad))
            let acceptance = NodeLoss.acceptance(of: weakness, losing: nodes, in: cluster.store)
            text.field(fixes: weakness.fixes + [acceptance].compactMap(\.self))
        }
        for accepted in loss.texts.dropFirst(loss.weaknesses.count) {
            text.line(Line("  · " + accepted.safe, .dim))
        }
    }

    private func basisText(_ forecast: Forecast) -> LocalizedText {
        switch forecast.basis {
        case .exact:
            "exact: simulated on a copy of this cluster, assuming no other changes"
        case .rehearsal:
            "dry run: skep ran each of its steps on a copy of this cluster"
        case .estimate:
            "estimate: based on Swarm's rules, the known state and observed startup times"
        }
    }

    // MARK: - Parts

    private static var noChange: Line { Line("  The cluster does not change.", .dim) }

    private func replicaLines(_ forecast: Forecast, limit: Int) -> [Line] {
        // List problems first, so that they are visible in a small dialog. List tasks that run to
        // completion last.
        let others = forecast.replicas.filter { !$0.outcome.isProblem }
        let sorted =
            forecast.replicas.filter(\.outcome.isProblem)
            + others.filter { $0.outcome != .complete } + others.filter { $0.outcome == .complete }
        var lines = sorted.prefix(limit).flatMap { Self.wrapped(line($0), width) }
        if sorted.count > limit { lines.append(rest(sorted.dropFirst(limit))) }
        if sorted.isEmpty, forecast.rejections.isEmpty { lines.append(Self.stillness) }
        return lines
    }

    private static var stillness: Line { Line("  No tasks move.", .dim) }

    /// Wraps a long reason onto indented lines below the task.
    private static func wrapped(_ line: Line, _ width: Int) -> [Line] {
        guard line.width > width, let last = line.spans.last, line.spans.count > 1 else {
            return [line]
        }
        let head = Line(Array(line.spans.dropLast()))
        let room = max(12, width - 6)
        let rows = last.text.wrapped(toWidth: room)
        return [head] + rows.map { [Span("      " + $0, last.role)] }
    }

    private func rest(_ replicas: ArraySlice<Forecast.Replica>) -> Line {
        let moved = replicas.count { $0.outcome == .running }
        let text: LocalizedText =
            "  … and \(replicas.count) more, of which \(moved) will run"
        return Line(text, .dim)
    }

    private func line(_ replica: Forecast.Replica) -> Line {
        let name = replica.name.safe.truncated(toWidth: nameWidth - 1)
        var line: Line = [Span("  " + name.padded(toWidth: nameWidth), .text)]
        let from = replica.from.map { cluster.nodeName($0) }
        let leaving = Span(from.map { $0 + " → " } ?? "", .accent)
        switch replica.outcome {
        case .running:
            line += Span(route(from: from, to: replica), .accent)
            if let after = replica.after { line += Span("  " + Self.time(after), .dim) }
        case .stopped:
            line += leaving
            line += Span("stops, not replaced", .text)
        case .complete: line += Span("completes", .ok)
        case .waiting:
            line += leaving
            line += Span("✗ pending: ", .bad)
            line += Span(replica.outcome.problem ?? "", .warn)
        case .underWay(let state):
            line += leaving
            line += Span("in progress: \(word: state.word)", .progress)
        case .failing(let error):
            line += leaving
            line += Span("✗ fails repeatedly: ", .bad)
            line += Span(error, .warn)
        case .failed(let error):
            line += leaving
            line += Span("✗ fails permanently: ", .bad)
            line += Span(error, .warn)
        }
        return line
    }

    private func route(from: SafeText?, to replica: Forecast.Replica) -> SafeText {
        let to =
            replica.to.map { node in
                cluster.store.node(node) == nil
                    ? localized("the new node").safe : cluster.nodeName(node)
            } ?? ""
        guard let from else { return localized("new on \(to)").safe }
        return replica.from == replica.to ? localized("replaced on \(to)").safe : from + " → " + to
    }

    private var nameWidth: Int {
        let names = entry.forecast?.replicas.map { $0.name.safe.width } ?? []
        return min(max(12, (names.max() ?? 0) + 2), max(12, width / 3))
    }

    private func serviceLines(_ forecast: Forecast, limit: Int) -> [Line] {
        // List services that temporarily lose replicas first.
        let touched = forecast.services.filter { outlook in
            outlook.before != outlook.after || outlook.lowest < outlook.before
                || outlook.update != nil || limit == .max
        }
        let sorted = touched.filter { $0.isShort } + touched.filter { !$0.isShort }
        var lines = sorted.prefix(limit).map(line)
        if sorted.count > limit {
            lines.append(
                Line("  … and \(Amount.count(sorted.count - limit, "more service"))", .dim)
            )
        }
        return lines
    }

    private func line(_ outlook: Forecast.ServiceOutcome) -> Line {
        var line: Line = [Span("  \(outlook.name): ", .accent)]
        let isDown = outlook.lowest == 0 && outlook.isShort
        line += Span("\(outlook.before) running", .text)
        if outlook.isShort {
            line += Span(
                isDown ? " → none" : " → at least \(outlook.lowest)",
                isDown ? .bad : .warn
            )
            line += Span(" for \(Age.length(outlook.below))", .warn)
        }
        let isLess = outlook.after < outlook.before
        if outlook.after != outlook.before || outlook.isShort {
            line += Span(" → \(outlook.after)", isLess ? .warn : .text)
        }
        if let update = outlook.update {
            line += Span(" · update ", .dim)
            line += Span(
                outlook.isPausedByOperator ? "is paused" : update.shortWord,
                update.isPaused ? .bad : .text
            )
        }
        return line
    }

    func managerLines(_ forecast: Forecast) -> [Line] {
        let before = forecast.managersBefore
        let after = forecast.managersAfter
        var lines: [Line] = []
        if before.total == 0 {
            // A new swarm has no previous quorum to compare with, and its leader has no name yet.
            return [[Span("  quorum ", .dim), Span(Self.text(after), .manager)]]
        }
        if before.total != after.total || before.reachable != after.reachable {
            let role: StyleRole = after.hasQuorum ? (after.tolerance == 0 ? .warn : .manager) : .bad
            lines.append([
                Span("  quorum ", .dim), Span(Self.text(before), .manager), Span(" → ", .dim),
                Span(Self.text(after), role),
            ])
        } else {
            lines.append([
                Span("  quorum ", .dim), Span("\(Self.text(before)) (unchanged)", .manager),
            ])
        }
        if before.leader != after.leader, let leader = after.leader {
            lines.append([Span("  leader ", .dim), Span(cluster.nodeName(leader), .leader)])
        }
        if after.hasQuorum, !before.hasQuorum { lines.append(Line("  Quorum is restored.", .ok)) }
        let back = forecast.nodes.filter {
            $0.before.status.state == .down && $0.after?.status.state == .ready
        }
        if let time = back.map(\.time).max() {
            let names = Amount.list(back.map(\.before.displayName))
            lines.append(Line("  Ready again after about \(Age.length(time)): \(names)", .ok))
        }
        return lines
    }

    private static func text(_ managers: ManagersSummary) -> String {
        let loss: LocalizedText =
            managers.hasQuorum
            ? (managers.tolerance == 0
                ? "tolerates no failures"
                : "tolerates \(Amount.count(managers.tolerance, "failure"))") : "NO QUORUM"
        return localized(
            "\(managers.reachable) of \(Amount.count(managers.total, "manager")), \(loss)"
        )
    }

    func ending(_ forecast: Forecast) -> Line {
        if forecast.isCut {
            return Line(
                "  ▲ Only the first \(Age.length(span(forecast))) simulated: the change is too large",
                .warn
            )
        }
        if forecast.endsPaused {
            let length = Age.length(forecast.lastMove)
            if forecast.endsInCanary {
                return Line("  Reaches the canary step in about \(length)", .ok)
            }
            return Line("  Pauses after about \(length) until you resume the update", .ok)
        }
        if forecast.endsDelayed {
            return Line("  ▲ The update has a long delay and ends after the forecast", .warn)
        }
        if forecast.isStuck {
            let names = forecast.services.filter { $0.update?.isActive == true }.map(\.name)
            let length = Age.length(forecast.lastMove)
            return names.isEmpty
                ? Line("  ▲ Stalls after \(length) without converging", .warn)
                : Line(
                    "  ▲ Stalls after \(length) with unfinished updates: \(Amount.list(names))",
                    .warn
                )
        }
        guard forecast.isSettled else {
            return Line("  ▲ Does not converge within \(Age.length(span(forecast)))", .warn)
        }
        let length = Age.length(forecast.duration)
        let isJobAtWork = forecast.services.contains {
            $0.after > 0 && cluster.store.service($0.service)?.spec.mode.isJob == true
        }
        return isJobAtWork
            ? Line("  All tasks start in about \(length); jobs run until they complete", .ok)
            : Line("  Converges in about \(length)", .ok)
    }

    private func span(_ forecast: Forecast) -> Duration { forecast.end - forecast.start }

    private static func time(_ duration: Duration) -> SafeText {
        localized("after \(Age.length(duration))").safe
    }
}

extension UpdateStatus.State {
    fileprivate var shortWord: LocalizedText {
        switch self {
        case .updating: "is in progress"
        case .completed: "completes"
        case .paused: "pauses on a failure"
        case .rollbackStarted: "starts a rollback"
        case .rollbackPaused: "rolls back and pauses"
        case .rollbackCompleted: "is rolled back"
        }
    }
}

extension Forecast {
    /// Whether the cluster rejects the change and no task or node is affected.
    var isRejected: Bool {
        !rejections.isEmpty && replicas.isEmpty && nodes.isEmpty
            && services.allSatisfy { $0.update == nil }
    }
}
