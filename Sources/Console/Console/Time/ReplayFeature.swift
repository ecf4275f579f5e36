package import Cells
package import ClusterSession
import Localization
import Reports

/// Opens the screens that were open when a recording was made.
struct ReplayFeature: ConsoleFeature {
    fileprivate(set) var follows = true
    /// The address of the recorded screen that was opened last.
    fileprivate var view = ""
    /// The number of the page that shows `view`.
    fileprivate var page: Int?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .handled = event, let replay = model.replay else { return [] }
        let effects = model.show(recorded: replay.presentation, typed: replay.typed)
        if model.replaying.follows, let page = model.replaying.page, page != model.pages.top.number
        {
            model.replaying.follows = false
            model.toast("not following the recorded screens; type :follow to resume", .information)
        }
        return effects + model.open(recorded: replay.view)
    }

    init(follows: Bool) { self.follows = follows }

    static let command = Command(
        "follow",
        "follow the recorded screens in a replay, or stop following them"
    ) {
        model,
        _ throws(PromptError) in
        guard model.replay != nil else {
            throw PromptError("no recording is open; open one with skep replay FILE")
        }
        model.replaying = ReplayFeature(follows: !model.replaying.follows)
        model.toast(
            model.replaying.follows
                ? "following the recorded screens" : "not following the recorded screens",
            .information
        )
        return []
    }
}

extension ConsoleModel {
    fileprivate mutating func open(recorded view: String) -> [ConsoleEffect] {
        guard replaying.follows, layer == nil, view != replaying.view, !view.isEmpty else {
            return []
        }
        replaying.view = view
        defer { replaying.page = pages.top.number }
        let before = pages
        pages.path = [before.path[0]]
        // An address can name an object that only a skipped snapshot had.
        guard let effects = try? open(ViewAddress(view)) else {
            pages = before
            return []
        }
        return effects
    }

    /// Opens a recorded screen in a console that is drawn without a replay session.
    package mutating func follow(recorded view: String) -> [ConsoleEffect] {
        open(recorded: view) + followUp()
    }

    package mutating func follow(recorded presentation: Presentation?, typed: String)
        -> [ConsoleEffect]
    {
        show(recorded: presentation, typed: typed) + followUp()
    }
}

extension ConsoleTabs {
    /// The size of the terminal, and the focused tab's presenter bar.
    package var presentation: Presentation? {
        guard tabs.indices.contains(shown) else { return nil }
        return Wording.$language.withValue(language) {
            tabs[shown].model.presenter.presentation(at: size)
        }
    }

    /// The focused tab's dialog for a recording, without credentials.
    package var recordedDialog: Grid? {
        guard tabs.indices.contains(shown), case .dialog(let dialog) = tabs[shown].model.layer
        else { return nil }
        return Wording.$language.withValue(language) {
            let masked = dialog.withoutCredentials
            var painter = Painter(model: tabs[shown].model, size: size)
            painter.drawDialog(masked)
            return painter.grid.part(painter.layout(of: masked).frame)
        }
    }

    /// The address of the focused tab's screen, or `nil` if the screen has none.
    package var address: String? {
        tabs.indices.contains(shown) ? tabs[shown].model.address?.text : nil
    }
}
