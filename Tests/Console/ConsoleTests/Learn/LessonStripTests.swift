import Localization
import Basics
import Cells
import ClusterSession
import DockerCommands
import Lessons
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests the lesson strip's text and keys with a two-step lesson on a running cluster.
@Suite struct LessonStripTests {
    private static func text(_ message: String) -> LessonText {
        LessonText(["en": message, "ko": message])
    }

    private static func step(_ name: String, _ goal: [LessonCondition], keys: String) -> LessonStep
    {
        var step = LessonStep()
        step.name = name
        step.text = text("Make `\(name)` run.")
        step.goal = goal
        step.hints = ["nudge", "help", "nearly all"].map(text)
        step.solution.docker = [.shell("docker service create --name \(name) nginx")]
        step.solution.keys = [.keys(keys)]
        step.explanation = text("It runs: that is \(name).")
        return step
    }

    private static func service(_ name: String, _ properties: LessonProperty...) -> LessonCondition
    {
        .object(ObjectPattern(.service, .named(name), properties))
    }

    private static let lesson: Lesson = {
        var lesson = Lesson()
        lesson.name = "first"
        lesson.number = 1
        lesson.title = text("The title")
        let goal = service("web", LessonProperty("running", .number(.all)))
        lesson.steps = [
            step("web", [goal], keys: "s"),
            step(
                "more",
                [service("web", LessonProperty("replicas", .number(.within(3...3))))],
                keys: "s^u3<enter>"
            ),
        ]
        var turn = WrongTurn()
        turn.conditions = [service("wob")]
        turn.answer = text("That one is called wob.")
        var taken = WrongTurn()
        taken.conditions = [.refused("*already in use*")]
        taken.answer = text("Somebody has that port.")
        lesson.steps[0].wrongTurns = [turn, taken]
        var question = LessonQuestion()
        question.text = text("What comes next?")
        for message in ["nothing", "all"] {
            var answer = LessonQuestion.Answer()
            answer.text = text(message)
            answer.isRight = message == "all"
            answer.reply = text("You said \(message).")
            question.answers.append(answer)
        }
        question.lines = [.wait(.seconds(1))]
        lesson.question = question
        return lesson
    }()

    private static func spec(_ name: String, replicas: UInt64 = 1) -> ServiceSpec {
        var spec = ServiceSpec(name: name, mode: .replicated(replicas: replicas))
        spec.task.container = ContainerSpec(image: "nginx:1.27")
        return spec
    }

    private static func open(_ size: Size = Size(columns: 80, rows: 24)) throws -> LiveCluster {
        var live = try LiveCluster(workers: 1, size: size)
        live.send(.lesson(.begin(lesson, step: 0)))
        return live
    }

    @Test func `keeps showing that the learner has not joined the class`() throws {
        var live = try Self.open()
        live.send(
            .lesson(.notJoined("your trainer is unreachable: you can continue while skep retries"))
        )
        live.run(.seconds(60))
        #expect(live.text.contains("not in the class: your trainer is unreachable"))
        live.send(.lesson(.notJoined(nil)))
        #expect(!live.text.contains("not in the class"))
    }

