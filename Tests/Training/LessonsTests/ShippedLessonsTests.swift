import EmbeddedFiles
import Foundation
import Lessons
import Testing

/// Tests the bundled lessons in `lessons/`.
@Suite struct ShippedLessonsTests {
    private static let root = URL(filePath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    private static func lessons() throws -> [(file: String, text: String)] {
        let directory = root.appending(path: "lessons")
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted()
        return try names.filter { $0.hasSuffix(".yml") }.map {
            ($0, try String(contentsOf: directory.appending(path: $0), encoding: .utf8))
        }
    }

    @Test func `each lesson is valid, has English and Korean text and uses taught commands`() throws
    {
        var earlier: [Lesson] = []
        for (file, text) in try Self.lessons() {
            let (lesson, problems) = LessonFile.read(text, file: file) {
                path throws(UnreadableLessonFile) in
                let other = Self.root.appending(path: "lessons/\(path)")
                guard let text = try? String(contentsOf: other, encoding: .utf8) else {
                    throw UnreadableLessonFile(reason: "there is no \(path)")
                }
                return text
            }
            #expect(problems.isEmpty, "\(problems)")
            #expect(lesson.languages == ["en", "ko"], "\(file)")
            #expect(lesson.number != nil, "\(file) has no number")
            if lesson.kind == .course {
                #expect(lesson.untaughtCommands(after: earlier).isEmpty, "\(file)")
                earlier.append(lesson)
            }
        }
        #expect(!earlier.isEmpty)
    }

    @Test func `the embedded lessons match their files`() throws {
        #expect(EmbeddedFiles.files(in: "lessons").map(\.text) == (try Self.lessons()).map(\.text))
    }
}
