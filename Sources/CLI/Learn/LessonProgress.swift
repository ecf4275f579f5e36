import Console
import Lessons

/// Stores the user's lesson progress in the state directory, one line per lesson.
enum LessonProgress {
    /// The token that follows the steps of a finished lesson.
    private static let end = "."
    /// The prefix of the best completion time, in seconds.
    private static let best = "best="

    private static var file: StateFile? { StateFile("lessons-reached") }

    /// Returns the key of a lesson's line.
    ///
    /// It is the lesson's name, plus the title for a custom lesson.
    ///
    /// Two courses can both have a lesson named `configs`. Unlike a path, the title does not change
    /// when a directory is moved.
    private static func key(of lesson: Lesson) -> String {
        let isOwn = LessonLibrary.own.lessons.contains {
            $0.name == lesson.name && $0.title.texts["en"] == lesson.title.texts["en"]
        }
        if isOwn { return lesson.name }
        let title = lesson.title.texts["en"] ?? lesson.title.texts.values.min() ?? ""
        return "\(lesson.name):"
            + title.split(whereSeparator: \.isWhitespace).joined(separator: "-")
    }

    /// Returns the completed steps of each lesson.
    private static func read() -> [String: [String]] {
        var reached: [String: [String]] = [:]
        for line in (file?.text ?? "").split(separator: "\n") {
            let fields = line.split(separator: " ").map(String.init)
            if let name = fields.first { reached[name] = Array(fields.dropFirst()) }
        }
        return reached
    }

    /// Records a completed step, or a finished lesson if `step` is `nil`.
    ///
    /// Write errors are ignored.
    static func note(_ step: String?, of lesson: Lesson, took: Duration? = nil) {
        var all = read()
        let key = key(of: lesson)
        let word = step ?? end
        var fields = all[key] ?? []
        if !fields.contains(word) { fields.append(word) }
        if let seconds = took?.components.seconds, seconds < (Self.seconds(in: fields) ?? .max) {
            fields.removeAll { $0.hasPrefix(best) }
            fields.append(best + "\(seconds)")
        }
        guard fields != all[key] else { return }
        all[key] = fields
        let text = all.sorted { $0.key < $1.key }
            .map { ([$0.key] + $0.value).joined(separator: " ") + "\n" }.joined()
        try? file?.write(text)
    }

    private static func seconds(in fields: [String]) -> Int64? {
        fields.first { $0.hasPrefix(best) }.flatMap { Int64($0.dropFirst(best.count)) }
    }

    /// Returns the lessons with their progress, for the lesson list.
    static func entries(of lessons: [Lesson]) -> [LessonEntry] {
        let reached = read()
        return lessons.map { lesson in
            let fields = reached[key(of: lesson)] ?? []
            return LessonEntry(
                lesson,
                reached: lesson.steps.count { fields.contains($0.name) },
                best: seconds(in: fields).map { .seconds($0) }
            )
        }
    }

    /// Returns the first incomplete step, or the first step if all are complete.
    static func nextStep(of lesson: Lesson) -> Int {
        let fields = read()[key(of: lesson)] ?? []
        let next = lesson.steps.firstIndex { !fields.contains($0.name) } ?? 0
        // A step starts from the solutions of the earlier steps.
        return lesson.steps.prefix(next).firstIndex(where: \.solution.docker.isEmpty) ?? next
    }
}
