import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

/// Keeps the list of the Updates view current, and follows the rollout of its selected row.
struct UpdateListFeature: ConsoleFeature {
    /// What must be rebuilt at once, because the user has changed it.
    private struct Form: Equatable {
        let page: Int
        let width: Int
        let language: Language
    }

    private struct Content: Equatable {
        let revision: UInt64
        let findings: Int
        let urgencies: [ObjectReference: Urgency]
        let errors: [ServiceID: LocalizedText]
    }

    /// A longer list is not rebuilt for every snapshot.
    private static let shortList = 50
    private static let interval = Duration.seconds(1)
    /// The logs of a row are read only after the selection has stayed on it for this long.
    private static let settlingTime = Duration.milliseconds(300)

    private(set) var items: [UpdateList.Item] = []
    /// The number of lines up to the end of the running updates, or `nil` if none is running.
    private(set) var runningLines: Int?
    /// The service that was updating or failing while it was selected.
    private var followed: ObjectReference?
    /// The time at which the selection counts as settled, or `nil` if it does.
    private(set) var settlesAt: WallTime?
    private var form: Form?
    private var content: Content?
    private var builtAt = WallTime(nanoseconds: 0)
    private var due: WallTime?
    private var selection: ObjectReference?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .sync = event else { return [] }
        guard var page = model.updatesPage, let cluster = model.shownCluster else {
            model.updateList = Self()
            return []
        }
        var feature = model.updateList
        feature.refresh(&page, from: cluster, in: model)
        feature.select(feature.item(on: page)?.subject, at: model.now)
        model.pages.top.body = .text(page)
        model.updateList = feature
        if let selection = feature.selection { model.followRollouts(of: selection) }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        [model.updateList.due, model.updateList.settlesAt].compactMap(\.self).min()
    }

    func item(on page: TextPage) -> UpdateList.Item? { items.first { $0.line == page.cursor } }

    private mutating func select(_ subject: ObjectReference?, at now: WallTime) {
        if selection != nil, subject != selection { settlesAt = now + Self.settlingTime }
        if let time = settlesAt, time <= now { settlesAt = nil }
        selection = subject
    }

    private mutating func refresh(
        _ page: inout TextPage,
        from cluster: ClusterState,
        in model: ConsoleModel
    ) {
        let form = Form(
            page: model.pages.top.number,
            width: model.layout.logArea.columns,
            language: model.settings.language
        )
        let content = Content(
            revision: cluster.revision,
            findings: model.findings.readings,
            urgencies: model.urgency.shown,
            errors: model.errorSample.errors.compactMapValues {
                $0.isWarning ? $0.rates ?? "" : nil
            }
        )
        if content != self.content {
            due = items.count <= Self.shortList ? model.now : builtAt + Self.interval
        }
        if form != self.form { due = model.now }
        guard let time = due, time <= model.now else { return }

        let list = UpdateList(of: cluster, in: model, width: form.width)
        let isTimePassing = !cluster.snapshot.clock.isPaused && model.history.frozen == nil
        self.form = form
        self.content = content
        builtAt = model.now
        due = list.isInProgress && isTimePassing ? model.now + Self.interval : nil
        items = list.items
        runningLines = list.runningLines

        let key = page.selectedKey
        page.show(list.lines, rows: .init(lines: items.map(\.line), keys: items.map(\.key)))
        let selected = items.first { $0.key == key }
        let isChosen = page.hasChosenRow || model.layer != nil
        if let row = row(after: selected, isChosen: isChosen) {
            page.moveCursor(
                to: row,
                height: model.layout(for: model.size, runningLines: runningLines).textHeight
            )
        }
        if let item = item(on: page), item.urgency < .normal { followed = item.subject }
    }

    /// Keeps the selected item, unless the user has not chosen it and another one is more urgent.
    ///
    /// Only a failure takes the selection from an update that the user has followed.
    private func row(after selected: UpdateList.Item?, isChosen: Bool) -> Int? {
        guard let first = items.first(where: { $0.subject.service != nil }) else { return nil }
        let isFollowed = selected?.subject == followed && first.urgency >= .updating
        guard let selected, isChosen || isFollowed || selected.urgency <= first.urgency else {
            return first.line
        }
        return selected.line
    }
}

extension ConsoleModel {
    /// The Updates view, if it is on the screen.
    var updatesPage: TextPage? {
        guard case .text(let page) = pages.top.body, page.content == .updates else { return nil }
        return page
    }
}
