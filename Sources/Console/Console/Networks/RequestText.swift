import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Renders the routes of a batch of requests, by task and by hop.
struct RequestText {
    let cluster: ClusterState
    let run: RequestRun
    let width: Int

    func lines() -> [Line] {
        var text = Description()
        if let report = run.report { announce(report, into: &text) }
        text.section("Requests")
        text.field("To", cluster.text(of: run.target).string)
        if let report = run.report {
            describe(report, into: &text)
        } else if let error = run.error {
            text.field("Rejected", error.message, .bad)
        } else {
            text.line(Line("  sending …", .dim))
        }
        return Description.fitting(text.lines, width: width)
    }

    /// Writes the overall result.
    private func announce(_ report: RequestReport, into text: inout Description) {
        if let failure = report.failure {
            let reason = LocalizedText(named: failure.reason)
            return text.respond("No response: \(failure.message)", .bad, help: reason)
        }
        let failed = report.shares.filter { $0.failed > 0 }
        guard failed.isEmpty else {
            let count = failed.reduce(0) { $0 + $1.failed }
            let names = Amount.list(failed.map { cluster.name(of: .task($0.task)).string })
            return text.respond(
                "\(count) of \(report.count) requests returned an error from \(names)",
                .warn
            )
        }
        let tasks = Amount.count(report.shares.count, "task")
        text.respond("\(Amount.count(report.count, "request")) served by \(tasks)", .ok)
    }

    private func describe(_ report: RequestReport, into text: inout Description) {
        if let service = report.service {
            text.field("Service", cluster.name(of: .service(service)).string)
        }
        text.field("Route", route(report))
        guard report.failure == nil else { return }
        text.field("Request", "GET \(report.path) on port \(report.port) of the container")
        text.section("Distribution")
        for share in report.shares { text.line(line(share, of: report.count)) }
        text.section("Hops")
        let isWide = report.traces.allSatisfy { line($0, number: 1, report).width + 3 <= width }
        for (index, trace) in report.traces.enumerated() {
            text.line(line(trace, number: index + 1, report, isWhole: isWide))
        }
        if report.count > report.traces.count {
            text.line(Line("  … and \(report.count - report.traces.count) more", .dim))
        }
    }

    private func route(_ report: RequestReport) -> LocalizedText {
        let network = report.network.map { cluster.name(of: .network($0)).string } ?? ""
        switch report.way {
        case .ingress:
            return "routing mesh: a port on any node, then round-robin to tasks"
        case .hostPort: return "host mode: a node's port, directly to its local task"
        case .virtualIP: return "virtual IP on \(network), then round-robin to tasks"
        case .direct: return "directly to a task's address on \(network)"
        case nil: return ""
        }
    }

    private func line(_ share: RequestReport.Share, of total: Int) -> Line {
        let width = 20
        let filled = max(1, share.count * width / max(1, total))
        let bar = SafeText("█").repeated(filled) + SafeText.space.repeated(width - filled)
        var line: Line = [
            Span("  " + cluster.name(of: .task(share.task)).spaced(toWidth: 26), .text),
            Span(bar, share.failed > 0 ? .warn : .ok),
            Span(" \(share.count)", .text),
        ]
        if share.failed > 0 { line += Span(" · \(share.failed) failed", .bad) }
        return line
    }

    /// Formats a route, such as `node2:8010 → ingress 10.0.0.3 → node4 10.0.0.7:80 web.3  200`.
    ///
    /// Narrow screens omit the entry node, which is the same for all requests.
    private func line(
        _ trace: RequestReport.Trace,
        number: Int,
        _ report: RequestReport,
        isWhole: Bool = true
    ) -> Line {
        let arrow = Span(" → ", .dim)
        var line: Line = [Span("  \(number)".safe.padded(toWidth: 6), .dim)]
        if isWhole {
            line += Span(start(report), .text)
            line += arrow
        }
        switch report.way {
        case .ingress, .virtualIP:
            let network = report.network.map { cluster.name(of: .network($0)).string } ?? ""
            line += Span(
                isWhole ? "\(network) \(report.entryAddress)" : report.entryAddress,
                .accent
            )
            line += arrow
        case .hostPort, .direct, nil: break
        }
        let isHere = trace.node == report.entry
        line += Span(cluster.nodeName(trace.node), isHere ? .text : .manager)
        if !trace.address.isEmpty { line += Span(" \(trace.address):\(report.port)", .accent) }
        line += Span(" ", .text)
        line += Span(cluster.name(of: .task(trace.task)), .text)
        line += Span("  \(trace.status)", trace.status >= 500 ? .bad : .ok)
        if trace.roundTrip > .zero { line += Span(" " + Age.milliseconds(trace.roundTrip), .dim) }
        return line
    }

    private func start(_ report: RequestReport) -> SafeText {
        switch report.target {
        case .published: cluster.text(of: report.target)
        case .name(_, _, let task):
            cluster.nodeName(report.entry) + " " + cluster.name(of: .task(task))
        }
    }
}
