import Basics
import Cells
import Localization
package import SwarmModel

/// The console's list of problems: first those that the header counts, then the risks and notes.
package struct ProblemList: Sendable {
    /// A line that the user can select.
    package struct Row: Sendable {
        package let line: Int
        /// A name that stays the same while the problem lasts.
        package let key: String
        package let object: ObjectReference?
        package let command: QuotedCommand?
    }

    package private(set) var lines: [Line] = []
    package private(set) var rows: [Row] = []

    package init(_ checks: SwarmChecks, width: Int) {
        let problems = checks.all.filter(\.isProblem)
        let others = checks.all.filter { !$0.isProblem }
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
        for finding in problems { add(finding, width: width) }
        if !others.isEmpty { lines += [Line(), Line("Risks and notes (\(others.count))", .title)] }
        for finding in others { add(finding, width: width) }
    }

    private mutating func add(_ finding: CheckFinding, width: Int) {
        var text = Description()
        let starts = ChecksText.write(finding, into: &text)
        for (index, line) in text.lines.enumerated() {
            if let number = starts.firstIndex(of: index) {
                let subject = finding.subjects.dropFirst(number).first
                var key = "\(finding.check)/\(subject?.id ?? "")"
                while rows.contains(where: { $0.key == key }) { key += "+" }
                rows.append(
                    Row(
                        line: lines.count,
                        key: key,
                        object: subject?.reference,
                        command: finding.command(for: subject)
                    )
                )
            }
            lines += Description.wrapped(line, toWidth: width)
        }
    }
}

extension CheckFinding {
    fileprivate var isProblem: Bool { isCurrent && severity > .note }
}
