import Basics
import Cells
import Localization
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
    fileprivate var color: ANSIColors.Color? {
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

extension ClusterFinding.Severity {
    var color: ANSIColors.Color {
        switch self {
        case .note: .dim
        case .warning: .warning
        case .failure: .bad
        }
    }
}

extension ClusterFinding {
    /// The affected resource, such as `service web`, `node node3` or `swarm`.
    var subject: String {
        switch kind {
        case .contact, .quorum, .managers: "swarm"
        case .node, .heartbeat, .clock, .availability, .drain, .maintenance, .network:
            "node \(name)"
        case .subnet: "network \(name)"
        case .replicas, .rollout, .rebalance, .marker, .volume, .socket, .port: "service \(name)"
        case .deployment: "stack \(name)"
        case .caution: name.isEmpty ? "engine" : name
        }
    }

    /// The fix of an error or a warning, unless the reason already is the fix.
    var separateFix: String? {
        severity == .note || fix.isEmpty || fix.english == reason ? nil : fix.english
    }

    /// The finding as it appears in JSON output.
    var json: JSONValue {
        [
            "Severity": .string(severity.rawValue), "Kind": .string(kind.rawValue),
            "ID": .string(id), "Name": .string(name), "Message": .string(message),
            "Reason": .string(reason), "Fix": .string(fix.english),
        ]
    }
}

extension JSONValue {
    static func strings(_ values: [String]) -> JSONValue { .array(values.map { .string($0) }) }

    static func seconds(_ duration: Duration) -> JSONValue {
        let tenths = duration.nanoseconds / 100_000_000
        return .number(tenths % 10 == 0 ? "\(tenths / 10)" : "\(tenths / 10).\(abs(tenths % 10))")
    }
}
