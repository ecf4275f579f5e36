package import Basics
package import Cells
import Localization

/// Identifies a tab for the lifetime of the console.
package struct TabID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}

/// A request from a tab key or command.
package enum TabRequest: Hashable, Sendable {
    /// Shows the tab with the given zero-based index.
    case show(Int)
    /// Shows the tab with the given cluster name or displayed number.
    case named(String)
    /// Moves the given number of tabs to the right, wrapping around.
    case step(Int)
    case close
    /// Toggles the split view of the current and the previous tab.
    case split
    /// Opens a tab for an engine address, a Docker context or one of skep's built-in clusters.
    case attach(String)
    /// Opens a tab with a simulated copy of this tab's cluster.
    case copy
    /// Opens another cluster, which replaces this tab once it is open.
    case exchange(String)
    /// Shows the tab with the given name or number, and plans a stack on its cluster.
    case plan(StackCall, in: String, line: SafeText)
}

/// A side effect that the tabs request.
package enum TabEffect: Hashable, Sendable {
    /// An effect from one tab's console.
    case console(ConsoleEffect, TabID)
    /// Connects to a cluster and opens a tab for it.
    case open(String)
    /// Copies a tab's cluster and opens a tab for the copy.
    case copy(TabID)
    /// Closes a tab's session.
    case end(TabID)
    /// Applies the theme of the focused tab.
    case wear(theme: String)
    case quit
}

/// A tab, which shows one cluster.
package struct ConsoleTab: Sendable {
    package let id: TabID
    package internal(set) var model: ConsoleModel
}

