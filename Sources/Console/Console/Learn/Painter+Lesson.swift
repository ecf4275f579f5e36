import Basics
import Cells
import Lessons
import Localization
import Reports

/// The text of the lesson panel, wrapped to its width.
struct LessonStripText {
    private let run: LessonRun
    private let width: Int
    private let language: String
    private let keymap: Keymap

    init(_ run: LessonRun, in model: ConsoleModel) {
        self.run = run
        width = max(10, model.size.columns - 2)
        language = model.settings.language.rawValue
        keymap = model.settings.keymap
    }

    /// The feedback on the learner's mistake, and the latest hint.
    var feedback: [Line] {
        guard run.phase == .working else { return [] }
        let mistake = run.wrongTurn.map { text(run.step.wrongTurns[$0].answer, .warn) } ?? []
        guard run.hints > 0 else { return mistake }
        return text(run.step.hints[run.hints - 1], .ok, head: "hint \(run.hints)") + mistake
    }

    /// The text for the current phase.
    var lines: [Line] {
        switch run.phase {
        case .working: return text(run.step.text)
        case .reached:
            let outcome = run.outcome.map { run.step.outcomes[$0].answer }
            return text(outcome ?? run.step.explanation) + deeds
        case .question:
            guard let question = run.lesson.question else { return [] }
            let answers = question.answers.enumerated().flatMap { number, answer in
                text(answer.text, .text, head: "\(number + 1)")
            }
            return text(question.text) + answers
        case .answered(let number):
            guard let question = run.lesson.question else { return [] }
            let answer = question.answers[number]
            let reply =
                answer.isRight
                ? text(answer.reply, .ok, head: "Correct")
                : text(answer.reply, .warn, head: "Incorrect")
            let right = question.answers.filter { $0.isRight && !answer.isRight }
            return reply + right.flatMap { text($0.text, .ok, head: "Correct answer") }
                + text(question.explanation)
        case .finished:
            return [
                Line(
                    "Lesson complete. Everything you learned here also applies to real swarms.",
                    .ok
                )
            ]
        }
    }

    /// The Docker commands and the keys that solve the step.
    private var deeds: [Line] {
        let docker = run.step.solution.docker.compactMap { line -> String? in
            if case .shell(let line) = line { line } else { nil }
        }
        let keys = run.step.solution.keys.compactMap { line -> String? in
            if case .keys(let keys) = line { keys } else { nil }
        }
        // Omit the keys if they only type the same Docker commands at the prompt and confirm them.
        let isSame = keys.allSatisfy {
            $0.hasPrefix(":docker ") || $0.hasPrefix(":cat ") || $0 == "<enter>"
        }
        let title = run.step.solution.isEmpty ? [] : [Line("One solution:", .dim)]
        return title + docker.flatMap { wrapped([Span("docker  ", .dim), Span($0, .accent)]) }
            + (isSame
                ? [] : wrapped([Span("keys  ", .dim), Span(keys.joined(separator: " "), .key)]))
    }

    private func wrapped(_ line: Line) -> [Line] { line.wrapped(toWidth: width, indent: 2) }

    /// Wraps paragraphs and highlights text in backticks.
    private func text(
        _ text: LessonText,
        _ role: StyleRole = .text,
        head: LocalizedText? = nil
    ) -> [Line] {
        let paragraphs = text.text(in: language).split(separator: "\n\n").map { paragraph in
            paragraph.split(whereSeparator: \.isNewline)
                .map { $0.drop { $0 == " " } }.joined(separator: " ")
        }
        return paragraphs.enumerated().flatMap { number, paragraph in
            var line = Line()
            if number == 0, let head { line += Span(localized(head) + ": ", .key) }
            let parts = paragraph.split(separator: "`", omittingEmptySubsequences: false)
            for (index, part) in parts.enumerated() where !part.isEmpty {
                line += Span(part, index % 2 == 1 ? .accent : role)
            }
            return line.wrapped(toWidth: width, indent: 0)
        }
    }
}

extension ConsoleModel {
    /// Whether the lesson panel must save rows for the view that it talks about.
    ///
    /// Its title then has the keys and replaces the breadcrumbs, and the met conditions are only counted.
    func hasCompactLesson(at size: Size) -> Bool {
        lessons.run != nil && (20..<30).contains(size.rows)
    }

    /// Returns the height of the lesson panel for a screen size.
    func lessonRows(of size: Size) -> Int {
        guard lessons.run != nil, size.rows >= 12 else { return 0 }
        let (text, feedback) = lessonTextRows(of: size)
        let titleAndKeys = hasCompactLesson(at: size) ? 1 : 2
        return titleAndKeys + text + feedback + lessonStatusLines(in: size).count
    }

