import DockerCommands

/// The commands and keys that learners have been taught, taken from code spans in earlier texts.
package struct TaughtCommands: Sendable {
    private var spans: [[Substring]] = []

    /// Collects the prerequisites of a lesson and the content of earlier lessons.
    package init(before lesson: Lesson, after earlier: [Lesson], in language: String) {
        for lesson in earlier { learn(lesson, in: language) }
        lesson.knows.forEach { learn($0) }
    }

    package mutating func learn(_ text: LessonText, in language: String) {
        for span in text.marked(in: language) { learn(span) }
    }

    /// Records a code span, including any commands inside `$(…)`.
    package mutating func learn(_ span: String) {
        for part in [span] + span.split(separator: "$(").dropFirst().map(String.init) {
            spans.append(part.split { $0 == " " || $0 == ")" })
        }
    }

    /// Records the texts and solutions of a completed lesson.
    package mutating func learn(_ lesson: Lesson, in language: String) {
        lesson.knows.forEach { learn($0) }
        for step in lesson.steps {
            learn(step.text, in: language)
            learn(solutionOf: step, in: language)
        }
    }

    package mutating func learn(solutionOf step: LessonStep, in language: String) {
        learn(step.explanation, in: language)
        for case .shell(let line) in step.solution.docker { learn(line) }
    }

    /// Returns whether a console key or command, such as `s` or `:scale`, has been taught.
    package func covers(_ word: String) -> Bool { spans.contains { $0.contains(Substring(word)) } }

    /// Returns the first Docker command or flag in a line that has not been taught, or `nil` if
    /// there is none.
    package func missing(in line: String) -> String? {
        guard let script = try? ShellScript.read(line) else { return nil }
        for stage in script.pipelines.flatMap(\.stages) {
            for arguments in ShellCheck.commands(in: stage) {
                if let word = missing(in: arguments) { return word }
            }
        }
        return nil
    }

    private func missing(in arguments: [String]) -> String? {
        guard arguments.first == "docker" else { return nil }
        let isGrouped = ShellCheck.groups.contains(arguments.dropFirst().first ?? "")
        let path = arguments.prefix(isGrouped ? 3 : 2)
        guard spans.contains(where: { $0.starts(with: path.map { Substring($0) }) }) else {
            return path.joined(separator: " ")
        }
        for word in arguments.dropFirst(path.count) where word.hasPrefix("-") && word.count > 1 {
            let flag = word.prefix { $0 != "=" }
            // These flags do not change the effect of a command.
            if ["--detach", "-d", "--quiet", "-q"].contains(flag) { continue }
            let isKnown = spans.contains { $0.contains { $0.prefix { $0 != "=" } == flag } }
            if !isKnown { return "\(path.joined(separator: " ")) \(flag)" }
        }
        return nil
    }
}

/// Analyzes shell command lines without running them.
enum ShellCheck {
    static let groups = [
        "config", "container", "context", "image", "network", "node", "plugin", "secret", "service",
        "stack", "swarm", "system", "volume",
    ]

    /// - Throws: Docker's error message if the line cannot be parsed.
    static func check(_ line: String) throws(DockerCommandError) {
        let script = try ShellScript.read(line)
        for stage in script.pipelines.flatMap(\.stages) {
            // Skip commands that use command substitution, whose output is not known yet.
            guard let arguments = plain(stage), DockerGrammar.knows(arguments[0]) else { continue }
            _ = try DockerGrammar.read(arguments)
        }
    }

    /// Returns the arguments, or `nil` if any of them uses command substitution.
    private static func plain(_ arguments: [ShellWord]) -> [String]? {
        let texts = arguments.compactMap(\.text)
        return texts.count == arguments.count && !texts.isEmpty ? texts : nil
    }

    /// Returns the command of a pipeline stage and all commands substituted into it.
    static func commands(in arguments: [ShellWord]) -> [[String]] {
        var inner: [[String]] = []
        for part in arguments.flatMap(\.parts) {
            guard case .output(let script, _) = part else { continue }
            inner += script.pipelines.flatMap(\.stages).flatMap { commands(in: $0) }
        }
        return [arguments.map { $0.text ?? "$()" }] + inner
    }
}

extension ShellWord {
    fileprivate var text: String? {
        var text = ""
        for part in parts {
            guard case .text(let piece) = part else { return nil }
            text += piece
        }
        return text
    }
}

/// Checks, for every language, that solutions use only commands that an earlier text introduced.
private enum LessonTeaching {
    /// Returns the steps whose solutions use a command or flag that was not introduced, with a
    /// message for each.
    static func untaught(
        in lesson: Lesson,
        after earlier: [Lesson]
    ) -> [(step: Int, message: String)] {
        var found: [(Int, String)] = []
        for language in lesson.languages.isEmpty ? ["en"] : lesson.languages {
            var taught = TaughtCommands(before: lesson, after: earlier, in: language)
            for (index, step) in lesson.steps.enumerated() {
                taught.learn(step.text, in: language)
                for case .shell(let line) in step.solution.docker {
                    guard let word = taught.missing(in: line) else { continue }
                    found.append(
                        (
                            index,
                            """
                            uses `\(word)`, which no earlier \(language) text introduces in \
                            backticks
                            """
                        )
                    )
                }
                taught.learn(solutionOf: step, in: language)
            }
        }
        return found
    }
}

extension Lesson {
    /// Returns the commands and flags in the solutions that neither this lesson nor an earlier one
    /// introduced.
    ///
    /// Troubleshooting challenges are exempt, because they assume prior knowledge.
    package func untaughtCommands(after earlier: [Lesson]) -> [(line: Int, message: String)] {
        kind == .trouble
            ? []
            : LessonTeaching.untaught(in: self, after: earlier).map {
                (steps[$0.step].solution.dockerLineInFile, "\(steps[$0.step].name): \($0.message)")
            }
    }
}
