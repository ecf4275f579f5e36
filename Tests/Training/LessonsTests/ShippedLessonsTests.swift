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
            let (lesson, problems) = LessonFile.read(text.utf8, file: file) {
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

    private static func parsed() throws -> [Lesson] {
        try lessons().map { LessonFile.read($0.text.utf8, file: $0.file) { _ in "" }.0 }
    }

    /// A generated description would show the condition itself, and so the answer.
    @Test func `no goal of a challenge names its answer`() throws {
        func words(_ text: some StringProtocol) -> Set<Substring> {
            Set(String(text).split { !$0.isASCII || !($0.isLetter || $0.isNumber || $0 == "-") })
        }
        let challenges = try Self.parsed().filter { $0.kind == .trouble }
        #expect(challenges.count > 15)
        for step in challenges.flatMap(\.steps) {
            var answer: Set<Substring> = []
            for case .shell(let line) in step.solution.docker {
                answer.formUnion(
                    words(line.split(separator: " ").dropFirst(3).joined(separator: " "))
                )
            }
            let task = try #require(step.text.text(in: "en").split(separator: "Goal:").last)
            answer = answer.subtracting(words(task)).filter { Int($0) == nil && $0 != "node" }
            for goal in step.goal {
                guard case .worded(let text, _) = goal else {
                    Issue.record("\(step.name): a goal has no `say`")
                    continue
                }
                for text in text.texts.values {
                    #expect(words(text).isDisjoint(with: answer), "\(text)")
                }
            }
        }
    }

    @Test func `Korean lessons and messages use one word for each thing`() throws {
        let catalog = Self.root.appending(path: "Sources/Support/Localization/Korean")
        let messages = try FileManager.default.contentsOfDirectory(atPath: catalog.path).map {
            ($0, try String(contentsOf: catalog.appending(path: $0), encoding: .utf8))
        }
        let terms = [
            "롤아웃": "롤링 업데이트", "상태 검사": "헬스 체크", "시크릿": "비밀 값", "스펙": "정의", "복제본": "레플리카",
            "라우팅 메시": "인그레스 네트워크", "폴더": "디렉터리", "확인 창": "대화 상자", "라벨": "레이블",
        ]
        for (file, text) in try Self.lessons() + messages {
            for (other, term) in terms where text.contains(other) {
                Issue.record("\(file): write \(term) instead of \(other)")
            }
        }
    }

    @Test func `the embedded lessons match their files`() throws {
        #expect(EmbeddedFiles.files(in: "lessons").map(\.text) == (try Self.lessons()).map(\.text))
    }
}