    /// Returns the rows for the text and the feedback.
    ///
    /// Feedback takes its rows from the console below, never from the text.
    func lessonTextRows(of size: Size) -> (text: Int, feedback: Int) {
        guard let lesson = lessons.run, !lesson.isSmall else { return (0, 0) }
        // The title, the goal and the keys.
        let fixedRows = 3
        // Until the first key press, the text may cover the console.
        let room = lesson.isUnread && size.rows < 20 ? size.rows - 3 : (size.rows - 4) / 2
        let text = min(lesson.lines.count, max(1, room - fixedRows))
        return (
            text,
            min(lesson.feedback.count, max(2, size.rows - 10 - fixedRows - text))
        )
    }
}

extension Painter {
    mutating func drawLesson(in rect: Rect) {
        guard let run = model.lessons.run, rect.rows >= 2 else { return }
        var area = rect
        let (room, feedback) = model.lessonTextRows(of: grid.size)
        let isCompact = model.hasCompactLesson(at: grid.size)
        let allKeys = keys(of: run, room: room, columns: rect.columns - 1)
        var title = heading(of: run)
        if isCompact, run.isListening {
            title = Line(" ".safe) + allKeys
        } else if isCompact {
            let hasMore = run.lines.count > room && !run.isSmall
            let keys = mainKeys(of: run) + Line(hasMore ? "more text" : "more keys", .keyText)
            title =
                title.truncated(toWidth: max(0, rect.columns - keys.width - 2)) + Line("  ".safe)
                + keys
        }
        draw([title], in: &area)
        area = area.splitLeft(1).rest
        draw(run.lines.dropFirst(run.top).prefix(room), in: &area)
        draw(run.feedback.prefix(feedback), in: &area)
        let status = model.lessonStatusLines(in: grid.size)
        let goal = area.splitTop(status.count).0
        draw(status, in: &area)
        if run.phase == .working, run.pending == nil, !run.script.isActive {
            let bar = Rect(
                row: goal.row,
                column: rect.column,
                rows: goal.rows,
                columns: rect.columns
            )
            grid.restyle(bar, role: .match, attributes: .bold)
        }
        if !isCompact {
            grid.write(allKeys, row: rect.endRow - 1, column: rect.column + 1, in: rect)
        }
    }

    private func heading(of run: LessonRun) -> Line {
        let language = model.settings.language.rawValue
        let title = run.lesson.title.text(in: language)
        let location: LocalizedText =
            switch run.phase {
            case .working, .reached: "step \(run.index + 1) of \(run.lesson.steps.count)"
            case .question, .answered: "final question"
            case .finished: "done"
            }
        let clock = run.clock.isShown ? "  " + Age.clock(run.clock.taken(at: model.now)) : ""
        return [
            Span(" " + (run.lesson.number.map { "\($0) " } ?? "") + title + " ", .bannerTraining),
            Span("  "), Span(location, .dim), Span(clock, .accent),
        ]
    }

    /// Returns the keys that work at once, ending with the one that offers the others.
    private func mainKeys(of run: LessonRun) -> Line {
        let keymap = model.settings.keymap
        func pair(_ key: String, _ message: LocalizedText) -> Line {
            [Span(key, .key), Span(" " + message.localized + "  ", .keyText)]
        }
        var line = Line()
        if run.phase == .working, !run.step.hints.isEmpty {
            line =
                line
                + pair(
                    keymap.text(for: "lesson.hint"),
                    "hint \(run.hints)/\(run.step.hints.count)"
                )
        }
        if ![.working, .question].contains(run.phase) {
            line = line + pair(keymap.text(for: "lesson.next"), "continue")
        }
        return line + Line(keymap.text(for: "lesson.keys") + " ", .key)
    }

    private func keys(of run: LessonRun, room: Int, columns: Int) -> Line {
        var line = run.isListening ? Line() : mainKeys(of: run)
        var others: [(String, LocalizedText)] = [
            ("s", "solution"), ("u", "undo"), ("a", "restart"), ("t", "text"), ("q", "quit"),
        ]
        if run.phase == .working { others.insert(("k", "skip"), at: 1) }
        if run.lesson.kind == .trouble { others.insert(("c", "timer"), at: 3) }
        if run.lines.count > room, !run.isSmall { others.insert(("F2", "more"), at: 0) }
        func width(_ others: [(String, LocalizedText)]) -> Int {
            others.reduce(line.width) { $0 + $1.0.count + $1.1.safe.width + 3 }
        }
        // Some keys can be left out, because pressing F2 lists all keys.
        for key in ["c", "t", "a"]
        where !run.isListening && width(others) - others.count - 1 > columns {
            others.removeAll { $0.0 == key }
        }
        var wide = width(others)
        let then: LocalizedText = "then"
        if !run.isListening, wide - others.count + then.safe.width <= columns {
            line += Span(then.localized + " ", .keyText)
            wide += then.safe.width + 1
        }
        // Use narrower gaps so that the quit key stays visible.
        let gap = wide - 2 > columns ? " " : "  "
        for (key, message) in others {
            line += Span(key, run.isListening ? .key : .accent)
            line += Span(" " + message.localized + gap, .keyText)
        }
        return line
    }
}
