import Basics
import Cells
import Localization
import Reports

extension ConsoleModel {
    mutating func handle(_ event: InputEvent) -> [ConsoleEffect] {
        switch event {
        case .key(let key):
            if case .character(let character) = key, !takesText,
                let keys = HangulLayout.keys(of: character)
            {
                return keys.flatMap { handle(.key(.character($0))) }
            }
            lastInput = now
            present(key)
            // A solution's keys are meant for the console, however fast they come.
            if lessons.isPressingKey { return handle(key) }
            return handle(typed: key) { $0.handle(key) }
        case .mouse(let event): return handle(event)
        case .paste(let text):
            lastInput = now
            paste(text)
        case .resize(let size):
            self.size = size
            refreshText()
            refreshHelp()
            keepSelectionsInSight()
        case .resumed: return [.redraw]
        case .endOfInput: return [.quit]
        }
        return []
    }

    /// Whether a letter is text for an input, and not a key.
    var takesText: Bool {
        switch layer {
        case .prompt: true
        case .dialog(let dialog): dialog.focus == .field
        default: false
        }
    }

    /// Handles Ctrl-C, which closes the innermost thing, and quits only from a main view.
    private mutating func interrupt() -> [ConsoleEffect] {
        if let effects = stopDockerLines() { return effects }
        // Repeating the key gets out of a console whose operations hang, but never discards a cluster.
        if case .dialog(let dialog) = layer, case .quit(_, losesCluster: false)? = dialog.change {
            return [.quit]
        }
        if layer != nil || lessons.run?.isListening == true || lessons.run?.asksToSkip == true {
            return handle(.escape)
        }
        let depth = pages.path.count
        if depth == 1 || depth == 2 && MainView(showing: pages.top.body) != nil { return quit() }
        return goBack()
    }

    private mutating func handle(_ key: Key) -> [ConsoleEffect] {
        if key == .control("c") { return interrupt() }
        if let effects = handle(lessonKey: key) { return effects }
        asksToQuit = false
        let accepted = acceptedAt
        acceptedAt = nil
        // Ignore an extra Enter right after a dialog closes, so it does not open the row
        // underneath.
        if key == .enter, layer == nil, let accepted, now - accepted < Self.afterglow { return [] }
        switch layer {
        case .prompt(let prompt): return handle(key, prompt)
        case .dialog(let dialog): return handle(key, dialog)
        case .menu(let menu): return handle(key, menu)
        case .training(let bar): return handle(key, bar)
        case .themes(let picker): return handle(key, picker)
        case nil: return press(key)
        }
    }

    private static let afterglow = Duration.milliseconds(300)

    /// Performs the action that a key has on the current screen.
    private mutating func press(_ key: Key) -> [ConsoleEffect] {
        toasts.dropRemarks()
        guard let action = settings.keymap.action(for: key, on: surface) else {
            reportUnboundKey(comesOf: key)
            return []
        }
        return perform(action, origin: key.description.safe)
    }

    /// Points to the help, because the key may do something in another program.
    private mutating func reportUnboundKey(comesOf key: Key) {
        switch key {
        case .character, .control: break
        default: return
        }
        let help = settings.keymap.text(for: "help")
        remark("\(key) has no action on this screen; press \(help) to list the keys")
    }

    /// Performs an action, or shows the reason that the action is currently unavailable.
    mutating func perform(_ action: Action, origin: SafeText) -> [ConsoleEffect] {
        if let reason = action.unavailableReason(in: situation) {
            toast("\(action.hint ?? action.title): \(reason)", .warning)
            return []
        }
        self.origin = origin
        let hasFollowedAll = hints.follow(action)
        return action.perform(&self) + (hasFollowedAll ? [.hintsFollowed] : [])
    }

    /// Inserts pasted text into the active input.
    ///
    /// Pasted text is never interpreted as key presses.
    private mutating func paste(_ text: SafeText) {
        switch layer {
        case .prompt(var prompt):
            prompt.editor.insert(text)
            prompt.hasPastedText = true
            prompt.edited()
            layer = .prompt(prompt)
            if case .filter = prompt.kind { applyFilter(prompt.editor.text) }
        case .dialog(var dialog) where dialog.focus == .field:
            dialog.field.insert(text)
            if let cluster { dialog.refresh(in: cluster) }
            layer = .dialog(dialog)
        default:
            if openPrompt(withCommand: text) { return }
            toast("cannot paste here: press : or / to open an input first", .warning)
        }
    }

    // MARK: - Menu

    mutating func openMenu() { layer = .menu(Menu(actions: menuActions)) }

    /// The available actions, without cursor movement.
    var menuActions: [Action] {
        let situation = situation
        return settings.keymap.actions(on: surface).filter {
            !$0.isMovement && $0.id != "menu"
                && $0.unavailableReason(in: situation) == nil
        }
    }

    private mutating func handle(_ key: Key, _ menu: Menu) -> [ConsoleEffect] {
        let actions = menu.actions
        var menu = menu
        switch key {
        case .down, .character("j"): menu.index = min(menu.index + 1, actions.count - 1)
        case .up, .character("k"): menu.index = max(0, menu.index - 1)
        case .pageDown: menu.index = min(menu.index + 10, actions.count - 1)
        case .pageUp: menu.index = max(0, menu.index - 10)
        case .home: menu.index = 0
        case .end: menu.index = actions.count - 1
        case .enter:
            layer = nil
            guard actions.indices.contains(menu.index) else { return [] }
            return perform(actions[menu.index], origin: "m")
        case .escape, .character("q"), .character("m"):
            layer = nil
            return []
        default:
            layer = nil
            return press(key)
        }
        layer = .menu(menu)
        return []
    }
}
