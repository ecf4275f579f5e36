/// One open screen.
struct Page: Sendable {
    let number: Int
    var body: PageBody
}

/// A screen's content and the user's position in it.
///
/// The enum is indirect because each key press reads it many times, and each read would copy it.
indirect enum PageBody: Sendable {
    case dashboard(DashboardPage)
    case table(TablePage)
    case rollout(RolloutPage)
    case logs(LogsPage)
    case text(TextPage)
}

/// The stack of open screens, and the navigation history.
struct PageStack: Sendable {
    var path: [Page]
    private(set) var history: [[Page]]
    /// The index in `history` of the stack of screens that is currently open.
    private(set) var position = 0
    private var nextNumber = 1

    private static let historyLimit = 50

    init(root: PageBody) {
        path = [Page(number: 0, body: root)]
        history = [path]
    }

    var top: Page {
        get { path[path.count - 1] }
        set { path[path.count - 1] = newValue }
    }

    var isAtRoot: Bool { path.count == 1 }
    var hasOlder: Bool { position > 0 }

    /// Opens a screen on top.
    mutating func push(_ body: PageBody) {
        remember()
        path.append(Page(number: takeNumber(), body: body))
        advanceHistory()
    }

    /// Pushes a text page, removing any page of the same kind from the text pages on top.
    ///
    /// Otherwise consecutive text pages would pile up, and Esc would step through all of them. A
    /// page that is already open keeps its state.
    mutating func pushText(_ page: TextPage) {
        remember()
        var body = PageBody.text(page)
        if let index = textIndex(of: page.content.surface) {
            let old = path.remove(at: index).body
            if case .text(let open) = old, open.content == page.content { body = old }
        }
        path.append(Page(number: takeNumber(), body: body))
        advanceHistory()
    }

    mutating func replaceText(with page: TextPage) {
        path.removeLast()
        if let index = textIndex(of: page.content.surface) { path.remove(at: index) }
        path.append(Page(number: takeNumber(), body: .text(page)))
    }

    /// Finds a page of the given kind among the text pages on top of the stack.
    private func textIndex(of surface: ScreenKind) -> Int? {
        for index in path.indices.dropFirst().reversed() {
            guard case .text(let page) = path[index].body else { return nil }
            if page.content.surface == surface { return index }
        }
        return nil
    }

    /// Opens a screen directly above the root, as commands do.
    ///
    /// The dashboard is the root itself.
    mutating func open(_ body: PageBody) {
        remember()
        if case .dashboard = body {
            path = [path[0]]
        } else {
            path = [path[0], Page(number: takeNumber(), body: body)]
        }
        advanceHistory()
    }

    /// Closes the top screen.
    ///
    /// Returns false at the root.
    mutating func pop() -> Bool {
        guard !isAtRoot else { return false }
        remember()
        path.removeLast()
        advanceHistory()
        return true
    }

    /// Moves back (-1) or forward (+1) in the history.
    ///
    /// Returns false at either end.
    mutating func travel(_ step: Int) -> Bool {
        let target = position + step
        guard history.indices.contains(target) else { return false }
        remember()
        position = target
        path = history[target]
        return true
    }

    /// Switches between the current and the previous view.
    mutating func toggle() -> Bool { hasOlder ? travel(-1) : travel(1) }

    private mutating func takeNumber() -> Int {
        defer { nextNumber += 1 }
        return nextNumber
    }

    private mutating func remember() { history[position] = path }

    private mutating func advanceHistory() {
        history.removeSubrange((position + 1)...)
        history.append(path)
        if history.count > Self.historyLimit { history.removeFirst() }
        position = history.count - 1
    }
}
