import Basics
import Cells
import Localization

// Routes keyboard and mouse input, and handles tab requests.
extension ConsoleTabs {
    mutating func handle(_ event: InputEvent) -> [TabEffect] {
        switch event {
        case .key(let key) where opening != nil:
            if opening?.isDismissed(by: key) == true { opening = nil }
            return []
        case .mouse where opening != nil, .paste where opening != nil: return []
        case .resize(let size):
            self.size = size
            return fit()
        case .mouse(let event): return handle(event)
        case .key(let key):
            if key != .control("c") { asksToQuit = false }
            return reportFocused(.input(event))
        case .paste, .resumed, .endOfInput: return reportFocused(.input(event))
        }
    }

    private mutating func reportFocused(_ message: ConsoleMessage) -> [TabEffect] {
        guard let id = focusedID else { return [.quit] }
        tabs[shown].model.workInOtherTabs = tabs.indices.filter { $0 != shown }.flatMap { index in
            tabs[index].model.dependentWork.map { "\(tabs[index].name): \($0)" }
        }
        tabs[shown].model.hasUnsavedClusterInOtherTabs = tabs.indices.contains {
            $0 != shown && tabs[$0].model.hasUnsavedCluster
        }
        return send(id, message)
    }

    /// Handles a mouse event.
    ///
    /// A click on the bar switches tabs, and a click in the other half of a split focuses that half
    /// first.
    private mutating func handle(_ event: MouseEvent) -> [TabEffect] {
        if hasBar, event.position.row == 0 {
            guard event.action == .press else { return [] }
            let bar = TabBar(tabs: summaries, width: size.columns)
            return bar.index(at: event.position.column).map { show($0) } ?? []
        }
        // A mouse drag belongs to the half of the split view in which it started, until the button
        // is released.
        let under = areas.first {
            $0.rect.contains(row: event.position.row, column: event.position.column)
        }
        let area =
            event.action == .press || event.action == .wheelUp || event.action == .wheelDown
            ? under : areas.first { $0.index == shown }
        guard let area else { return [] }
        var inside = event
        inside.position.row -= area.rect.row
        inside.position.column -= area.rect.column
        let effects = event.action == .press ? show(area.index) : []
        return effects + send(tabs[area.index].id, .input(.mouse(inside)))
    }

    // MARK: - Requests

    mutating func execute(_ request: TabRequest, client: TabID) -> [TabEffect] {
        switch request {
        case .attach(let target):
            beginOpening("Open \(target)")
            return [.open(target)]
        case .exchange(let target):
            beginOpening("Open \(target)", replacing: client)
            return [.open(target)]
        case .copy:
            beginOpening("Copy the swarm")
            return [.copy(client)]
        case .close: return close(client)
        case .show(let index): return show(index)
        case .named(let name):
            guard let index = index(named: name) else {
                toast("no such tab: \(name) (open tabs: \(tabs.count))")
                return []
            }
            return show(index)
        case .step(let count):
            guard tabs.count > 1 else {
                toast("only one tab is open; open another with :attach HOST or CONTEXT")
                return []
            }
            return show((shown + count % tabs.count + tabs.count) % tabs.count)
        case .split: return toggleSplit()
        case .plan where tabs.contains { $0.id == client && $0.model.isCopy }:
            toast("a copy cannot deploy to another tab; use :deploy in that tab")
            return []
        case .plan(let call, let name, let line):
            guard let index = index(named: name), tabs[index].id != client else {
                toast("no other tab is named \(name); open one with :attach HOST or CONTEXT")
                return []
            }
            let id = tabs[index].id
            let effects = show(index)
            if let reason = tabs[index].model.situation.stallReason {
                tabs[index].model.toast(reason, .warning)
                return effects
            }
            return effects + tabs[index].model.planStack(call, line: line).map { .console($0, id) }
        }
    }

    private func index(named name: String) -> Int? {
        if let number = Int(name) { return tabs.indices.contains(number - 1) ? number - 1 : nil }
        let names = tabs.map { $0.name.string }
        return names.firstIndex(of: name) ?? names.firstIndex { $0.hasPrefix(name) }
            ?? names.firstIndex { $0.contains(name) }
    }

    mutating func show(_ index: Int) -> [TabEffect] {
        guard tabs.indices.contains(index) else {
            toast("no such tab: \(index + 1)")
            return []
        }
        guard index != shown else { return [] }
        before = focusedID
        shown = index
        asksToClose = nil
        return fit()
    }

    private mutating func close(_ id: TabID) -> [TabEffect] {
        guard let index = tabs.firstIndex(where: { $0.id == id }) else { return [] }
        let count = max(
            tabs[index].model.operations.inFlight,
            tabs[index].model.dependentWork.count
        )
        if count > 0, asksToClose != id {
            asksToClose = id
            let message = LocalizedText(counting: count, "operation", "operations")
            toast("\(message) in progress; repeat the command to close the tab anyway")
            return []
        }
        if tabs[index].model.hasUnsavedCluster, asksToClose != id {
            asksToClose = id
            toast(
                "your changes to the demo cluster will be lost; repeat the command to close the tab anyway"
            )
            return []
        }
        guard tabs.count > 1 else { return [.quit] }
        let next = tabs.firstIndex { $0.id == before && $0.id != id }.map { tabs[$0].id }
        tabs.remove(at: index)
        shown = tabs.firstIndex { $0.id == next } ?? min(index, tabs.count - 1)
        before = nil
        return [.end(id)] + fit()
    }

    private mutating func toggleSplit() -> [TabEffect] {
        guard tabs.count > 1 else {
            toast("only one tab is open; open another with :attach HOST or CONTEXT")
            return []
        }
        if !wantsSplit, size.columns < Self.splitWidth {
            toast(
                "split view needs \(Self.splitWidth) columns, but the terminal has \(size.columns)"
            )
            return []
        }
        wantsSplit.toggle()
        return fit()
    }
}
