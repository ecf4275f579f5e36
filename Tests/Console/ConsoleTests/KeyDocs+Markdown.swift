import Cells
import Localization
@testable import Console

extension KeyDocs {
    /// The contents of `docs/keys.md`.
    static var markdown: String {
        var text = """
            # Keys and commands

            This page is generated from the console's list of actions. A test checks that it is \
            up to date.

            Every change to the cluster opens a [confirmation dialog](console.md#preview-and-confirm-changes).

            - `▲` marks an action that changes the cluster. `✗` marks an irreversible action.
            - An uppercase letter means Shift: `M` is Shift-M. `^d` is Ctrl-D.
            - To rebind an action, add its ID under `keys:` in the configuration file.

            """
        for context in KeyGroup.allCases { text += section(context) }
        return text + commands
    }

    private static func section(_ context: KeyGroup) -> String {
        let actions = ActionRegistry.all.filter { $0.contexts.first == context }
        guard !actions.isEmpty else { return "" }
        var text =
            """
            \n## \(heading(of: context))\n\n| Keys | Action | Shell equivalent | ID \
            |\n|---|---|---|---|\n
            """
        for action in actions {
            let keys = action.keys.map { "`\($0.description)`" }.joined(separator: " ")
            text +=
                "| \(cell(keys)) | \(action.title)\(mark(of: action)) | \(code(action.docker)) "
                + "| `\(action.id)` |\n"
        }
        return text
    }

    private static func heading(of context: KeyGroup) -> String {
        let locations = ScreenKind.allCases.filter {
            ($0.contexts + $0.borrowedContexts).contains(context)
        }.map(\.title)
        let title = context.title.prefix(1).uppercased() + context.title.dropFirst()
        return locations.count > 8 || locations == [context.title]
            ? title : "\(title) (\(locations.joined(separator: ", ")))"
    }

    private static func mark(of action: Action) -> String {
        switch action.risk {
        case .none: ""
        case .change: " ▲"
        case .destroy: " ✗"
        }
    }

    private static var commands: String {
        var text = """

            ## Commands

            Press `:` to type a command. You can shorten a command or an object name to any \
            unique prefix.
            Tab completes both.

            | Command | Description | Shell equivalent |
            |---|---|---|

            """
        for command in CommandRegistry.all {
            text += "| \(code(command.syntax)) | \(command.summary) | \(code(command.docker)) |\n"
        }
        text += "\nThese earlier names keep working.\n\n| Earlier name | Name |\n|---|---|\n"
        for name in SharedName.all { text += "| \(code(name.command)) | \(code(name.text)) |\n" }
        return text
    }

    private static func code(_ text: String) -> String { text.isEmpty ? "" : cell("`\(text)`") }

    /// Escapes `|`, which would end a Markdown table cell.
    private static func cell(_ text: String) -> String {
        text.split(separator: "|", omittingEmptySubsequences: false).joined(separator: "\\|")
    }
}
