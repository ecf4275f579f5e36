import Basics
import Cells
import Lessons
import Localization
import Reports

extension ConsoleModel {
    /// Returns the status below the text, with as many rows as a short screen can spare.
    func lessonStatusLines(in size: Size) -> [Line] {
        guard let run = lessons.run else { return [] }
        let rows =
            (state(of: run).map { [$0] } ?? goals(of: run, isCompact: hasCompactLesson(at: size)))
            .flatMap {
                $0.wrapped(toWidth: max(10, size.columns - 1), indent: 8)
            }
        return rows.isEmpty ? [Line()] : Array(rows.prefix(size.rows >= 20 ? size.rows / 4 : 1))
    }

    /// Returns the status line, or `nil` while the learner works toward the goal.
    private func state(of run: LessonRun) -> Line? {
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
        case .working, .answered: return nil
        }
    }

    /// Returns one line for each unmet condition, and then one for all that are met.
    private func goals(of run: LessonRun, isCompact: Bool) -> [Line] {
        let language = settings.language.rawValue
        let findings = run.verdict.findings
        var unmet = findings.filter { !$0.holds }.map {
            Line([Span("◐ ", .progress), Span(message(of: $0, in: language))])
        }
        var met = findings.filter(\.holds).flatMap {
            [Span("✔ ", .ok), Span(message(of: $0, in: language) + "  ", .dim)]
        }
        if isCompact, !met.isEmpty, let last = unmet.indices.last {
            unmet[last] += Span("  ✔ \(findings.count - unmet.count)/\(findings.count)".safe, .dim)
            met = []
        }
        let label = run.phase == .working ? Line("GOAL  ", .key) : Line()
        return (unmet + (met.isEmpty ? [] : [Line(met)])).enumerated().map {
            ($0.offset == 0 ? label : Line(SafeText.space.repeated(label.width))) + $0.element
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
