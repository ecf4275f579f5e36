import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The short form of a forecast in a dialog: one verdict, the risks and a table of the impact.
struct DialogSummary {
    private let text: ForecastText
    /// The dialog's own contents, or `nil` if the change is rejected.
    private let contents: DialogContent?
    /// What the findings reveal about the services that are already failing.
    private let causes: [ServiceID: LocalizedText]

    init(_ text: ForecastText, contents: DialogContent?, causes: [ServiceID: LocalizedText]) {
        self.causes = causes
        self.text = text
        self.contents = contents
    }

    /// The warnings that the dialog's own text does not already explain.
    private var warnings: [Risk] {
        text.entry.warnings.filter {
            if $0.cause == .update, let name = $0.service, name == contents?.refusedRelease {
                return false
            }
            let refused = contents?.refusal?.risk
            // The refusal is that service's line, and the table has its tasks.
            if refused?.cause == .secondWriter, refused?.service == $0.service,
                [.secondWriter, .pending, .update].contains($0.cause)
            {
                return false
            }
            return ![.downtime, .outage, .pending].contains($0.cause)
                || contents?.awaitedNodes[$0.service ?? ""] == nil
        }
    }

    /// Whether the first risk is the outcome, so that no verdict has to precede it.
    var statesOutcome: Bool {
        warnings.contains { $0.worstCase != .other }
            || contents?.awaitedNodes.isEmpty == false
    }

    /// The worst outcome in one line, or `nil` if the first risk already states it.
    var verdict: Line? {
        guard let forecast = text.entry.forecast, let contents else { return nil }
        let (message, role): (LocalizedText, StyleRole)
        let risks = warnings.count + contents.dangers.count
        if warnings.contains(where: \.stopsChange) {
            (message, role) = ("✗ This change does not complete.", .bad)
        } else if forecast.managersBefore.hasQuorum, !forecast.managersAfter.hasQuorum {
            (message, role) = ("▲ This change breaks the quorum.", .bad)
        } else if statesOutcome {
            return nil
        } else if contents.isDestructive {
            (message, role) = ("▲ This change cannot be undone.", .warn)
        } else if forecast.isCut {
            return nil
        } else if let stop = text.entry.risks.first(where: { !$0.needsWarning }) {
            (message, role) = ("\(stop.text).", .text)
        } else if forecast.services.contains(where: { $0.before > 0 && $0.lowest == 0 }) {
            // A removed service and a stopped job get no warning.
            (message, role) = ("▲ This change stops all replicas of a service.", .bad)
        } else if let down = ForecastResponse.aboutDownServices(forecast) {
            message = "\(down.role == .ok ? "✓" : "▲") \(down.text)."
            role = down.role
        } else if risks > 0 {
            // Good news must not come before a warning.
            return nil
        } else if text.ending(forecast).spans.first?.role != .ok {
            return unindented(text.ending(forecast))
        } else if forecast.replicas.isEmpty {
            (message, role) = ("✓ No tasks are affected.", .ok)
        } else {
            let condition = ForecastResponse.condition(of: forecast, before: text.cluster.store)
            (message, role) = (condition.map { "✓ No downtime, \($0)." } ?? "✓ No downtime.", .ok)
        }
        var line = Line(message, role, .bold)
        if role == .ok, !forecast.replicas.isEmpty || forecast.endsPaused {
            line = line + Line(" ".safe) + unindented(text.ending(forecast))
        }
        if forecast.basis == .estimate { line += Span(" (estimate)", .dim) }
        return line
    }

    private func unindented(_ line: Line) -> Line {
        Line(line.spans.map { Span($0.text.string.drop { $0 == " " }, $0.role, $0.attributes) })
    }

    /// Beyond this number, the warnings of one kind share a line.
    private static let mostAlike = 2

    /// The warnings, starting with the outcome, each with the error of the affected tasks.
    var risks: [Line] {
        guard text.entry.forecast != nil else { return text.warningLines + text.problem }
        var warnings = warnings
        let outcome = verdict == nil ? warnings.map(\.worstCase).filter { $0 != .other }.min() : nil
        warnings = warnings.movingToEnd { $0.worstCase != outcome }
        // The tasks that do not run are the reason for an incomplete update, and the table counts them.
        let updates = warnings.filter { $0.cause == .update }.map(\.service)
        let reasons = warnings.filter { $0.error != nil && updates.contains($0.service) }
        warnings.removeAll(where: reasons.contains)
        let byCause = Dictionary(grouping: warnings, by: \.cause)
        return warnings.compactMap { warning -> Line? in
            // The refusal of a release is the verdict, and the table counts the tasks that fail.
            if warning.cause == .failing, let name = warning.service,
                name == contents?.refusedRelease
            {
                return error(of: warning).map { Line("  \(name): \($0)".safe, .text) }
            }
            let alike = byCause[warning.cause] ?? []
            let reason = reasons.first { warning.cause == .update && $0.service == warning.service }
            var line =
                ForecastText.line(of: warning)
                + Line(error(of: reason ?? warning).map { ": " + $0 } ?? "", .warn)
            guard warning.service != nil, alike.count > Self.mostAlike else { return line }
            guard warning == alike.first else { return nil }
            let others = alike.dropFirst().compactMap(\.service).uniqued()
            let limit = warning.kind == .downtime ? others.count : 4
            line += Span(". Also affected: \(Amount.list(others, limit: limit))", .warn)
            return line
        }
    }

