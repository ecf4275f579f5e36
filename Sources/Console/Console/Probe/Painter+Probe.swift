import Basics
import Cells
import Localization
import Operations
import Reports

extension ProbeFeature.Run {
    /// The rows on the rollout screen: two plots, and the latest failure with its fix.
    var rows: Int { log.bursts.isEmpty ? 2 : 4 }

    var status: Span {
        Span(
            log.summary,
            log.failed > 0 || log.succeeded == 0 ? .bad : .ok
        )
    }
}

extension Painter {
    /// Plots the probe's successes, failures and latency on the time axis of the slots.
    mutating func drawProbe(of view: RolloutView, _ columns: RolloutColumns) {
        guard let run = model.probe.run, !view.layout.probe.isEmpty else { return }
        let (requests, rest) = view.layout.probe.splitTop(1)
        var (latency, notes) = rest.splitTop(1)
        let width = columns.timeline.count
        // After the update has ended, the plot keeps showing its period.
        let period = view.period ?? model.clusterNow - .seconds(60)...model.clusterNow
        var cells = Array(
            repeating: (succeeded: 0, failed: 0, slowest: Duration.zero),
            count: width
        )
        let length = (period.upperBound - period.lowerBound) / max(1, width)
        for bucket in run.log.buckets.reversed().prefix(while: { $0.start >= period.lowerBound }) {
            // A bucket and the pause before the next request can be wider than a column.
            let first = Int((bucket.start - period.lowerBound) / length)
            for index in first..<first + max(1, Int((.milliseconds(400) / length).rounded(.up)))
            where index < width {
                cells[index] = (
                    cells[index].succeeded + bucket.succeeded, cells[index].failed + bucket.failed,
                    max(cells[index].slowest, bucket.slowest)
                )
            }
        }
        let marks = cells.map {
            $0.failed > 0
                ? Span("✗".safe, .bad, .bold)
                : $0.succeeded > 0 ? Span("━".safe, .ok) : Span("·".safe, .border)
        }
        let bars = zip(cells, UsageText.line(cells.map { $0.slowest / .seconds(1) })).map {
            $0.succeeded > 0 ? $1 : " "
        }
        let slowest = cells.map(\.slowest).max() ?? .zero
        let rows: [(Rect, LocalizedText, Line, Span)] = [
            (requests, "probe", Line(marks), run.status),
            (
                latency, "latency", Line(String(bars).safe, .accent),
                Span(
                    run.isSimulated ? "simulated" : "up to \(Int(slowest / .milliseconds(1))) ms",
                    .dim
                )
            ),
        ]
        for (rect, title, plot, status) in rows where !rect.isEmpty {
            for (line, range) in [
                (Line(title, .heading), 0..<columns.timeline.lowerBound), (plot, columns.timeline),
                (Line([status]), columns.state),
            ] {
                let area = rect.columns(range)
                grid.write(line, row: area.row, column: area.column, in: area)
            }
        }
        guard let burst = run.log.bursts.last else { return }
        let fix = burst.causes.first.map { Line("  fix: \($0.kind.fix)", .accent) }
        draw([Line("✗ \(burst.text)", .bad), fix ?? Line()], in: &notes)
    }
}
