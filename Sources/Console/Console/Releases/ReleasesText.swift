import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// Renders the releases of a service or the deployments of a stack, newest first.
struct ReleasesText {
    private struct Row {
        let number: Int
        let time: WallTime?
        let author: String?
        let image: String
        let outcome: Span
        let note: LocalizedText
        /// The difference from what runs now.
        let changes: [Line]
    }

    private let cluster: ClusterState

    private var rows: [Row] = []
    private var remark: LocalizedText?

    init(of subject: ObjectReference, in cluster: ClusterState) {
        self.cluster = cluster
        if case .stack(let name) = subject {
            addDeployments(of: name)
        } else if let service = subject.service.flatMap({ cluster.store.service($0) }) {
            addReleases(of: service)
        } else {
            remark = "the \(word: "service") no longer exists"
        }
        remark = cluster.snapshot.hiddenRecordsWarning ?? remark
    }

    func show(on page: inout TextPage, width: Int) {
        let remarks = remark.map { Line($0, .dim).wrapped(toWidth: width) } ?? []
        guard !rows.isEmpty else { return page.show(remarks, rows: nil) }
        let now = cluster.snapshot.wallTime(of: cluster.snapshot.now)
        // The author and the image share the width that the other columns leave.
        let room = max(16, width - 46)
        let authorWidth = min(room / 2, rows.map { ($0.author ?? "").safe.width }.max() ?? 0)
        let imageWidth = room - max(2, authorWidth)
        var table = TextColumns(["#", "TIME (UTC)", "BY", "IMAGE", "OUTCOME", ""])
        for row in rows {
            let time = row.time.map { String(Age.time($0, seenAt: now).prefix(16)) } ?? "-"
            let image =
                row.image.safe.width > imageWidth
                ? "…" + row.image.suffix(imageWidth - 1) : row.image
            table.add([
                Span(SafeText(row.number)), Span(time.safe),
                Span((row.author ?? "-").safe.truncated(toWidth: room / 2), .dim),
                Span(image.safe, .accent), row.outcome, Span(row.note, .dim),
            ])
        }
        page.show(table.lines, rows: .init(first: 1, keys: rows.map { "\($0.number)" }))
        guard let row = rows.first(where: { "\($0.number)" == page.selectedKey }) else { return }
        let changes = row.changes.isEmpty ? [Line("  This is what runs now.", .dim)] : row.changes
        let details = [Line(), Line("A rollback to #\(row.number) changes", .heading)] + changes
        page.lines +=
            details.flatMap { $0.wrapped(toWidth: width, indent: 4) }
            + (remarks.isEmpty ? [] : [Line()] + remarks)
    }

    private mutating func addReleases(of service: Service) {
        let releases = ServiceReleases(of: service, in: cluster.snapshot)
        let history = releases.history
        let target = history.previousGood?.number
        rows = releases.entries.reversed().map { entry in
            let (release, isCurrent) = (
                entry.release, entry.release.number == history.current.number
            )
            let changes =
                isCurrent
                ? []
                : cluster.differences(from: service.userSpec, to: history.spec(restoring: release))
            return Row(
                number: release.number,
                time: entry.start.map(cluster.snapshot.wallTime),
                author: entry.author,
                image: ImageMessages.short(release.spec.task.container.image),
                outcome: history.releases.span(ofOutcomeOf: release),
                note: Self.note(on: release, isCurrent: isCurrent, target: target),
                changes: changes.map { $0.line() }
            )
        }
        remark = service.stack.map { "To roll back all of stack \($0), press J." }
    }

    private mutating func addDeployments(of stack: String) {
        let (store, now) = (cluster.store, cluster.snapshot.now)
        let records = StackLog(of: stack, in: store, now: now).entries
        let undo = try? StackRollbackRequest(stack).plan(in: cluster.snapshot)
        let target = undo?.deployment
        let services = store.services(of: .stack(stack))
        rows = records.enumerated().reversed().map { index, record in
            let earlier = records[..<index].last?.specs ?? [:]
            let images = record.services.filter {
                earlier[$0.name]?.isSameRelease(as: $0) != true
            }
            .map { ImageMessages.short($0.task.container.image) }.uniqued()
            let message =
                record.message.isEmpty || record.restores != nil
                ? [] : [Line("  " + record.message.safe, .dim)]
            var changes = changes(from: services, to: record)
            if let undo, record.number == target {
                changes = undo.steps.changes.map { Line("  " + $0.line(in: store).safe) }
            }
            return Row(
                number: record.number,
                time: record.moment,
                author: record.author,
                image: (images.first ?? "-") + (images.count > 1 ? " +\(images.count - 1)" : ""),
                outcome: records.span(ofOutcomeOf: record),
                note: Self.note(on: record, isCurrent: index == records.count - 1, target: target),
                changes: changes.isEmpty ? [] : changes + message
            )
        }
        if records.isEmpty {
            remark =
                "Only skep deploy and :deploy record a stack's deployments. To undo the last deployment by another client, press ^l on the stack."
        }
    }

    private func changes(from services: [Service], to record: StackEntry) -> [Line] {
        guard let recorded = record.specs else {
            return [Line("  The specs of this deployment were not stored.", .warn)]
        }
        let running = Set(services.map(\.name))
        let changed = services.flatMap { service -> [Line] in
            guard let spec = recorded[service.name] else {
                return [Line("  \(service.name) is removed", .removed)]
            }
            return cluster.differences(from: service.userSpec, to: spec).filter {
                !$0.field.hasSuffix(StackLabel.image)
            }.map { $0.line(of: service.name) }
        }
        return changed
            + record.services.filter { !running.contains($0.name) }.map {
                Line("  \($0.name) is created", .added)
            }
    }

    private static func note(on entry: some HistoryEntry, isCurrent: Bool, target: Int?)
        -> LocalizedText
    {
        if isCurrent { return "current" }
        if entry.number == target { return "last good" }
        return entry.restores.map { "back to #\($0)" } ?? ""
    }
}

extension Array where Element: HistoryEntry {
    fileprivate func span(ofOutcomeOf entry: Element) -> Span {
        let role: StyleRole =
            switch entry.outcome {
            case .succeeded: isRolledBack(entry) ? .warn : .ok
            case .failed: .bad
            case .incomplete: .warn
            case .inProgress: .progress
            case .unknown: .dim
            }
        return Span(outcomeText(of: entry).safe, role)
    }
}

extension SpecDifference {
    /// The field with its old and new value, after the name of its service if one is given.
    func line(of service: String? = nil) -> Line {
        [
            Span(("  " + (service.map { $0 + " " } ?? "") + field + " ").safe, .dim),
            Span(oldText, .removed),
            Span(" → ", .dim), Span(newText, .added),
        ]
    }
}
