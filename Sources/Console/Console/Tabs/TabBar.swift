import Basics
import Cells
package import ClusterSession
import Localization
import Reports

/// The content of one tab's entry in the bar.
struct TabSummary: Hashable, Sendable {
    let name: SafeText
    let badge: Span
    /// The cluster's most serious problem, or `nil` if there is none.
    let alarm: Span?
    let isShown: Bool
}

extension ConsoleTab {
    /// The cluster's short name, or `?` before the first snapshot.
    var name: SafeText { model.cluster?.snapshot.source.shortName.safe ?? "?" }
}

extension ClusterSource {
    /// A short name for narrow spaces.
    ///
    /// A socket path is shortened to its file name.
    package var shortName: String {
        guard !isEmbedded, name.hasPrefix("unix://"), let last = name.split(separator: "/").last
        else { return name }
        return String(last)
    }
}

extension TabSummary {
    init(_ tab: ConsoleTab, isShown: Bool) {
        name = tab.name
        self.isShown = isShown
        let snapshot = tab.model.cluster?.snapshot
        badge =
            snapshot?.replay != nil
            ? Span(" REPLAY ", .bannerProduction)
            : snapshot?.source.isSimulated == false
                ? Span(" LIVE ", .bannerProduction)
                : snapshot?.hasRealReplicas == true
                    ? Span(" LOCAL ", .bannerTraining)
                    : Span(tab.model.isCopy ? " COPY " : " SIM ", .bannerTraining)
        alarm = Self.alarm(of: tab.model)
    }

    /// Returns a short label for the cluster's most serious problem.
    private static func alarm(of model: ConsoleModel) -> Span? {
        if case .lost(let since, _) = model.connection {
            return Span("✗ lost \(Age.text(model.now - since))", .bad)
        }
        // Use the current state, even while the user is viewing the history.
        guard let cluster = model.history.past?.present ?? model.cluster else {
            return Span("no response yet", .dim)
        }
        if cluster.isWithoutSwarm { return nil }
        if !cluster.snapshot.managers.hasQuorum { return Span("✗ NO QUORUM", .bad) }
        if cluster.snapshot.managers.leader == nil { return Span("✗ no leader", .bad) }
        let missing = cluster.nodeOrder.count - cluster.readyNodes
        return missing > 0
            ? Span("▲ \(LocalizedText(counting: missing, "node", "nodes")) not ready", .warn) : nil
    }
}

/// The tab bar, which shows a number, name, badge and alert for each tab.
struct TabBar {
    let line: Line
    private var ends: [Int] = []

    /// Shows as much of each tab as fits.
    ///
    /// Alerts are the last part to be dropped.
    init(tabs: [TabSummary], width: Int) {
        let forms = [
            Form(name: 60, badge: true, alarm: true), Form(name: 24, badge: true, alarm: true),
            Form(name: 16, badge: false, alarm: true), Form(name: 10, badge: false, alarm: false),
            Form(name: 0, badge: false, alarm: false),
        ]
        let drawn = forms.map { form in
            tabs.enumerated().map { Self.entry($1, number: $0 + 1, form) }
        }
        let entries =
            drawn.first { $0.map(\.width).reduce(0, +) <= width } ?? drawn.last ?? []
        var line = Line()
        for entry in entries {
            for span in entry.spans { line += span }
            ends.append(line.width)
        }
        self.line = line
    }

    /// Returns the index of the tab at a screen column.
    func index(at column: Int) -> Int? { ends.firstIndex { column < $0 } }

    private struct Form {
        /// The maximum width of the name.
        let name: Int
        let badge: Bool
        let alarm: Bool
    }

    private static func entry(_ tab: TabSummary, number: Int, _ form: Form) -> Line {
        let look: StyleRole = tab.isShown ? .cursor : .dim
        var line: Line = [Span(" \(number)", look)]
        if form.name > 0 {
            line += Span(" " + tab.name.truncated(toWidth: form.name), look)
        }
        line += Span(" ", look)
        if form.badge { line += tab.badge }
        if let alarm = tab.alarm {
            let symbol = SafeText(sanitizing: String(alarm.text.string.prefix(1)))
            line += Span(" " + (form.alarm ? alarm.text : symbol) + " ", alarm.role)
        }
        line += Span("│", .border)
        return line
    }
}
