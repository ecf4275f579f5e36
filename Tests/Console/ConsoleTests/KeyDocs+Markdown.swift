import Cells
import Localization
@testable import Console

extension KeyDocs {
    /// The contents of `docs/reference/keys.md`.
    static var markdown: String {
        var text = """
            # Keys and commands

            `make golden` generates this page from the console's list of actions. The \
            [key sheet](../key-sheet.md) has the main keys.

            - `▲` marks an action that changes the cluster, and `✗` an irreversible one. These open a \
            [dialog](../main-actions.md#read-the-dialog), except on the page of a running drain or rebalance.
            - An uppercase letter means Shift: `M` is Shift-M. `^d` is Ctrl-D.
            - To rebind an action, add its ID under `keys:` in the configuration file.

            """
        for context in KeyGroup.allCases { text += section(context) }
        return text + commands
    }

    private static func section(_ context: KeyGroup) -> String {
        let actions = ActionRegistry.all.filter { $0.contexts.first == context }
        guard !actions.isEmpty else { return "" }
        let rows = actions.map { action in
            let keys = action.keys.map { "`\($0.description)`" }.joined(separator: " ")
            let title = action.title.english + mark(of: action) + otherScreens(of: action)
            return [cell(keys), cell(title), code(action.docker), code(action.id)]
        }
        return "\n## \(heading(of: context))\n\n"
            + table(["Keys", "Action", "Shell equivalent", "ID"], rows)
    }

    /// Names the screens on which an action also works, because it has only one row.
    private static func otherScreens(of action: Action) -> String {
        let titles = action.contexts.dropFirst().map(\.title).filter {
            $0 != action.contexts[0].title
        }
        let unique = Set(titles).sorted()
        return unique.isEmpty ? "" : " (also in: \(unique.joined(separator: ", ")))"
    }

    /// Omits the columns that are empty.
    private static func table(_ titles: [String], _ rows: [[String]]) -> String {
        let used = titles.indices.filter { column in rows.contains { !$0[column].isEmpty } }
        let lines = ([titles] + rows).map { row in
            "| " + used.map { row[$0] }.joined(separator: " | ") + " |\n"
        }
        return lines[0] + String(repeating: "|---", count: used.count) + "|\n"
            + lines.dropFirst().joined()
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
        let rows = CommandRegistry.all.sorted { $0.syntax < $1.syntax }.map { command in
            let names = command.aliases
            let others = names.isEmpty ? "" : " (also \(names.map(code).joined(separator: ", ")))"
            return [
                code(command.syntax), cell(command.summary.english) + others, code(command.docker),
            ]
        }
        return
            "\n## Commands\n\nPress `:` to type a command. Its other names are in parentheses.\n\n"
            + table(["Command", "Description", "Shell equivalent"], rows)
    }

    private static func code(_ text: String) -> String { text.isEmpty ? "" : cell("`\(text)`") }

    /// Escapes `|`, which would end a Markdown table cell.
    private static func cell(_ text: String) -> String {
        text.split(separator: "|", omittingEmptySubsequences: false).joined(separator: "\\|")
    }
}
