import Basics
import Cells
package import Localization
package import Operations

// Writes fixes so that their commands can be pasted.
extension Description {
    /// Adds the alternatives as a field.
    package mutating func field(fixes: [Fix]) {
        for (index, fix) in fixes.enumerated() {
            line([Self.name(index == 0 ? "Fix" : "Or")] + Line(fix))
            if let lines = fix.stackFileLines { field("Stack file", lines, .accent) }
        }
    }

    /// Adds the alternatives as sentences, the first of which starts with `lead`.
    package mutating func add(_ fixes: [Fix], lead: LocalizedText = "") {
        for (index, fix) in fixes.enumerated() {
            let word = index == 0 ? lead : "or"
            line(Line(word.isEmpty ? "" : word.safe + " ", .accent) + Line(fix))
            addStackFile(of: fix, indent: "  ")
        }
    }

    /// Adds a fix below an object, in a list whose heading has the title.
    mutating func add(commandOf fix: Fix, indent: SafeText) {
        guard let command = fix.command else { return }
        line([Span(indent), Span(command: command.safe)])
        for risk in fix.risks { line(Line(indent + "▲ " + risk.text.safe, .warn)) }
        addStackFile(of: fix, indent: indent)
    }

    private mutating func addStackFile(of fix: Fix, indent: SafeText) {
        guard let lines = fix.stackFileLines else { return }
        line(Line(indent + localized("in the stack file: \(lines)").safe, .accent))
    }
}

extension Line {
    package init(_ fix: Fix) {
        let command = fix.command?.safe ?? ""
        self.init([
            Span(fix.summary.safe + (command.isEmpty ? "" : ": "), .accent), Span(command: command),
        ])
    }
}
