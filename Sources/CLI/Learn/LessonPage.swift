import Basics
import Cells
import Console
import ConsoleLoop
import FoundationEssentials
import Hosting
import Lessons
import Localization

/// Renders a lesson as a handout, with its screens as text.
struct LessonPage {
    private let lesson: Lesson
    private let language: Language
    private static let size = Size(columns: 100, rows: 24)

    init(_ lesson: Lesson, language: Language) {
        self.lesson = lesson
        self.language = language
    }

    /// Returns the page as Markdown.
    ///
    /// - Throws: an error if the lesson's cluster cannot be created.
    func text() async throws -> String {
        let directory =
            FileManager.default.temporaryDirectory.path + "/skep-lesson-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let stage = try await LessonStage.open(lesson, directory: directory, isUnseen: true)
        var text = "# \(message(lesson.title))\n\n\(message(lesson.about))\n\n"
        text += await screen(of: stage)
        for (number, step) in lesson.steps.enumerated() {
            text += "## \(number + 1)\n\n\(message(step.text))\n\n"
            for line in step.solution.docker {
                if case .shell(let line) = line { text += "    \(line)\n" }
            }
            try await stage.run(step.solution.docker)
            await stage.host.skip(.seconds(20))
            text += "\n" + (await screen(of: stage)) + "\(message(step.explanation))\n\n"
        }
        if let question = lesson.question {
            text += "## ?\n\n\(message(question.text))\n\n"
            for (number, answer) in question.answers.enumerated() {
                text += "\(number + 1). \(message(answer.text))\n"
            }
        }
        await stage.session.close()
        return text
    }

    private func message(_ text: LessonText) -> String {
        let message = text.text(in: language.rawValue)
        // Sanitize the text, because lessons are untrusted and the page is printed to a terminal.
        return message.reversed().drop { $0.isWhitespace }.reversed().split(
            omittingEmptySubsequences: false,
            whereSeparator: \.isNewline
        ).map { SafeText(sanitizing: String($0)).string }.joined(separator: "\n")
    }

    /// Renders the current dashboard as an indented code block.
    private func screen(of stage: LessonStage) async -> String {
        let environment = SystemEnvironment(session: stage.session, screen: nil, theme: "")
        var settings = ConsoleSettings()
        settings.language = language
        var console = HeadlessConsole(
            session: stage.session,
            environment: environment,
            settings: settings,
            size: Self.size
        )
        await console.pass()
        await console.pass()
        let rows = console.picture.text.split(separator: "\n", omittingEmptySubsequences: false)
        await console.end()
        return rows.map { "    \($0)\n" }.joined() + "\n"
    }
}
