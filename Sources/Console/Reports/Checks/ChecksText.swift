import Basics
package import Cells
import Localization
import SwarmModel

/// Formats the checks page: each finding with its reason and fix.
package struct ChecksText {
    package let checks: SwarmChecks
    package let width: Int

    /// The maximum number of objects listed for a finding.
    private static let shownSubjects = 8

    package init(checks: SwarmChecks, width: Int) {
        self.checks = checks
        self.width = width
    }

    package func lines() -> [Line] {
        var text = Description()
        text.respond(checks.response, checks.severity?.role ?? .ok)
        for finding in checks.all { Self.write(finding, into: &text) }
        return text.lines(width: width)
    }

    /// Returns the fix, with the object's name substituted if only one object is affected.
    package static func fix(of finding: CheckFinding) -> String {
        let text = localized(finding.fix)
        guard finding.subjects.count == 1, let only = finding.subjects.first else { return text }
        guard only.command.isEmpty else { return "\(text): \(only.command.text)" }
        guard finding.hasPlaceholder, only.kind == "service" else { return text }
        return text.replacing("SERVICE", with: QuotedCommand.quoted(only.name))
    }

    /// Adds a finding, and returns the index of the line that names each of its objects.
    @discardableResult
    package static func write(_ finding: CheckFinding, into text: inout Description) -> [Int] {
        text.line(Line())
        let only = finding.subjects.count == 1 ? finding.subjects.first : nil
        var head: Line = [Span(finding.severity.symbol.safe + " ", finding.severity.role)]
        if let only, only.detail.isEmpty { head += Span(only.name.safe + ": ", .accent) }
        head += Span(finding.message, .heading)
        var starts = finding.subjects.count > 1 ? [] : [text.lines.count]
        text.line(head)
        if !finding.reason.isEmpty { text.field("Reason", finding.reason) }
        if !finding.fix.isEmpty {
            text.field("Fix", Self.fix(of: finding), .accent)
        }
        let shared = Set(finding.subjects.compactMap(\.stackFile))
        if shared.count == 1, let lines = shared.first { text.field("Stack file", lines, .accent) }
        if let only, only.detail.isEmpty { return starts }
        for subject in finding.subjects.prefix(Self.shownSubjects) {
            if only == nil { starts.append(text.lines.count) }
            text.line([
                Span("    " + subject.name.safe, .text), Span("  " + subject.detail.safe, .dim),
            ])
            if only == nil, !subject.command.isEmpty {
                text.line([Span("      " + subject.command.safe, .accent)])
            }
            if shared.count > 1, let lines = subject.stackFile {
                text.line(Line("      \("Stack file".localized): \(lines)".safe, .accent))
            }
        }
        let more = finding.subjects.count - Self.shownSubjects
        if more > 0 { text.line(Line("    … and \(more) more", .dim)) }
        return starts
    }
}

extension ClusterFinding.Severity {
    package var role: StyleRole {
        switch self {
        case .note: .dim
        case .warning: .warn
        case .failure: .bad
        }
    }

    /// The symbol that precedes a finding in a list.
    package var symbol: String {
        switch self {
        case .note: "·"
        case .warning: "▲"
        case .failure: "✗"
        }
    }
}