    @Test func `shows live progress toward the goal and advice after a mistake`() throws {
        var live = try Self.open()
        #expect(
            live.text.contains("1 The title step 1 of 2 F3 hint 0/3 F2 more keys Make web run.")
        )
        #expect(live.text.contains("◐ service web must exist"))
        try live.perform(.createService(Self.spec("wob")))
        live.run(.seconds(2))
        #expect(live.text.contains("That one is called wob."))
        try live.perform(.createService(Self.spec("web", replicas: 2)))
        live.run(.milliseconds(100))
        #expect(live.text.contains("◐ web has 0 replicas running, 2 starting, but the goal is 2"))
        live.run(.seconds(20))
        #expect(live.text.contains("It runs: that is web."))
        #expect(live.text.contains("✔ goal reached") && live.text.contains("F4 continue"))
        #expect(live.lessonRequests == [.note(step: "web", of: "first")])
    }

    @Test func `a step's keys work wherever the previous step has ended`() throws {
        var live = try Self.open()
        try live.perform(.createService(Self.spec("web")))
        live.command("nodes")
        live.run(.seconds(20))
        live.type("<f4>s^u3<enter>")
        #expect(live.store.service(named: "web")?.spec.mode.replicas == 3)
    }

    @Test func `explains a Docker error until the next command succeeds`() throws {
        var live = try Self.open()
        let id = OperationID(number: 900)
        let message = "Error response from daemon: port '80' is already in use by service 'a'\n"
        live.send(.dockerOutput(id, [.init(text: message, isError: true)], status: 1))
        #expect(live.text.contains("Somebody has that port."))
        live.send(.dockerOutput(OperationID(number: 901), [], status: 0))
        #expect(!live.text.contains("Somebody has that port."))
    }

    @Test func `shows an optional timer and records the time of an unassisted lesson`() throws {
        var live = try Self.open()
        live.type("<f2>c")
        live.run(.seconds(3))
        #expect(live.text.contains("step 1 of 2 00:03"))
        try live.perform(.createService(Self.spec("web", replicas: 3)))
        live.run(.seconds(20))
        live.type("<f4><f4>2")
        live.send(.lesson(.executed(.happen([.wait(.seconds(1))]), rejection: nil)))
        live.type("<f4>")
        guard case .note(nil, "first", let took?)? = live.lessonRequests.dropLast().last else {
            Issue.record("no time is kept")
            return
        }
        #expect((20..<30).contains(took.components.seconds))
    }

    @Test func `reveals hints one at a time, even while a command is being typed`() throws {
        var live = try Self.open()
        live.type("<f3>")
        #expect(live.text.contains("Make web run. hint 1: nudge"))
        live.type(":docker<f3>")
        #expect(live.text.contains("Make web run. hint 2: help GOAL"))
        #expect(live.text.contains(":docker"))
    }

    @Test func `keys request undo, restart and skip, and wait for each to finish`() throws {
        var live = try Self.open()
        live.type("<f2>u")
        let began = try #require(live.driver.model.lessons.run).began
        #expect(live.lessonRequests == [.undo(since: began)])
        live.type("<f2>a")
        #expect(live.lessonRequests.count == 1)
        live.send(.lesson(.executed(.undo(since: began), rejection: "nothing was done")))
        #expect(live.text.contains("nothing was done"))
        live.type("<f2>a<f2>a")
        live.send(.lesson(.executed(.back(to: began), rejection: nil)))
        live.type("<f4>")
        #expect(live.text.contains("the goal is not reached yet"))
        live.type("<f2>kn")
        #expect(live.lessonRequests.last == .back(to: began))
        live.type("<f2>k")
        #expect(live.text.contains("Skip this step?"))
        live.type("y")
        #expect(live.lessonRequests.last == .skip(step: 0, from: began))
        live.send(.lesson(.executed(try #require(live.lessonRequests.last), rejection: nil)))
        #expect(live.text.contains("step 2 of 2"))
    }

    @Test func `types the solution visibly and stops on any key`() throws {
        var live = try Self.open()
        try live.perform(.createService(Self.spec("web")))
        live.run(.seconds(20))
        live.type("<f4><f2>s")
        let began = try #require(live.driver.model.lessons.run).began
        live.send(.lesson(.executed(.back(to: began), rejection: nil)))
        #expect(live.text.contains("playing the solution; press any key to stop"))
        live.run(.seconds(10))
        #expect(live.store.service(named: "web")?.spec.mode.replicas == 3)
        #expect(live.text.contains("that is more"))
        #expect(live.driver.model.usedLessonCommands == ["s"])
        live.type("<f2>s")
        live.send(.lesson(.executed(.back(to: began), rejection: nil)))
        live.type("<down>")
        #expect(!live.driver.model.isLessonAtWork)
    }

    @Test func `says that an answer is wrong, and names the right one`() throws {
        var live = try Self.open()
        try live.perform(.createService(Self.spec("web", replicas: 3)))
        live.run(.seconds(20))
        live.type("<f4><f4>1")
        #expect(live.text.contains("Incorrect: You said nothing. Correct answer: all"))
    }

    @Test func `takes a numbered answer to the final question and then plays the outcome`() throws {
        var live = try Self.open()
        try live.perform(.createService(Self.spec("web", replicas: 3)))
        live.run(.seconds(20))
        live.type("<f4><f4>")
        #expect(live.text.contains("What comes next? 1: nothing 2: all"))
        live.type("2")
        // Answering completes the lesson, even if the learner leaves right away.
        #expect(
            live.lessonRequests.suffix(2) == [
                .note(step: nil, of: "first"), .happen([.wait(.seconds(1))]),
            ]
        )
        #expect(live.text.contains("running the scenario …"))
        live.send(.lesson(.executed(.happen([.wait(.seconds(1))]), rejection: nil)))
        #expect(live.text.contains("Correct: You said all."))
        live.type("<f4>")
        #expect(live.text.contains("Lesson complete."))
        var second = Self.lesson
        second.name = "second"
        live.driver.model.settings.lessons = [Self.lesson, second].map {
            LessonEntry($0, reached: 0)
        }
        live.type("<f4>")
        #expect(live.tabRequests.last == .exchange("lesson:second"))
    }

    @Test func `labels keys that follow F2 and does not repeat a command as a key solution`()
        throws
    {
        var lesson = Self.lesson
        let line = "docker service create --name web nginx"
        lesson.steps[0].solution.docker = [.shell(line)]
        lesson.steps[0].solution.keys = [.keys(":\(line)<enter>"), .keys("<enter>")]
        var live = try LiveCluster(workers: 1, size: Size(columns: 80, rows: 30))
        live.send(.lesson(.begin(lesson, step: 0)))
        #expect(live.text.contains("F2 then s solution k skip u undo"))
        try live.perform(.createService(Self.spec("web")))
        live.run(.seconds(20))
        #expect(live.text.contains("docker \(line)"))
        #expect(!live.text.contains("keys"))
    }

    /// The last row belongs to the console, and no row is drawn twice.
    @Test(arguments: [
        Size(columns: 80, rows: 24), Size(columns: 120, rows: 40), Size(columns: 40, rows: 12),
    ])
    func `leaves at least half of the screen to the console`(size: Size) throws {
        let live = try Self.open(size)
        let layout = live.driver.model.layout
        #expect(layout.lesson.rows <= size.rows / 2)
        #expect(layout.content.rows >= 4)
        #expect(layout.lesson.endRow == layout.content.row)
    }

    @Test func `lists lessons with their progress`() throws {
        var settings = ConsoleSettings(themeNames: ["dark"], version: "0.1")
        settings.lessons = [LessonEntry(Self.lesson, reached: 1)]
        var driver = ConsoleDriver(settings: settings)
        driver.command("lessons")
        #expect(driver.text.contains("◐  1  The title  1/2  :learn first"))
        for (columns, rows) in Golden.sizes {
            driver.send(.input(.resize(Size(columns: columns, rows: rows))))
            try Golden.check(driver.grid(), "lessons")
        }
        driver.command("learn 1")
        #expect(driver.effects.last == .tab(.attach("lesson:first")))
        driver.command("learn nothing")
        #expect(driver.text.contains("lesson nothing not found; use :lessons to list the lessons"))
        driver.type("<esc><f3>")
        #expect(driver.text.contains("no lesson is open; run skep learn to list the lessons"))
    }

    @Test func `the learner can quit while the final scenario runs`() throws {
        var live = try Self.open()
        try live.perform(.createService(Self.spec("web", replicas: 3)))
        live.run(.seconds(20))
        live.type("<f4><f4>2")
        #expect(live.text.contains("running the scenario"))
        live.type("<f2>q")
        #expect(live.tabRequests == [.close])
    }

    @Test func `a long hint leaves the task and the goal visible`() throws {
        var lesson = Self.lesson
        lesson.steps[0].hints = [Self.text(String(repeating: "a long hint ", count: 200))]
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        live.send(.lesson(.begin(lesson, step: 0)))
        live.type("<f3>")
        #expect(live.text.contains("Make web run. hint 1: a long hint"))
        #expect(live.text.contains("GOAL ◐"))
    }

    @Test(arguments: [(1, "It runs: that is web."), (2, "You made two.")])
    func `the explanation describes the way that the learner took`(replicas: UInt64, text: String)
        throws
    {
        var (lesson, two) = (Self.lesson, WrongTurn())
        two.conditions = [Self.service("web", LessonProperty("replicas", .number(.within(2...2))))]
        two.answer = Self.text("You made two.")
        lesson.steps[0].outcomes = [two]
        var live = try LiveCluster()
        live.send(.lesson(.begin(lesson, step: 0)))
        try live.perform(.createService(Self.spec("web", replicas: replicas)))
        live.run(.seconds(20))
        #expect(live.text.contains(text + " One solution:"))
    }
}
