import Basics
package import Cells
package import Lessons
import Localization
import Reports

/// Key bindings for an open lesson.
enum LessonActions {
    static let all: [Action] = [
        Action(
            "lesson.keys",
            "More lesson keys: solution, skip, undo, restart, text, quit",
            keys: [.function(2)],
            in: [.global]
        ) { $0.awaitLessonKey() },
        Action("lesson.hint", "Show the next hint", keys: [.function(3)], in: [.global]) {
            $0.showHint()
        },
        Action(
            "lesson.next",
            "Continue after you reach the goal",
            keys: [.function(4)],
            in: [.global]
        ) { $0.goOnInLesson() },
    ]
}

/// Commands for lessons.
enum LessonCommands {
    static let all: [Command] = [
        Command(
            "learn [LESSON]",
            "open a lesson in a new tab by number or name, or list all lessons",
            aliases: ["lessons"],
            counts: 0...1
        ) { model, call throws(PromptError) in
            guard !call.arguments.isEmpty else { return model.openText(.lessons) + [.listLessons] }
            // The lesson list is not loaded yet, so the code that opens the tab resolves the name.
            guard let lessons = model.settings.lessons else {
                return [.tab(.attach("lesson:\(call.word(0))"))]
            }
            guard let entry = lessons.lesson(called: call.word(0)) else {
                throw PromptError(
                    "lesson \(call.word(0)) not found; use :lessons to list the lessons"
                )
            }
            return [.tab(.attach("lesson:\(entry.name)"))]
        },
        Command(
            "lesson hint|solution|undo|again|next|skip|from here [FILE]",
            "run a lesson action, or save this cluster as the start of your own lesson",
            arguments: [
                .arguments(["again", "from", "hint", "next", "skip", "solution", "undo"]),
                .arguments(["here"]),
            ],
            counts: 1...3
        ) { model, call throws(PromptError) in
            switch call.arguments.prefix(2).joined(separator: " ") {
            case "hint": return model.showHint()
            case "solution": return model.showSolution()
            case "undo": return model.undoInLesson()
            case "again": return model.restartStep()
            case "next" where model.lessonStatus != .working: return model.goOnInLesson()
            case "next", "skip": return model.askToSkipStep()
            case "from here":
                let path = call.arguments.count > 2 ? call.word(2) : "lesson.yml"
                return [.lesson(.write(path))]
            default:
                throw PromptError(
                    "usage: lesson hint|solution|undo|again|next|skip|from here [FILE]"
                )
            }
        },
    ]
}

/// An entry in the lesson list.
package struct LessonEntry: Hashable, Sendable {
    package var name: String
    package var number: Int?
    package var title: LessonText
    package var about: LessonText
    package var minutes: Int?
    package var steps: Int
    /// The number of completed steps.
    package var reached: Int
    package var isProblem: Bool
    /// The best time among the attempts in which the timer was shown.
    package var best: Duration?

    package init(_ lesson: Lesson, reached: Int, best: Duration? = nil) {
        self.best = best
        name = lesson.name
        number = lesson.number
        title = lesson.title
        about = lesson.about
        minutes = lesson.minutes
        steps = lesson.steps.count
        isProblem = lesson.kind == .trouble
        self.reached = reached
    }

    /// The progress mark, which follows from the counts.
    package var mark: (symbol: String, role: StyleRole) {
        reached >= steps ? ("✔", .ok) : reached > 0 ? ("◐", .progress) : ("·", .dim)
    }
}

extension [LessonEntry] {
    func lesson(after name: String) -> String? {
        guard let index = firstIndex(where: { $0.name == name }) else { return nil }
        return indices.contains(index + 1) ? self[index + 1].name : nil
    }

    func lesson(called word: String) -> LessonEntry? {
        first { $0.name == word || $0.number.map { "\($0)" } == word }
            ?? first { $0.name.hasPrefix(word) }
    }
}

/// The page that lists the lessons.
package enum LessonListText {
    private static let command = "  :learn "

    static func lines(_ lessons: [LessonEntry], language: String) -> [Line] {
        if lessons.isEmpty { return [Line("no lessons are available here: run skep learn", .dim)] }
        let firstProblem = lessons.first { $0.isProblem }?.name
        return lessons.flatMap { entry in
            let (symbol, role) = entry.mark
            let number = entry.number.map { "\($0)" } ?? "-"
            let head: Line = [
                Span("\(symbol) ", role),
                Span(String(repeating: " ", count: max(0, 2 - number.count)) + number + "  ", .dim),
                Span(entry.title.text(in: language), .accent),
                Span("  \(entry.reached)/\(entry.steps)", .dim),
                Span(entry.best.map { "  " + Age.clock($0) } ?? "", .ok),
                Span(command + entry.name, .key),
            ]
            let title =
                entry.name == firstProblem
                ? [Line(), Line("Troubleshooting challenges", .heading)] : []
            return title + [head, Line("      " + entry.about.text(in: language), .text)]
        }
    }

    /// Returns the list as plain text for the command line.
    package static func text(_ lessons: [LessonEntry], language: String) -> String {
        lines(lessons, language: language).map { $0.text.string + "\n" }.joined()
            .replacing(command, with: "  skep learn ")
    }
}
