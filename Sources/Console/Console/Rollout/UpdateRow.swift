import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// A service's latest update on one line, for lists of updates.
struct UpdateRow {
    private static let barWidth = 10
    /// The versions give way to this much of a cause.
    private static let leastDetail = 16

    /// The service, unless a deployment has yet to create it.
    let service: ServiceID?
    let status: RolloutStatus
    private let name: SafeText
    private let images: (old: String, new: String)
    private var bar = RolloutSummary.bar(up: 0, of: 1, width: barWidth)
    /// The number that the bar shows, which during an update is that of the new tasks.
    private var count = SafeText()
    private var serving = SafeText()
    private var detail = Line()

    init(of service: Service, in cluster: ClusterState, _ model: ConsoleModel) {
        let now = model.clusterNow
        let diagnosis = model.diagnosis(of: service, in: cluster)
        let update = model.updates[service.id]
        let image = service.spec.task.container.image
        self.service = service.id
        name = service.name.safe
        status = model.rolloutStatus(diagnosis)
        images = (update?.oldImage ?? image, image)

        let tracker =
            diagnosis.hasUnfinishedUpdate ? model.shownRollouts.tracker(of: service.id) : nil
        let progress = tracker.map { RolloutProgress(tracker: $0, now: now, in: cluster) }
        let counts = diagnosis.counts
        if !diagnosis.workload.exits { serving = "\(counts.serving)/\(counts.desired)".safe }
        if diagnosis.workload.exits {
            bar = RolloutSummary.bar(up: status.isFinished ? 1 : 0, of: 1, width: Self.barWidth)
        } else if let progress {
            bar = RolloutSummary(progress).bar(width: Self.barWidth)
            count = "\(progress.up)/\(progress.total)".safe
        } else {
            bar = RolloutSummary.bar(up: counts.serving, of: counts.desired, width: Self.barWidth)
            count = serving
        }

        if let cause = diagnosis.briefCause(among: model.findings.causes) {
            detail = Line(cause, status.role)
        } else if let errors = model.errorSample.errors[service.id], errors.isWarning {
            detail = Line(errors.rates ?? "", .warn)
        } else if let left = progress.flatMap({ RolloutSummary($0).timeLeft }) {
            detail = Line(left)
        } else if let update {
            let snapshot = cluster.snapshot
            let time = Age.time(
                snapshot.wallTime(of: update.end),
                seenAt: snapshot.wallTime(of: now)
            )
            detail = Line("\(time) UTC".safe, .dim)
        }
    }

    /// Creates the row of a service in a later wave.
    init(waiting spec: ServiceSpec, in store: Store) {
        let live = store.service(named: spec.name)
        service = live?.id
        name = spec.name.safe
        status = .waiting
        images = ((live?.spec ?? spec).task.container.image, spec.task.container.image)
    }

    private func versions(width: Int) -> SafeText {
        let text = ImageMessages.change(from: images.old, to: images.new)
        if text.safe.width <= width { return text.safe }
        let parts = text.split(separator: " → ").map { String($0).safe }
        let room = parts.count == 1 ? width : max(1, (width - 3) / 2)
        return parts.map { $0.shortenedImage(toWidth: room).string }.joined(separator: " → ").safe
    }

    /// Aligns the rows in columns.
    static func lines(of rows: [UpdateRow], width: Int) -> [Line] {
        let nameWidth = min(width / 3, rows.map(\.name.width).max() ?? 0)
        let countWidth = rows.map { max($0.count.width, $0.serving.width) }.max() ?? 0
        let gaps = 9
        /// The width that is left for the versions and the bar next to this much of each cause.
        func room(besideCause limit: Int) -> Int {
            let verdicts = rows.map { row in
                row.status.span.text.width
                    + (row.status.hasProblem ? min(limit, row.detail.width) : 0)
            }
            return width - nameWidth - countWidth - (verdicts.max() ?? 0) - gaps
        }
        let versionRoom = max(width / 4, room(besideCause: leastDetail))
        let versions = rows.map { $0.versions(width: versionRoom) }
        let versionWidth = versions.map(\.width).max() ?? 0
        let showsBar = versionWidth + barWidth <= room(besideCause: .max)
        return zip(rows, versions).map { row, versions in
            var line = Line(
                row.name.shortenedName(toWidth: nameWidth).padded(toWidth: nameWidth + 2)
            )
            line += Span(versions.padded(toWidth: versionWidth + 2), .accent)
            if showsBar { line = line + row.bar + Line(" ".safe) }
            let count = showsBar ? row.count : row.serving
            line += Span(count.padded(toWidth: countWidth, alignment: .trailing) + "  ")
            line += row.status.span
            let whole = line + Line("  ".safe) + row.detail
            // A part of a time would only be noise.
            return (whole.width <= width || row.status.hasProblem ? whole : line).truncated(
                toWidth: width
            )
        }
    }
}

extension [UpdateRow] {
    /// How many of the updates have finished, and how many need attention.
    var progress: Line {
        let problems = count { $0.status.hasProblem }
        let finished = Line("\(count { $0.status.isFinished }) of \(count) finished", .dim)
        guard problems > 0 else { return finished }
        let role: StyleRole = contains { $0.status.role == .bad } ? .bad : .warn
        return finished + Line(", ".safe, .dim) + Line("\(problems) with a problem", role)
    }
}
