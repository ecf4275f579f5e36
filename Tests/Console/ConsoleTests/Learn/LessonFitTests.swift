import Basics
import Reports
import Cells
import Foundation
import Lessons
import SwarmModel
import Testing

@testable import Console

/// Checks that the bundled lessons fit small screens.
struct LessonFitTests {
    private static let directory = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "../../../../lessons").standardized

    private static let files =
        ((try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? [])
        .filter { $0.hasSuffix(".yml") }.sorted()

    private static func text(of file: String) -> String {
        (try? String(contentsOf: directory.appending(path: file), encoding: .utf8)) ?? ""
    }

    @Test(arguments: ["10-releases.yml", "11-failed-release.yml"], ["en", "ko"])
    func `a rolling update shows every slot and the graph at 80x24`(file: String, language: String)
        throws
    {
        let lesson = LessonFile.read(Self.text(of: file).utf8, file: file) { Self.text(of: $0) }.0
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        try live.create("web", replicas: 6, image: "myapp:v1")
        live.run(.seconds(30))
        try live.update("web") { $0.task.container.image = "myapp:crash" }
        live.run(.seconds(20))
        live.command("language " + language)
        live.command("rollout web")
        for step in lesson.steps.indices {
            for isReached in [false, true] {
                var lesson = lesson
                if isReached { lesson.steps[step].goal = [] }
                live.send(.lesson(.begin(lesson, step: step)))
                let text = live.driver.text
                #expect(text.matches(of: #/│[1-6] +node/#).count == 6, "\(text)")
                #expect(text.contains("6 ┤") && text.contains("0 └"), "\(text)")
            }
        }
    }

    @Test(arguments: files)
    func `each goal is visible at 80x24, and each instruction at 60x16`(file: String) throws {
        let lesson = LessonFile.read(Self.text(of: file).utf8, file: file) { Self.text(of: $0) }.0
        #expect(!lesson.steps.isEmpty)
        for (index, step) in lesson.steps.enumerated() {
            var driver = ConsoleDriver(size: Size(columns: 80, rows: 24))
            driver.send(.lesson(.begin(lesson, step: index)))
            let whole = driver.model.lessonStatusLines(in: Size(columns: 10_000, rows: 24))
            let goal = whole.map(\.text.string).joined().filter { $0 != " " }
            #expect(driver.text.filter { !$0.isWhitespace }.contains(goal), "\(step.name)")
            // A table of five nodes takes eight rows.
            #expect(driver.model.layout.content.rows >= 8, "\(step.name)")

            let small = Size(columns: 60, rows: 16)
            driver.send(.input(.resize(small)))
            let lines = try #require(driver.model.lessons.run?.lines.count)
            #expect(driver.model.lessonTextRows(of: small).text == lines, "\(step.name)")
        }
    }
}