/// Several consoles in one terminal, each with its own cluster, screens and theme.
///
/// Like ``ConsoleModel``, this is a value that receives messages and returns effects. Every tab
/// receives its cluster's updates, and the focused tab receives the keys.
package struct ConsoleTabs: Sendable {
    package internal(set) var tabs: [ConsoleTab] = []
    var shown = 0
    /// The previously shown tab, which is the other half of a split.
    var before: TabID?
    var wantsSplit = false
    /// The tab that the user has tried to close once while operations are in progress.
    var asksToClose: TabID?
    var asksToQuit = false
    var opening: TabOpening?
    var requestCount = 0
    var size: Size
    private var activeTheme: String
    private var nextNumber = 1

    package init(size: Size, theme: String) {
        self.size = size
        activeTheme = theme
    }

    /// Opens and shows a tab.
    ///
    /// The tab is appended, unless it replaces the requesting tab.
    ///
    /// - Parameter settings: The initial settings.
    /// - Returns: The ID of the new tab and the effects to perform.
    package mutating func open(
        _ settings: ConsoleSettings
    ) -> (id: TabID, effects: [TabEffect]) {
        let id = TabID(number: nextNumber)
        nextNumber += 1
        let tab = ConsoleTab(id: id, model: ConsoleModel(settings: settings))
        if let client = exchange(&opening, with: nil)?.replaced,
            let index = tabs.firstIndex(where: { $0.id == client })
        {
            tabs[index] = tab
            shown = index
            if before == client { before = nil }
            return (id, [.end(client)] + fit() + dress())
        }
        if let focusedID { before = focusedID }
        tabs.append(tab)
        shown = tabs.count - 1
        return (id, fit() + dress())
    }

    /// Shows the first tab, after several tabs were opened at startup.
    package mutating func showFirst() -> [TabEffect] { show(0) + dress() }

    /// Reads a value from the focused tab, which is too large to copy on every key press.
    private func ofFocused<Value>(_ read: (ConsoleTab) -> Value) -> Value? {
        tabs.indices.contains(shown) ? read(tabs[shown]) : nil
    }

    package var focusedID: TabID? { ofFocused { $0.id } }
    package var focusedTheme: String? { ofFocused { $0.model.settings.themeName } }
    package var windowTitle: SafeText { ofFocused { $0.model.windowTitle } ?? "skep" }

    /// The earliest time at which any tab needs to be redrawn without input.
    package var nextWake: WallTime? { tabs.indices.compactMap { tabs[$0].model.nextWake }.min() }

    /// Whether the given tab is visible.
    ///
    /// Returns `true` for `nil`, which stands for the terminal itself.
    package func isSeen(_ id: TabID?) -> Bool {
        guard let id else { return true }
        return areas.contains { tabs[$0.index].id == id }
    }

    /// A hash of the tab bar's content, for detecting changes.
    package var barStamp: Int { hasBar ? summaries.hashValue : 0 }

    /// Processes a message for a tab or for the terminal.
    ///
    /// - Parameters:
    ///   - message: The message. Time updates go to all tabs.
    ///   - id: The target tab. Messages for closed tabs are ignored.
    /// - Returns: The effects to perform.
    package mutating func update(_ message: ConsoleMessage, of id: TabID? = nil) -> [TabEffect] {
        Wording.$language.withValue(language) { handle(message, of: id) }
    }

    /// The language of the focused tab, which is also used for text outside the tabs.
    var language: Language { ofFocused { $0.model.settings.language } ?? .english }

    private mutating func handle(_ message: ConsoleMessage, of id: TabID?) -> [TabEffect] {
        switch message {
        case .time: return tabs.indices.map { tabs[$0].id }.flatMap { send($0, message) }
        case .input(let event): return handle(event) + dress()
        default:
            guard let id else { return [] }
            if case .themeRequested(let name) = message, id != focusedID {
                // The theme is applied when the tab is shown.
                if let index = tabs.firstIndex(where: { $0.id == id }) {
                    tabs[index].model.settings.themeName = name
                }
                return []
            }
            if case .themeChanged(let name, nil) = message, id == focusedID { activeTheme = name }
            return send(id, message) + dress()
        }
    }

    /// Sends a message to one tab and forwards its effects.
    mutating func send(_ id: TabID, _ message: ConsoleMessage) -> [TabEffect] {
        guard let index = tabs.indices.first(where: { tabs[$0].id == id }) else { return [] }
        let toasts = tabs[index].model.toasts.toasts
        let effects = tabs[index].model.update(message)
        let isCopy = tabs[index].model.isCopy
        if !isSeen(id) { passOn(from: index, since: toasts) }
        return effects.flatMap { effect -> [TabEffect] in
            switch effect {
            case .tab(let request): execute(request, client: id)
            case .quit: quit(after: message, client: id)
            // Outside the console, nothing would show that the event is only rehearsed.
            case .notify where isCopy: []
            default: [.console(effect, id)]
            }
        }
    }

    /// Shows the errors of a hidden tab in the visible tab.
    private mutating func passOn(from index: Int, since toasts: [Toast]) {
        let name = tabs[index].name
        for toast in tabs[index].model.toasts.toasts where toast.severity == .failure {
            guard !toasts.contains(toast) else { continue }
            tabs[shown].model.toast(name + ": " + toast.message, .failure)
        }
    }

    /// Quits all tabs.
    ///
    /// Ctrl-C asks for confirmation if other tabs have operations in progress.
    private mutating func quit(after message: ConsoleMessage, client: TabID) -> [TabEffect] {
        let others = tabs.filter { $0.id != client }.map(\.model.operations.inFlight).reduce(0, +)
        guard case .input(.key(.control("c"))) = message, others > 0, !asksToQuit,
            tabs[shown].model.workInOtherTabs.isEmpty
        else {
            return [.quit]
        }
        asksToQuit = true
        let text = LocalizedText(counting: others, "operation", "operations")
        toast("\(text) in progress in other tabs; press ^c again to quit anyway")
        return []
    }

    package mutating func announceExit() {
        Wording.$language.withValue(language) { toast("Stopping operations before skep exits") }
    }

    mutating func toast(_ message: LocalizedText) {
        guard tabs.indices.contains(shown) else { return }
        tabs[shown].model.toast(message, .warning)
    }

    /// Applies the focused tab's theme if a different theme is active.
    mutating func dress() -> [TabEffect] {
        guard let theme = focusedTheme, theme != activeTheme else { return [] }
        activeTheme = theme
        return [.wear(theme: theme)]
    }
}