    /// Words an error that the service already has as the other screens do.
    private func error(of warning: Risk) -> String? {
        let store = text.cluster.store
        guard let error = warning.error,
            let service = warning.service.flatMap({ store.service(named: $0) })
        else { return warning.error }
        let diagnosis = text.cluster.diagnosis(of: service)
        guard diagnosis.isSmallEnoughToExplain,
            let task = store.tasks(of: service.id).last(where: { $0.shownError == error })
        else { return error }
        let cause =
            warning.cause == .pending ? text.cluster.briefError(of: task) : causes[service.id]
        return cause?.localized ?? error
    }

    /// A table of the affected services, followed by any change to the quorum.
    var impact: [Line] {
        guard let forecast = text.entry.forecast, !forecast.isRejected else { return [] }
        let replicas = Dictionary(grouping: forecast.replicas, by: \.service)
        let affected = forecast.services.filter {
            replicas[$0.service] != nil || $0.before != $0.after
        }
        .sorted { (Self.severity($1), $0.name) < (Self.severity($0), $1.name) }
        let rows = affected.map { cells(of: $0, replicas[$0.service] ?? []) }
        let titles: [SafeText] = ["SERVICE", "NOW", "LOWEST", "AFTER", "TASKS"]
        let table = rows.isEmpty ? [] : [titles.map { Span($0.localized, .heading) }] + rows
        let widths = titles.indices.map { column in
            min(text.width / 3, table.map { $0[column].text.width }.max() ?? 0)
        }
        let lines = table.map { row in
            let padded = zip(row.dropLast(), widths).enumerated().map { column, cell in
                Span(
                    cell.0.text.padded(
                        toWidth: cell.1,
                        alignment: column == 0 ? .leading : .trailing
                    ) + "  ",
                    cell.0.role
                )
            }
            return Line(padded + row.suffix(1)).truncated(toWidth: text.width)
        }
        let (before, after) = (forecast.managersBefore, forecast.managersAfter)
        let isSame =
            (before.total, before.reachable, before.leader) == (
                after.total, after.reachable, after.leader
            )
        guard !isSame else { return lines }
        return text.managerLines(forecast).flatMap { $0.wrapped(toWidth: text.width) } + lines
    }

    private static func severity(_ outlook: Forecast.ServiceOutcome) -> Int {
        if outlook.before > 0, outlook.lowest == 0 { return 2 }
        return outlook.isShort ? 1 : 0
    }

    private func cells(of outlook: Forecast.ServiceOutcome, _ replicas: [Forecast.Replica])
        -> [Span]
    {
        [
            Span(outlook.name, .accent), Span(SafeText(outlook.before)),
            Span(SafeText(outlook.lowest), [.text, .warn, .bad][Self.severity(outlook)]),
            Span(SafeText(outlook.after), outlook.after < outlook.before ? .warn : .text),
            Span(
                contents?.awaitedNodes[outlook.name].map { localized("waits for \($0)") }
                    ?? changes(to: replicas),
                replicas.contains(where: \.outcome.isProblem) ? .warn : .text
            ),
        ]
    }

    /// Counts what happens to a service's tasks, such as `2 moved to node1, node3`.
    private func changes(to replicas: [Forecast.Replica]) -> String {
        let running = replicas.filter { $0.outcome == .running }
        let moved = running.filter { $0.from != nil && $0.from != $0.to }
        let nodes = moved.compactMap(\.to).uniqued().map { text.cluster.nodeName($0).string }
        let counts: [(Int, (Int) -> LocalizedText)] = [
            (replicas.count(where: \.outcome.isProblem), { "\($0) not running" }),
            (running.count { $0.from == nil }, { "\($0) added" }),
            (running.count { $0.from != nil && $0.from == $0.to }, { "\($0) replaced in place" }),
            (replicas.count { $0.outcome == .stopped }, { "\($0) stopped" }),
            (replicas.count { $0.outcome == .complete }, { "\($0) completed" }),
            (moved.count, { "\($0) moved to \(Amount.list(nodes, limit: 3))" }),
        ]
        return counts.filter { $0.0 > 0 }.map { $0.1($0.0).localized }.joined(separator: ", ")
    }
}

extension Risk {
    /// The harm by which a dialog orders its warnings, including one that no forecast can show.
    var worstCase: Harm { cause == .secondWriter ? .dataLoss : harm }
}
