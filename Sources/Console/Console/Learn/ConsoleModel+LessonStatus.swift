import Basics
import Cells
import Lessons
import Localization
import Reports

extension ConsoleModel {
    /// Returns the status below the text, with as many rows as a short screen can spare.
    func lessonStatusLines(in size: Size) -> [Line] {
        guard let run = lessons.run else { return [] }
        let rows = state(of: run).wrapped(toWidth: max(10, size.columns - 1), indent: 6)
        return rows.isEmpty ? [Line()] : Array(rows.prefix(size.rows >= 20 ? 4 : 1))
    }

    /// Returns the status line, which shows the conditions of the goal that are met.
    private func state(of run: LessonRun) -> Line {
        switch run.pending {
        case nil: break
        case .happen?: return Line("running the scenario …", .progress)
        default: return Line("preparing the cluster …", .progress)
        }
        if run.asksToSkip {
            return Line(
                "Skip this step? It will not count as done. y: skip · any other key: stay",
                .key
            )
        }
        if run.script.isActive {
            return Line("playing the solution; press any key to stop", .progress)
        }
        switch run.phase {
        case .reached: return Line("✔ goal reached", .ok, .bold)
        case .question: return Line("press the number of an answer to see what happens", .key)
        case .finished: return Line()
        case .working, .answered:
            let language = settings.language.rawValue
            var line = run.phase == .working ? Line("GOAL  ", .key) : Line()
            // List unmet conditions first, because a short screen shows only one row.
            for finding in run.verdict.findings.sorted(by: { !$0.holds && $1.holds }) {
                let message = message(of: finding, in: language)
                line += Span(finding.holds ? "✔ " : "◐ ", finding.holds ? .ok : .progress)
                line += Span(message + "  ", finding.holds ? .dim : .text)
            }
            return line
        }
    }

    private func message(of finding: LessonFinding, in language: String) -> SafeText {
        if let text = finding.text { return text.text(in: language).safe }
        var values = finding.values
        if !finding.parts.isEmpty {
            let parts = finding.parts.map { message(of: $0, in: language).string }
            values[values.count - 1] = parts.joined(separator: ", ")
        }
        return LocalizedText(text: finding.message, word: nil, names: values).safe
    }
}
