import Basics
import Cells
import DockerCommands
import SwarmModel
import YAMLText

/// Parses lessons from YAML in the format described in `docs/reference/lesson-files.md`.
package struct LessonFile {
    /// Reads a file that a lesson refers to, by its path relative to the lesson's directory.
    package typealias Reading = (String) throws(UnreadableLessonFile) -> String

    /// Parses a lesson.
    ///
    /// - Parameters:
    ///   - text: the YAML text.
    ///   - file: the file's path, which determines the lesson's number and name, as in
    ///     `02-first-service.yml`.
    ///   - contents: reads the files that the lesson refers to.
    /// - Returns: the parts of the lesson that could be parsed, and all errors.
    package static func read(
        _ text: some Collection<UInt8>,
        file: String,
        contents: @escaping Reading
    ) -> (lesson: Lesson, problems: [LessonProblem]) {
        let problems = LessonProblems(file: file)
        let root: YAMLElement?
        do throws(YAMLError) { root = try YAMLElement.settings(in: text) } catch {
            problems.add(error.problem, at: error.location.line, "")
            return (Lesson(), problems.all)
        }
        guard let root else {
            problems.add("the file is empty", at: 1, "")
            return (Lesson(), problems.all)
        }
        let reader = LessonFile(problems: problems, contents: contents)
        var lesson = reader.lesson(LessonField(node: root, path: "", problems: problems))
        (lesson.number, lesson.name) = name(of: file)
        if lesson.title.isEmpty { lesson.title = LessonText(["en": lesson.name]) }
        // Progress files, tab names and the class protocol use spaces and colons as separators
        // around the lesson name.
        if lesson.name.contains(where: { $0.isWhitespace || $0 == ":" }) {
            problems.add(
                "the file name is used as the lesson name and cannot contain spaces or colons",
                at: 1,
                ""
            )
        }
        if let line = problems.all.first?.line,
            let advice = YAMLWhitespace.advice(for: Array(text), errorLine: line)
        {
            problems.add(advice, at: line, "")
        }
        return (lesson, problems.all.sorted { $0.line < $1.line })
    }

    /// Splits a file name such as `02-first-service.yml` into the number 2 and the name
    /// `first-service`.
    package static func name(of path: String) -> (number: Int?, name: String) {
        var name = path.split(separator: "/").last.map(String.init) ?? path
        if let dot = name.lastIndex(of: "."), dot != name.startIndex { name = String(name[..<dot]) }
        let digits = name.prefix { $0.isASCII && $0.isNumber }
        let rest = name.dropFirst(digits.count)
        guard let number = Int(digits), rest.hasPrefix("-"), rest.count > 1 else {
            return (nil, name)
        }
        return (number, String(rest.dropFirst()))
    }

    private let problems: LessonProblems
    private let contents: Reading

    private init(problems: LessonProblems, contents: @escaping Reading) {
        self.problems = problems
        self.contents = contents
    }

    private func lesson(_ root: LessonField) -> Lesson {
        let keys = root.table(
            ["title", "about", "kind", "minutes", "knows", "start", "steps", "question"],
            needed: ["steps"]
        )
        var lesson = Lesson()
        // Every other text must be provided in the same languages as the title.
        lesson.title = keys["title"].map { $0.localized(in: nil) } ?? LessonText()
        lesson.languages = lesson.title.texts.keys.sorted()
        problems.languages = lesson.languages
        let reader = StepReader()
        lesson.about = reader.text(keys["about"])
        if let kind = keys["kind"] {
            lesson.kind =
                Lesson.Kind(rawValue: kind.word(Lesson.Kind.allCases.map(\.rawValue))) ?? .course
        }
        lesson.minutes = keys["minutes"]?.number(1...600)
        lesson.knows = keys["knows"]?.items.map(\.text) ?? []
        lesson.start.nodes = NewNode.row(of: 3, managers: nil)
        if let start = keys["start"] { lesson.start = StartReader(contents: contents).start(start) }
        for field in keys["steps"]?.items ?? [] {
            let step = reader.step(field, number: lesson.steps.count + 1)
            if lesson.steps.contains(where: { $0.name == step.name }) {
                field.complain("duplicate step name \(step.name)")
            }
            lesson.steps.append(step)
        }
        if let steps = keys["steps"], lesson.steps.isEmpty {
            steps.complain("must have at least one step")
        }
        lesson.question = keys["question"].map { reader.question($0) }
        return lesson
    }

    /// Parses a list of actions to run on the cluster.
    static func lines(_ field: LessonField?, asKeys: Bool = false) -> [LessonLine] {
        field?.items.map { line(of: $0, asKeys: asKeys) } ?? []
    }

    private static func line(of field: LessonField, asKeys: Bool) -> LessonLine {
        let text = field.text.trimmed
        if text.hasPrefix("wait ") {
            guard let time = GoDuration.parse(String(text.dropFirst(5)).trimmed), time > .zero
            else {
                field.complain("wait needs a positive duration, such as wait 30s")
                return .wait(.zero)
            }
            return .wait(time)
        }
        if asKeys {
            if Key.sequence(text) == nil {
                field.complain(
                    "unknown key name; use forms such as <enter>, <down>, <f9>, ^d or <lt>"
                )
            }
            return .keys(text)
        }
        if text.hasPrefix(":"), text.count > 1 { return .console(String(text.dropFirst())) }
        do throws(DockerCommandError) {
            try ShellCheck.check(text)
        } catch {
            field.complain(error.message.split(separator: "\n").first.map(String.init) ?? "")
        }
        return .shell(text)
    }
}

/// An error reading a file that a lesson refers to.
package struct UnreadableLessonFile: Error, Hashable, Sendable {
    package let reason: String
    package init(reason: String) { self.reason = reason }
}

extension String {
    var trimmed: String {
        let rest = drop { $0.isWhitespace }
        return String(rest.prefix(rest.count - rest.reversed().prefix { $0.isWhitespace }.count))
    }
}
