import Basics
import Cells
import Localization
package import Operations
package import SwarmModel

/// The console's list of problems: first those that the header counts, then the risks and notes.
package struct ProblemList: Sendable {
    /// A line that the user can select.
    package struct Row: Sendable {
        package let line: Int
        /// A name that stays the same while the problem lasts.
        package let key: String
        package let object: ObjectReference?
        /// The fix whose dialog Enter opens.
        package let fix: Fix?
    }

    package private(set) var lines: [Line] = []
    package private(set) var rows: [Row] = []

    package init(_ findings: Findings, width: Int) {
        let problems = findings.problems
        let others = FindingGroup.all(of: findings.listed.filter { !$0.isProblem })
        var text = Description()
        if let worst = problems.first {
            text.respond(
                LocalizedText(named: Amount.count(problems.count, "problem")),
                worst.severity.role
            )
        } else {
            text.respond(others.isEmpty ? "No problems found" : "No current problems", .ok)
        }
        lines = text.lines
        for group in FindingGroup.all(of: problems) { add(group, width: width) }
        if !others.isEmpty { lines += [Line(), Line("Risks and notes (\(others.count))", .title)] }
        for group in others { add(group, width: width) }
    }

    private mutating func add(_ group: FindingGroup, width: Int) {
        var text = Description()
        let starts = group.write(into: &text)
        for (index, line) in text.lines.enumerated() {
            if let number = starts.firstIndex(of: index) { addRow(for: group.findings[number]) }
            lines += Description.wrapped(line, toWidth: width)
        }
    }

    private mutating func addRow(for finding: Finding) {
        var key = "\(finding.kind.name)/\(finding.id)"
        while rows.contains(where: { $0.key == key }) { key += "+" }
        let object = finding.subject.reference ?? finding.objects.first?.reference
        rows.append(Row(line: lines.count, key: key, object: object, fix: finding.dialogFix))
    }
}
