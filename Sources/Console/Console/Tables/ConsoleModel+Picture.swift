import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// The maximum number of bytes to copy.
    ///
    /// Many terminals silently drop longer texts.
    static let copyLimit = 74_000

    // MARK: - Copying

    /// Copies the page's text, or the names of the selected objects, to the clipboard.
    mutating func copyEffect() -> [ConsoleEffect] {
        guard let text = copyText, !text.isEmpty else {
            toast("there is nothing to copy here", .information)
            return []
        }
        return copy(text)
    }

    /// Copies a text to the clipboard through the terminal.
    mutating func copy(_ text: String) -> [ConsoleEffect] {
        let size = text.utf8.count
        guard size <= Self.copyLimit else {
            toast("too large to copy (\(size) bytes); use :save to write a file", .warning)
            return []
        }
        let lines = text.split(separator: "\n").count
        let message = lines == 1 ? text : Amount.count(lines, "line")
        guard settings.usesClipboard else {
            toast("not copied because the configuration sets clipboard: false", .information)
            return []
        }
        toast("copied, if the terminal allows it: \(message)", .information)
        return [.copy(text)]
    }

    private var copyText: String? {
        switch pages.top.body {
        case .table, .dashboard:
            guard let table, let cluster = shownCluster else { return nil }
            let marked = table.markedInOrder
            let chosen = marked.isEmpty ? [table.selection].compactMap(\.self) : marked
            return chosen.map { cluster.name(of: $0).string }.joined(separator: "\n")
        case .text(let page) where page.content.isCommand:
            // The user pastes this into a shell, so copy one line without the surrounding text.
            return cluster.flatMap { SwarmText(cluster: $0).command(of: page.content) }
        case .text(let page): return page.lines.map(\.text.string).joined(separator: "\n")
        case .logs: return visibleLogText
        case .rollout: return view(self, size: size).text
        }
    }

    /// The visible log lines, without truncation.
    private var visibleLogText: String? {
        guard case .logs(let page) = pages.top.body, let buffer = logBuffer else { return nil }
        let window = LogWindow(
            buffer: buffer,
            view: page.view,
            area: layout.logArea,
            prefix: logPrefix
        )
        let start = window.start.index
        return window.indices.dropFirst(start - window.indices.lowerBound).prefix(window.rows).map {
            StyledText(sanitizing: buffer.entry(at: $0).line.text).text.string
        }.joined(separator: "\n")
    }

    // MARK: - Export

    /// Writes the current table to a file.
    mutating func export(
        _ form: TableExport.Form,
        call: Command.Call
    ) throws(PromptError) -> [ConsoleEffect] {
        guard let table, let cluster = shownCluster else {
            throw PromptError(
                "this screen has no table to export; use :save to write its text to a file"
            )
        }
        let reader = RowReader(
            cluster: cluster,
            rollouts: shownRollouts,
            now: clusterNow,
            usage: usage.history
        )
        .reading(table.kind)
        let text = TableExport(table: table, reader: reader).text(form)
        return [
            .save(
                SavedText(text),
                destination: call.destination(1, or: "skep-\(table.kind.noun).\(form)")
            )
        ]
    }

    /// Sets the columns of the current table.
    ///
    /// An empty list restores the defaults.
    mutating func chooseColumns(_ arguments: [String]) throws(PromptError) {
        guard let table else { throw PromptError("this screen has no table") }
        let choice = try ColumnChoice(arguments, for: table.kind, now: table.columns.map(\.id))
        columnChoices[table.kind.noun] = choice.columns
        memory.columns[table.kind.noun] = choice.columns
        changeTable { $0.columnChoice = choice.columns }
    }
}

/// The columns that the user chose, in order.
struct ColumnChoice: Hashable, Sendable {
    /// The chosen columns, or `nil` for the defaults.
    let columns: [ColumnID]?

    /// Parses a column list such as `name status age`, or changes such as `+address -image`.
    ///
    /// - Throws: An error that names the unknown column and lists the available columns.
    init(_ arguments: [String], for kind: TableKind, now: [ColumnID]) throws(PromptError) {
        guard !arguments.isEmpty else {
            columns = nil
            return
        }
        let isChange = arguments.allSatisfy { $0.hasPrefix("+") || $0.hasPrefix("-") }
        var chosen = isChange ? now : []
        for word in arguments {
            let name = isChange ? String(word.dropFirst()) : word
            guard let id = Self.column(name, of: kind) else {
                let all = kind.columns.map { $0.title.string.lowercased() }
                throw PromptError(
                    "no such column: \(name) (available: \(all.joined(separator: ", ")))"
                )
            }
            if word.hasPrefix("-") {
                chosen.removeAll { $0 == id }
            } else if !chosen.contains(id) {
                chosen.append(id)
            }
        }
        guard !chosen.isEmpty else { throw PromptError("the table needs at least one column") }
        columns = chosen
    }

    /// Finds a column by its title or its ID.
    static func column(_ name: String, of kind: TableKind) -> ColumnID? {
        let desired = name.lowercased()
        return kind.columns.first {
            $0.title.string.lowercased() == desired || $0.id.rawValue == desired
        }?.id
    }
}
