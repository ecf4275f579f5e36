import Basics
import Compose
import EmbeddedFiles
import FoundationEssentials
import Lessons
import POSIX
import Procedures

/// A set of lessons, either built in or loaded from a file or directory.
struct LessonLibrary {
    /// The lessons, in order.
    let lessons: [Lesson]

    /// The built-in lessons.
    static let own = LessonLibrary(
        EmbeddedFiles.files(in: "lessons").map { read($0.path, Array($0.text.utf8)).lesson }
    )

    init(_ lessons: [Lesson]) {
        self.lessons = lessons.sorted {
            ($0.number ?? .max, $0.name) < ($1.number ?? .max, $1.name)
        }
    }

    /// Loads the lessons in a file or directory.
    ///
    /// - Throws: an error that lists every problem in the files.
    init(path: String) throws {
        var isDirectory = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) else {
            // A lesson in a directory can be named without its number and extension.
            let parts = path.split(separator: "/", omittingEmptySubsequences: false)
            if parts.count > 1, let name = parts.last,
                let directory = try? LessonLibrary(path: parts.dropLast().joined(separator: "/")),
                let lesson = directory.lesson(String(name))
            {
                self.init([lesson])
                return
            }
            throw RunError(
                "no such lesson, file or directory: \(path). Run `skep learn` to list the lessons."
            )
        }
        var files = [path]
        if isDirectory {
            let names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
            files = names.filter { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") }
                .map { path + "/" + $0 }
            if files.isEmpty {
                throw RunError("no lessons found in \(path): lesson files must end in .yml")
            }
        }
        var lessons: [Lesson] = []
        var problems: [LessonProblem] = []
        for file in files {
            let (lesson, wrong) = Self.read(file: file)
            lessons.append(lesson)
            problems += wrong
        }
        guard problems.isEmpty else {
            throw RunError(problems.map(\.description).joined(separator: "\n"))
        }
        self.init(lessons)
    }

    /// Finds a lesson by number, name or unique name prefix.
    func lesson(_ word: String) -> Lesson? {
        if let number = Int(word) { return lessons.first { $0.number == number } }
        if let exact = lessons.first(where: { $0.name == word }) { return exact }
        let begun = lessons.filter { $0.name.hasPrefix(word) }
        return begun.count == 1 ? begun[0] : nil
    }

    /// Returns the tutorial lessons that precede `lesson`, excluding troubleshooting challenges.
    func lessons(before lesson: Lesson) -> [Lesson] {
        guard let number = lesson.number else { return [] }
        return lessons.filter { $0.kind == .course && ($0.number ?? .max) < number }
    }

    // MARK: - Files

    /// Reads a lesson file and returns the lesson with its problems.
    static func read(file: String) -> (lesson: Lesson, problems: [LessonProblem]) {
        do throws(UnreadableLessonFile) {
            return read(file, try bytes(of: file))
        } catch {
            return (Lesson(), [LessonProblem(file: file, line: 1, message: error.reason)])
        }
    }

    private static func read(
        _ path: String,
        _ text: [UInt8]
    ) -> (lesson: Lesson, problems: [LessonProblem]) {
        let isOwn = EmbeddedFiles.all[path]?.utf8.elementsEqual(text) ?? false
        let directory = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
            .joined(separator: "/")
        return LessonFile.read(text, file: path) { name throws(UnreadableLessonFile) in
            let whole = directory.isEmpty ? name : "\(directory)/\(name)"
            if isOwn, let text = EmbeddedFiles.all[short(whole)] { return text }
            return try contents(of: whole)
        }
    }

    /// Normalizes a path, such as `lessons/../stacks/a.yml` to `stacks/a.yml`.
    private static func short(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") {
            if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
        }
        return parts.joined(separator: "/")
    }

    private static func contents(of path: String) throws(UnreadableLessonFile) -> String {
        let bytes = try bytes(of: path)
        do { return try TextFile.text(of: bytes) } catch {
            throw UnreadableLessonFile(reason: "\(path): \(error)")
        }
    }

    private static func bytes(of path: String) throws(UnreadableLessonFile) -> [UInt8] {
        do { return try InputFile.read(path.expandingHome, limit: InputFile.textLimit) } catch {
            throw UnreadableLessonFile(reason: error.description)
        }
    }
}
