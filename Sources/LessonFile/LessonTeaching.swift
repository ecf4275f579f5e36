import DockerCommands
package import Lessons

/// What learners have been told: all that stood in backquotes before them.
package struct TaughtWords: Sendable {
    private var spans: [[Substring]] = []

    /// What learners bring along to a lesson.
    package init(before lesson: Lesson, after earlier: [Lesson], in language: String) {
        for lesson in earlier { learn(lesson, in: language) }
        lesson.knows.forEach { learn($0) }
    }

    package mutating func learn(_ text: LessonText, in language: String) {
        for span in text.marked(in: language) { learn(span) }
    }

    /// Takes in what stood in backquotes; a command inside of `$(…)` was told, too.
    package mutating func learn(_ span: String) {
        for part in [span] + span.split(separator: "$(").dropFirst().map(String.init) {
            spans.append(part.split { $0 == " " || $0 == ")" })
        }
    }

    /// What a lesson leaves behind: its texts, and the solutions that it has shown.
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

    /// Whether a key or a command of the console, `s` or `:scale`, was written somewhere.
    package func covers(_ word: String) -> Bool { spans.contains { $0.contains(Substring(word)) } }

    /// The first thing in a line of docker's that no text has told; `nil` if there is none.
    package func missing(in line: String) -> String? {
        guard let script = try? ShellScript.read(line) else { return nil }
        for stage in script.pipelines.flatMap(\.stages) {
            for words in ShellCheck.commands(in: stage) {
                if let word = missing(in: words) { return word }
            }
        }
        return nil
    }

    private func missing(in words: [String]) -> String? {
        guard words.first == "docker" else { return nil }
        let isGrouped = ShellCheck.groups.contains(words.dropFirst().first ?? "")
        let path = words.prefix(isGrouped ? 3 : 2)
        guard spans.contains(where: { $0.starts(with: path.map { Substring($0) }) }) else {
            return path.joined(separator: " ")
        }
        for word in words.dropFirst(path.count) where word.hasPrefix("-") && word.count > 1 {
            let flag = word.prefix { $0 != "=" }
            // These change nothing in what is done.
            if ["--detach", "-d", "--quiet", "-q"].contains(flag) { continue }
            let isKnown = spans.contains { $0.contains { $0.prefix { $0 != "=" } == flag } }
            if !isKnown { return "\(path.joined(separator: " ")) \(flag)" }
        }
        return nil
    }
}

/// Looks into lines of a shell without running them.
enum ShellCheck {
    static let groups = [
        "config", "container", "context", "image", "network", "node", "plugin", "secret", "service",
        "stack", "swarm", "system", "volume",
    ]

    /// - Throws: what docker says of a line that it cannot read.
    static func check(_ line: String) throws(CommandFailure) {
        let script = try ShellScript.read(line)
        for stage in script.pipelines.flatMap(\.stages) {
            // What a command inside of it prints is not known yet.
            guard let words = plain(stage), DockerGrammar.knows(words[0]) else { continue }
            _ = try DockerGrammar.read(words)
        }
    }

    /// The words, if none depends on what a command prints.
    private static func plain(_ words: [ShellWord]) -> [String]? {
        let texts = words.compactMap(\.text)
        return texts.count == words.count && !texts.isEmpty ? texts : nil
    }

    /// The command of a stage, and those whose output it takes.
    static func commands(in words: [ShellWord]) -> [[String]] {
        var inner: [[String]] = []
        for part in words.flatMap(\.parts) {
            guard case .output(let script, _) = part else { continue }
            inner += script.pipelines.flatMap(\.stages).flatMap { commands(in: $0) }
        }
        return [words.map { $0.text ?? "$()" }] + inner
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

/// Solutions may use only what a text has told before, in every language.
private enum LessonTeaching {
    /// The steps whose solutions need more than was told, and what that is.
    static func untaught(in lesson: Lesson, after earlier: [Lesson]) -> [(step: Int, words: String)]
    {
        var found: [(Int, String)] = []
        for language in lesson.languages.isEmpty ? ["en"] : lesson.languages {
            var taught = TaughtWords(before: lesson, after: earlier, in: language)
            for (index, step) in lesson.steps.enumerated() {
                taught.learn(step.text, in: language)
                for case .shell(let line) in step.solution.docker {
                    guard let word = taught.missing(in: line) else { continue }
                    found.append(
                        (
                            index,
                            "uses `\(word)`, which no text in \(language) has told in backquotes before"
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
    /// What its solutions use although neither it nor earlier lessons have told it.
    ///
    /// Who comes to a cluster in trouble knows all that.
    package func untaughtWords(after earlier: [Lesson]) -> [(line: Int, words: String)] {
        kind == .trouble
            ? []
            : LessonTeaching.untaught(in: self, after: earlier).map {
                (steps[$0.step].solution.dockerLineInFile, "\(steps[$0.step].name): \($0.words)")
            }
    }
}
