import Basics
package import Cells
import Localization
import Operations
import Reports

// What a recording may keep of the user's input.
extension ConsoleTabs {
    /// The text to record for an event that the focused tab is about to receive.
    package func recordedText(of event: InputEvent) -> String? {
        guard tabs.indices.contains(shown), opening == nil else { return nil }
        switch event {
        case .key(let key): return tabs[shown].model.recordedText(of: key)
        case .paste(let text): return "(pasted \(text.string.count))"
        case .mouse(let event) where event.action == .press: return "<click>"
        case .mouse, .resize, .resumed, .endOfInput: return nil
        }
    }

    /// The screen without a typed secret or a page with a key, or `nil` if it shows neither.
    package var pictureWithoutSecrets: Grid? {
        guard tabs.indices.contains(shown), let model = tabs[shown].model.withoutSecrets else {
            return nil
        }
        var recorded = self
        recorded.tabs[shown].model = model
        var memory = RenderCache()
        return view(recorded, size: size, keeping: &memory)
    }
}

extension ConsoleModel {
    /// A line is recorded only once it is entered, because single keys cannot be masked.
    fileprivate func recordedText(of key: Key) -> String? {
        if case .character(let character) = key {
            return layer == nil && character != ":" && !isInStrayText ? String(character) : nil
        }
        let name = key.description
        let pressed = name.count == 2 && name.hasPrefix("^") ? name : "<\(name)>"
        guard case .prompt(let prompt) = layer else { return pressed }
        guard key == .enter else { return nil }
        let line = prompt.hasPastedText ? "…" : prompt.textWithoutSecrets
        return (prompt.kind == .command ? ":" : "") + line + pressed
    }

    fileprivate var withoutSecrets: ConsoleModel? {
        if case .prompt(var prompt) = layer, prompt.textWithoutSecrets != prompt.editor.text {
            prompt.editor = LineEditor(prompt.textWithoutSecrets)
            var model = self
            model.layer = .prompt(prompt)
            return model.withoutKeyPage ?? model
        }
        return withoutKeyPage
    }

    private var withoutKeyPage: ConsoleModel? {
        guard case .text(var page) = pages.top.body, page.content.isCommand else { return nil }
        page.lines = [Line(CredentialMask.symbol)]
        var model = self
        model.pages.top.body = .text(page)
        return model
    }
}

extension Prompt {
    /// The line without an unlock key, and without the text that it writes to a pipe or a file.
    var textWithoutSecrets: String {
        let words = PromptSpelling.withoutProgram(editor.text).split(separator: " ")
        guard words.count > 1, (try? CommandRegistry.command(String(words[0])))?.name == "unlock"
        else { return CredentialMask.withoutInput(editor.text) }
        return words[0] + " …"
    }
}
