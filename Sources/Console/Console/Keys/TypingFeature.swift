import Basics
import Cells

/// Recognizes text that the user types without a prompt, such as `docker service ls`.
///
/// Each letter of such text would otherwise run an action, and its Enter could confirm a dialog.
struct TypingFeature: ConsoleFeature {
    /// The characters that were typed without a pause and outside any input.
    fileprivate var text = ""
    fileprivate var lastKey = WallTime(nanoseconds: 0)
    /// The pages before the first character.
    fileprivate var pages: PageStack?
    /// Whether the last key was a `y` that confirms the dialog, unless it starts a word.
    fileprivate var holdsYes = false

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        guard case .handled(.time) = event, let due = nextWake(in: model), due <= model.now else {
            return []
        }
        model.typing.holdsYes = false
        return model.answerYes()
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        model.typing.holdsYes ? model.typing.lastKey + model.settings.typingInterval : nil
    }
}

extension ConsoleModel {
    /// The longest pause between the first two letters of `docker`.
    private static let dockerInterval = Duration.seconds(1)
    /// Keys that users press right before an action, to select its row, screen or moment.
    private static let selectionKeys = Set("jkgG <>{}[]123456")

    /// Whether the next character continues a word that no input receives.
    var isInStrayText: Bool {
        now - typing.lastKey < settings.typingInterval
            && !typing.text.allSatisfy(Self.selectionKeys.contains)
    }

    /// Handles a key with `perform`, and guards against it being a part of stray text.
    mutating func handle(typed key: Key, perform: (inout ConsoleModel) -> [ConsoleEffect])
        -> [ConsoleEffect]
    {
        let (before, pause) = (typing, now - typing.lastKey)
        typing = TypingFeature(lastKey: now)
        if before.holdsYes, key == .enter { return answerYes() }
        if before.holdsYes, key == .character(":") { return answerYes() + perform(&self) }
        guard case .character(let character) = key else { return perform(&self) }
        let earlier = pause < settings.typingInterval ? before.text : ""
        switch layer {
        case nil where character == "o" && before.text.last == "d" && pause < Self.dockerInterval:
            // Undo the `d`, which described the selection.
            pages = before.pages ?? pages
            arrive()
            toasts.dropRemarks()
            openPrompt(.command, text: "do")
            return []
        case nil:
            typing.text = String(earlier.suffix(8)) + String(character)
            typing.pages = pages
            let effects = perform(&self)
            if !earlier.allSatisfy(Self.selectionKeys.contains) { rejectStrayText() }
            return effects
        // The user cannot have read the dialog yet. A number is the exception, as in `s8` to scale.
        case .dialog where !earlier.isEmpty && !character.isNumber && !"+-".contains(character):
            rejectStrayText()
            return []
        case .dialog(let dialog)
        where character == "y" && dialog.takesYes && settings.typingInterval > .zero:
            typing.text = "y"
            typing.holdsYes = true
            return []
        default: return perform(&self)
        }
    }

    fileprivate mutating func answerYes() -> [ConsoleEffect] {
        guard case .dialog(let dialog) = layer else { return [] }
        return handle(.character("y"), dialog)
    }

    private mutating func rejectStrayText() {
        guard case .dialog(var dialog) = layer else { return }
        dialog.rejectStrayText()
        layer = .dialog(dialog)
    }

    /// Opens the prompt with a pasted docker or skep command, and returns whether the text is one.
    mutating func openPrompt(withCommand text: SafeText) -> Bool {
        let line = text.string.drop { " $:".contains($0) }.trimmingPrefix("sudo ")
        guard layer == nil, line.hasPrefix("docker ") || line.hasPrefix("skep ") else {
            return false
        }
        openPrompt(.command, text: String(line))
        return true
    }
}
