import Basics
package import Cells

/// Records keystrokes, leaving out sensitive input.
///
/// A command line is recorded only after it is entered, so that a swarm unlock key can be redacted.
/// For pasted text, only the length is recorded.
package struct KeystrokeRecorder: Sendable {
    /// The console command (after `:`) that is being typed, or `nil` if the command line is closed.
    private var line: String?

    package init() {}

    /// Processes a terminal event.
    ///
    /// - Returns: the text to record now, if any.
    package mutating func feed(_ event: InputEvent) -> String? {
        switch event {
        case .key(let key): return feed(key)
        case .paste(let text):
            let message = "(pasted \(text.string.count))"
            guard let open = line else { return message }
            line = open + message
            return nil
        case .mouse(let event) where event.action == .press: return "<click>"
        case .mouse, .resize, .resumed, .endOfInput: return nil
        }
    }

    private mutating func feed(_ key: Key) -> String? {
        guard let open = line else {
            if key == .character(":") {
                line = ":"
                return nil
            }
            return Self.name(key)
        }
        switch key {
        case .enter, .escape, .control("c"):
            line = nil
            return Self.withoutKeys(open) + Self.name(key)
        case .backspace:
            // Backspace on an empty line closes the command line.
            line = open.count > 1 ? String(open.dropLast()) : nil
        case .character(let character): line = open + String(character)
        default: line = open + Self.name(key)
        }
        return nil
    }

    private static func name(_ key: Key) -> String {
        if case .character(let character) = key { return String(character) }
        let name = key.description
        return name.count == 2 && name.hasPrefix("^") ? name : "<\(name)>"
    }

    /// Redacts the arguments of `:unlock` and its abbreviations, because they contain the unlock
    /// key.
    private static func withoutKeys(_ line: String) -> String {
        let arguments = line.dropFirst().split(separator: " ", maxSplits: 1)
        guard arguments.count == 2, let word = arguments.first?.prefix(while: { $0 != "<" }),
            "unlock".hasPrefix(word)
        else { return line }
        return ":\(word) …"
    }
}
