import Basics
@testable import Lessons
import SwarmModel
import Testing

@Suite struct LessonFileTests {
    private static let good = """
        title: {en: One, ko: 하나}
        about: {en: What it is about., ko: 무슨 이야기인지.}
        start: {nodes: 3, do: ["docker service create --name web nginx", "wait 10s", ":fault kill node3"]}
        steps:
          - name: scale
            text: {en: "Use `docker service scale NAME=N`.", ko: "`docker service scale 이름=N`을 쓰세요."}
            goal:
              - {service: web, replicas: 3, running: all}
            hints: [{en: a, ko: 가}, {en: b, ko: 나}, {en: c, ko: 다}]
            solution: {docker: ["docker service scale web=3"], keys: ["s", "3<enter>"]}
            explanation: {en: So it is., ko: 그렇습니다.}
        """

    private static func read(
        _ text: String,
        file: String = "own.yml"
    ) -> (lesson: Lesson, problems: [String]) {
        let (lesson, problems) = LessonFile.read(text.utf8, file: file) {
            path throws(UnreadableLessonFile) in
            throw UnreadableLessonFile(reason: "there is no \(path)")
        }
        return (lesson, problems.map(\.description))
    }

    @Test func `a step needs only a text and a goal`() {
        let text = "steps:\n  - {text: Create web., goal: {service: web}}\n"
        let (lesson, problems) = LessonFile.read(text.utf8, file: "mini.yml") { _ in "" }
        #expect(problems.isEmpty)
        #expect(lesson.title.text(in: "ko") == "mini" && lesson.start.nodes.count == 3)
        #expect(lesson.steps.map(\.name) == ["step-1"])
    }

    @Test func `parses a valid file completely`() throws {
        let (lesson, problems) = Self.read(Self.good, file: "lessons/07-one.yml")
        #expect(problems.isEmpty)
        #expect(lesson.number == 7 && lesson.name == "one")
        #expect(lesson.start.nodes.map(\.hostname) == ["node1", "node2", "node3"])
        #expect(
            lesson.start.lines == [
                .shell("docker service create --name web nginx"), .wait(.seconds(10)),
                .console("fault kill node3"),
            ]
        )
        let step = try #require(lesson.steps.first)
        #expect(
            step.goal == [
                .object(
                    ObjectPattern(
                        .service,
                        .named("web"),
                        [
                            LessonProperty("replicas", .number(.within(3...3))),
                            LessonProperty("running", .number(.all)),
                        ]
                    )
                )
            ]
        )
        #expect(step.text.text(in: "ko").hasSuffix("쓰세요."))
    }

    /// A part of the valid file, its replacement and the expected error.
    @Test(arguments: [
        (
            "service: web", "servise: web",
            "own.yml:8: steps[0] › goal[0]: unknown condition \"servise\"; did you mean "
                + "\"service\"?"
        ),
        (
            "replicas: 3", "replica: 3",
            "own.yml:8: steps[0] › goal[0] › replica: unknown service property "
                + "\"replica\"; did you mean \"replicas\"?"
        ),
        (
            "running: all", "running: many",
            "own.yml:8: steps[0] › goal[0] › running: invalid number \"many\": use a form "
                + "such as 3, \">= 2\", 2..4 or all"
        ),
        ("goal:", "gaol:", "own.yml:7: steps[0]: unknown key \"gaol\"; did you mean \"goal\"?"),
        (", ko: 나", "", "own.yml:9: steps[0] › hints[1]: the ko text is missing"),
        (
            "docker service scale web=3", "docker servce scale web=3",
            "own.yml:10: steps[0] › solution › docker[0]: "
        ),
        ("3<enter>", "3<entr>", "own.yml:10: steps[0] › solution › keys[1]: unknown key name"),
        (
            "wait 10s", "wait long",
            "own.yml:3: start › do[1]: wait needs a positive duration, such as wait 30s"
        ),
        (
            "start: {nodes: 3", "start: {files: {../x: y}",
            "own.yml:3: start › files › ../x: the path \"../x\" must be inside"
        ),
        (
            "start: {nodes: 3", "start: {nodes: 3, files: {a: {from: b}}",
            "own.yml:3: start › files › a › from: there is no b"
        ),
        ("title: {en: One, ko: 하나}", "title: [", "own.yml:"),
    ])
    func `reports each error with its line number`(part: String, wrong: String, complaint: String) {
        let text = Self.good.replacing(part, with: wrong)
        #expect(text != Self.good)
        let problems = Self.read(text).problems
        #expect(problems.contains { $0.hasPrefix(complaint) }, "\(problems)")
    }

    @Test func `a solution may use only commands that were taught in code spans`() {
        let lesson = Self.read(Self.good).lesson
        #expect(lesson.untaughtCommands(after: []).isEmpty)
        let other = Self.good.replacing("docker service scale web=3", with: "docker node ls -q")
        let untaught = Self.read(other).lesson.untaughtCommands(after: [])
        #expect(untaught.first?.message.hasPrefix("scale: uses `docker node ls`") == true)
        #expect(
            Self.read(other + "\nknows: [docker node ls -q]").lesson.untaughtCommands(after: [])
                .isEmpty
        )
    }

    @Test(arguments: [
        ("3", [3], [2, 4]), (">= 2", [2, 9], [1]), ("> 0", [1], [0]), ("<2", [0, 1], [2]),
        ("2..4", [2, 4], [1, 5]), ("all", [5], [4]),
    ])
    func `parses every form of numeric condition`(text: String, fitting: [Int], other: [Int]) throws
    {
        let desired = LessonProperty.Desired.number(try #require(LessonNumber(text)))
        for number in fitting { #expect(LessonFact.number(number, of: 5).fits(desired)) }
        for number in other { #expect(!LessonFact.number(number, of: 5).fits(desired)) }
        for wrong in ["", "-1", "many", "4..2", "> x"] { #expect(LessonNumber(wrong) == nil) }
    }
}
