import Basics
import Compose
import FoundationEssentials
import LessonFile
import Lessons

/// Where lessons are found: in the program, in a file, or in a folder.
struct LessonLibrary {
    /// The lessons in their order.
    let lessons: [Lesson]

    /// Those that come with the program.
    static let own: LessonLibrary = {
        let files = LessonTexts.all
        return LessonLibrary(files.keys.sorted().map { read($0, files[$0] ?? "").lesson })
    }()

    init(_ lessons: [Lesson]) {
        self.lessons = lessons.sorted {
            ($0.number ?? .max, $0.name) < ($1.number ?? .max, $1.name)
        }
    }

    /// The lessons of a file or a folder.
    ///
    /// - Throws: all that is wrong with them.
    init(path: String) throws {
        var isFolder = false
        guard FileManager.default.fileExists(atPath: path, isDirectory: &isFolder) else {
            // A lesson of a folder may be named without its number and ending.
            let parts = path.split(separator: "/", omittingEmptySubsequences: false)
            if parts.count > 1, let name = parts.last,
                let folder = try? LessonLibrary(path: parts.dropLast().joined(separator: "/")),
                let lesson = folder.lesson(String(name))
            {
                self.init([lesson])
                return
            }
            throw Failure(
                "there is no lesson, file or folder called \(path); skep learn lists them"
            )
        }
        var files = [path]
        if isFolder {
            let names = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
            files = names.filter { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") }
                .map { path + "/" + $0 }
            if files.isEmpty { throw Failure("\(path) holds no lesson: lessons end in .yml") }
        }
        var lessons: [Lesson] = []
        var problems: [LessonProblem] = []
        for file in files {
            let (lesson, wrong) = Self.read(file: file)
            lessons.append(lesson)
            problems += wrong
        }
        guard problems.isEmpty else {
            throw Failure(problems.map(\.description).joined(separator: "\n"))
        }
        self.init(lessons)
    }

    /// The lesson of a number or a name, also one that is cut short.
    func lesson(_ word: String) -> Lesson? {
        if let number = Int(word) { return lessons.first { $0.number == number } }
        if let exact = lessons.first(where: { $0.name == word }) { return exact }
        let begun = lessons.filter { $0.name.hasPrefix(word) }
        return begun.count == 1 ? begun[0] : nil
    }

    /// What learners have been through when they come to a lesson.
    func lessons(before lesson: Lesson) -> [Lesson] {
        guard let number = lesson.number else { return [] }
        return lessons.filter { $0.kind == .course && ($0.number ?? .max) < number }
    }

    // MARK: - Files

    /// A lesson's file, and all that is wrong with it.
    static func read(file: String) -> (lesson: Lesson, problems: [LessonProblem]) {
        do throws(UnreadableLessonFile) {
            return read(file, try contents(of: file))
        } catch {
            return (Lesson(), [LessonProblem(file: file, line: 1, words: error.reason)])
        }
    }

    private static func read(
        _ path: String,
        _ text: String
    ) -> (lesson: Lesson, problems: [LessonProblem]) {
        let isOwn = LessonTexts.all[path] == text
        let folder = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
            .joined(separator: "/")
        return LessonFile.read(text, file: path) { name throws(UnreadableLessonFile) in
            let whole = folder.isEmpty ? name : "\(folder)/\(name)"
            if isOwn, let text = StackTexts.all[short(whole)] { return text }
            return try contents(of: whole)
        }
    }

    /// `lessons/../stacks/a.yml` is `stacks/a.yml`.
    private static func short(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") {
            if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
        }
        return parts.joined(separator: "/")
    }

    private static func contents(of path: String) throws(UnreadableLessonFile) -> String {
        do {
            return try TextFile.text(of: StackFiles.contents(of: path))
        } catch let error as UnreadableFile {
            throw UnreadableLessonFile(reason: error.reason)
        } catch {
            throw UnreadableLessonFile(reason: "\(path): \(error)")
        }
    }
}
