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

    /// The steps that were reached, by lesson.
    static func read() -> [String: [String]] {
        guard let path, let data = FileManager.default.contents(atPath: path) else { return [:] }
        var reached: [String: [String]] = [:]
        for line in String(decoding: data, as: UTF8.self).split(separator: "\n") {
            let words = line.split(separator: " ").map(String.init)
            if let name = words.first { reached[name] = Array(words.dropFirst()) }
        }
        return reached
    }

    /// Adds a step, or the end of the whole lesson; a disk that cannot keep it is no matter.
    static func note(_ step: String?, of lesson: String, took: Duration? = nil) {
        guard let path, let folder = (try? StateFolder.standard())?.path else { return }
        var all = read()
        let word = step ?? end
        var words = all[lesson] ?? []
        if !words.contains(word) { words.append(word) }
        if let seconds = took?.components.seconds, seconds < Self.seconds(in: words) ?? .max {
            words.removeAll { $0.hasPrefix(best) }
            words.append(best + "\(seconds)")
        }
        guard words != all[lesson] else { return }
        all[lesson] = words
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
            let words = reached[lesson.name] ?? []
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
        let words = read()[lesson.name] ?? []
        if words.contains(end) { return 0 }
        return lesson.steps.firstIndex { !words.contains($0.name) } ?? 0
    }
}
