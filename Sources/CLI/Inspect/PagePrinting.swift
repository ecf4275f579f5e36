import Cells
import Procedures
import Reports
import SwarmModel

/// Prints the console's text pages to stdout for non-interactive commands.
struct PagePrinting {
    let output: OutputOptions
    let progress: ProgressLine

    /// The width when stdout is not a terminal, which fits all table columns.
    private static let usualWidth = 120

    /// The width at which to render pages.
    var width: Int {
        let terminal = progress.standardOutput
        return terminal.isTerminal ? max(60, terminal.columns) : Self.usualWidth
    }

    /// Prints the page for the table format, and `response` for other formats.
    ///
    /// - Throws: a write error.
    func print(_ page: [PageLine], or response: CommandReport) throws {
        guard output.format == "table", !output.quiet else {
            try output.print(response, after: progress)
            return
        }
        progress.end()
        let ansi = ANSIColors(isColored: progress.standardOutput.isColored && !output.noColor)
        let lines = page.map { line in
            let pieces = line.pieces.map { ansi.paint($0.text, $0.role.color) }
            return TerminalText(joining: pieces).withoutTrailingSpaces + "\n"
        }
        try progress.write(TerminalText(joining: lines))
    }
}

extension StyleRole {
    /// The closest ANSI color.
    fileprivate var color: CommandReport.Color? {
        switch self {
        case .ok, .added: .good
        case .warn, .progress: .warning
        case .bad, .removed: .bad
        case .accent, .heading, .title, .manager, .leader: .accent
        case .dim, .off, .unknown: .dim
        default: nil
        }
    }
}

extension Finding.Severity {
    var color: CommandReport.Color {
        switch self {
        case .note: .dim
        case .warning: .warning
        case .failure: .bad
        }
    }
}

extension Finding {
    /// The affected resource, such as `service web`, `node node3` or `swarm`.
    var resource: String {
        switch kind.scope {
        case .swarm: kind.scope.rawValue
        case .engine: name.isEmpty ? kind.scope.rawValue : name
        case .node, .service, .stack, .network: "\(kind.scope.rawValue) \(name)"
        }
    }

    var json: JSONValue { FindingGroup(self).json }
}
