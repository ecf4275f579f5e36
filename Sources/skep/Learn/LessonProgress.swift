import Console
import FoundationEssentials
import Hosting
import Lessons

/// What this user has reached of the lessons: a file in the state folder, a line for each lesson.
enum LessonProgress {
    /// What stands behind the steps of a lesson that was gone through to its end.
    private static let end = "."
    /// What stands before the seconds of the fastest learner here.
    private static let best = "best="

    private static var path: String? {
        (try? StateFolder.standard()).map { $0.path + "/lessons-reached" }
    }

    /// What a lesson's line begins with: its name, and its title where a trainer has written it.
    ///
    /// Two courses may both have a lesson `configs`; the title stays when a folder moves.
    private static func key(of lesson: Lesson) -> String {
        let isOwn = LessonLibrary.own.lessons.contains {
            $0.name == lesson.name && $0.title == lesson.title
        }
        if isOwn { return lesson.name }
        let title = lesson.title.words["en"] ?? lesson.title.words.values.min() ?? ""
        return "\(lesson.name):"
            + title.split(whereSeparator: \.isWhitespace).joined(separator: "-")
    }

    /// The steps that were reached, by lesson.
    private static func read() -> [String: [String]] {
        guard let path, let data = FileManager.default.contents(atPath: path) else { return [:] }
        var reached: [String: [String]] = [:]
        for line in String(decoding: data, as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            if let name = words.first { reached[name] = Array(words.dropFirst()) }
        }
        return reached
    }

    /// Adds a step, or the end of the whole lesson; a disk that cannot keep it is no matter.
    static func note(_ step: String?, of lesson: Lesson, took: Duration? = nil) {
        guard let path, let folder = (try? StateFolder.standard())?.path else { return }
        var all = read()
        let (key, word) = (key(of: lesson), step ?? end)
        var words = all[key] ?? []
        if !words.contains(word) { words.append(word) }
        if let seconds = took?.components.seconds, seconds < Self.seconds(in: words) ?? .max {
            words.removeAll { $0.hasPrefix(best) }
            words.append(best + "\(seconds)")
        }
        guard words != all[key] else { return }
        all[key] = words
        let text = all.sorted { $0.key < $1.key }
            .map { ([$0.key] + $0.value).joined(separator: " ") + "\n" }.joined()
        try? FileManager.default.createDirectory(
            atPath: folder,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
        try? text.write(toFile: path, atomically: true, encoding: .utf8)
    }

    private static func seconds(in words: [String]) -> Int64? {
        words.first { $0.hasPrefix(best) }.flatMap { Int64($0.dropFirst(best.count)) }
    }

    /// The lessons as the list has them.
    static func entries(of lessons: [Lesson]) -> [LessonEntry] {
        let reached = read()
        return lessons.map { lesson in
            let words = reached[key(of: lesson)] ?? []
            return LessonEntry(
                lesson,
                reached: lesson.steps.count { words.contains($0.name) },
                isFinished: words.contains(end),
                best: seconds(in: words).map { .seconds($0) }
            )
        }
    }

    /// Where a learner goes on: at the first step that was not reached, or from the start again.
    static func nextStep(of lesson: Lesson) -> Int {
        let words = read()[key(of: lesson)] ?? []
        if words.contains(end) { return 0 }
        return lesson.steps.firstIndex { !words.contains($0.name) } ?? 0
    }
}
