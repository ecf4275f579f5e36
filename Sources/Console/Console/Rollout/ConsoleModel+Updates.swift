import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The command and the keys of the Updates view.
enum UpdatesCommands {
    static let command = Command(
        "updates",
        "show the running and recent updates of all services",
        yieldsPrefixes: true
    ) {
        model,
        _ throws(PromptError) in model.open(.updates)
    }

    static let action = Action(
        "update.open",
        "Show the rollout by slot",
        hint: "rollout",
        keys: [.enter],
        in: [.updates],
        rejection: { $0.selection == nil ? "nothing is selected" : nil },
        perform: { model in model.selection.map { model.openRollout(of: $0) } ?? [] }
    )
}

extension ConsoleModel {
    private static let recentUpdates = Duration.seconds(86_400)

    /// Lists the updates by stack, starting with the stacks that have an unfinished one.
    func showUpdates(on page: inout TextPage) {
        guard let cluster = shownCluster else { return }
        let now = clusterNow
        let services = cluster.serviceOrder.compactMap { cluster.store.service($0) }.filter {
            service in
            service.hasUnfinishedUpdate
                || service.latestUpdateTime.map { now - $0 < Self.recentUpdates } == true
        }
        guard !services.isEmpty else {
            return page.show(
                [Line("No service was updated in the last 24 hours.", .dim)],
                rows: nil
            )
        }
        let sorted =
            services.filter(\.hasUnfinishedUpdate) + services.filter { !$0.hasUnfinishedUpdate }
        let rows = sorted.map { UpdateRow(of: $0, in: cluster, rollouts: shownRollouts, now: now) }
        let groups = Dictionary(
            grouping: zip(sorted, UpdateRow.lines(of: rows, width: layout.logArea.columns - 2)),
            by: \.0.stack
        )
        var lines: [Line] = []
        var keys: [(line: Int, key: String)] = []
        for stack in sorted.map(\.stack).uniqued() {
            let members = groups[stack] ?? []
            let finished = members.count { !$0.0.hasUnfinishedUpdate }
            let title: LocalizedText = stack.map { "Stack \($0)" } ?? "No stack"
            lines.append([
                Span(title, .heading), Span("  \(finished) of \(members.count) finished", .dim),
            ])
            for (service, line) in members {
                keys.append((lines.count, service.id.description))
                lines.append(Line("  ".safe) + line)
            }
        }
        page.show(lines, rows: .init(lines: keys.map(\.line), keys: keys.map(\.key)))
    }
}

extension Service {
    var hasUnfinishedUpdate: Bool {
        updateStatus?.state.isActive == true || updateStatus?.state.isPaused == true
            || spec.canary != nil
    }
}
