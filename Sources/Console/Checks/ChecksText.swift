import Basics
import Cells
import SwarmModel

/// What stands out in a swarm, as a page: each finding with its reason and its way out.
struct ChecksText {
    let checks: SwarmChecks
    let width: Int

    /// How many objects of one finding are named.
    private static let shownSubjects = 8

    func lines() -> [Line] {
        var text = Description()
        text.answer(checks.answer, checks.severity?.slot ?? .ok)
        for finding in checks.all { write(finding, into: &text) }
        return text.lines(width: width)
    }

    /// The way out, with the object's own name in the command where it is about one.
    private func wayOut(of finding: CheckFinding, for only: CheckFinding.Subject?) -> String {
        let words = localized(finding.wayOut)
        guard let only, ["node", "service"].contains(only.kind) else { return words }
        return words.replacing(only.kind.uppercased(), with: QuotedCommand.quoted(only.name))
    }

    private func write(_ finding: CheckFinding, into text: inout Description) {
        text.line(Line())
        let only = finding.subjects.count == 1 ? finding.subjects.first : nil
        var head: Line = [Span(finding.severity.sign.safe + " ", finding.severity.slot)]
        if let only, only.detail.isEmpty { head += Span(only.name.safe + ": ", .accent) }
        head += Span(finding.words, .heading)
        text.line(head)
        if !finding.reason.isEmpty { text.field("Why", finding.reason) }
        if !finding.wayOut.isEmpty {
            text.field("Way out", wayOut(of: finding, for: only), .accent)
        }
        if let only, only.detail.isEmpty { return }
        for subject in finding.subjects.prefix(Self.shownSubjects) {
            text.line([
                Span("    " + subject.name.safe, .text), Span("  " + subject.detail.safe, .dim),
            ])
        }
        let more = finding.subjects.count - Self.shownSubjects
        if more > 0 { text.line(Line("    … and \(more) more", .dim)) }
    }
}

extension ClusterFinding.Severity {
    var slot: StyleRole {
        switch self {
        case .note: .dim
        case .warning: .warn
        case .failure: .bad
        }
    }

    /// What stands before it in a list.
    package var sign: String {
        switch self {
        case .note: "·"
        case .warning: "▲"
        case .failure: "✗"
        }
    }
}
