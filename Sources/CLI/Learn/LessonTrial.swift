import Basics
import Cells
import ClusterSession
import Console
import ConsoleLoop
import FoundationEssentials
import Hosting
import Lessons

/// Tests a lesson by running each step's common mistakes and its solution, both as docker commands
/// and as key presses.
struct LessonTrial {
    /// The time limit for reaching a goal, in cluster time.
    private static let timeout = Duration.seconds(600)

    let lesson: Lesson
    /// The preceding lessons, whose keys and commands the learner already knows.
    let earlier: [Lesson]
    private let stage: LessonStage
    private var console: HeadlessConsole
    private(set) var problems: [(line: Int, message: String)] = []

    /// - Throws: an error if the lesson's initial cluster cannot be created.
    init(_ lesson: Lesson, after earlier: [Lesson]) async throws {
        self.lesson = lesson
        self.earlier = earlier
        let directory =
            FileManager.default.temporaryDirectory.path + "/skep-lesson-\(UUID().uuidString)"
        do {
            stage = try await LessonStage.open(lesson, directory: directory, isUnseen: true)
        } catch {
            try? FileManager.default.removeItem(atPath: directory)
            throw error
        }
        let environment = SystemEnvironment(
            session: stage.session,
            screen: nil,
            theme: "",
            stage: stage
        )
        _ = environment.changeDirectory(to: directory)
        console = HeadlessConsole(session: stage.session, environment: environment)
        await console.pass()
    }

    mutating func run() async {
        await console.send(.lesson(.begin(lesson, step: 0)))
        for (index, step) in lesson.steps.enumerated() {
            await tryOut(step)
            let isUnsolved = console.model.lessonStatus == .working
            // Without a solution, the cluster cannot reach the start of the next step.
            guard !step.solution.isEmpty else { return await end() }
            await console.press(.function(2), .character("k"))
            if isUnsolved { await console.press(.character("y")) }
            await passUntil { !$0.isLessonAtWork }
            if index + 1 < lesson.steps.count, console.model.lessonStatus == .none { break }
        }
        await answerQuestion()
        await end()
    }

    private mutating func end() async {
        await console.end()
        await stage.session.close()
        try? FileManager.default.removeItem(atPath: stage.directory)
    }

    private mutating func tryOut(_ step: LessonStep) async {
        func complain(_ line: Int, _ message: String) {
            problems.append((line, "\(step.name): \(message)"))
        }
        let docker = step.solution.dockerLineInFile
        let keys = step.solution.keysLineInFile
        if console.model.lessonStatus == .reached {
            complain(step.goalLineInFile, "the goal is already met at the start of the step")
            return
        }
        for (number, turn) in step.wrongTurns.enumerated() {
            await take(turn, number: number, of: step)
            await startAgain()
        }
        for (number, outcome) in step.outcomes.enumerated() {
            await reachGoal(with: outcome.lines, as: number, of: step, line: outcome.lineInFile)
        }
        if !step.solution.docker.isEmpty {
            await reachGoal(with: step.solution.docker, as: nil, of: step, line: docker)
        }
        guard !step.solution.isEmpty else { return }
        guard !step.solution.keys.isEmpty else {
            try? await stage.run(step.solution.docker)
            return await passUntil { $0.lessonStatus == .reached }
        }

        // Run the solution's keys through the console feature that shows a learner the solution.
        let known = console.model.usedLessonCommands.count
        await console.press(.function(2), .character("s"))
        await passUntil { !$0.isLessonAtWork }
        await passUntil { $0.lessonStatus == .reached }
        if console.model.lessonStatus != .reached {
            complain(keys, "the solution's keys do not reach the goal: \(missing)")
        }
        for word in untaught(console.model.usedLessonCommands.dropFirst(known), until: step) {
            complain(
                keys,
                "the solution's keys use `\(word)`, which no earlier text introduces in backquotes"
            )
        }
    }

    /// Checks that commands reach the goal and get their own explanation, and then restarts the step.
    private mutating func reachGoal(
        with lines: [LessonLine],
        as outcome: Int?,
        of step: LessonStep,
        line: Int
    ) async {
        let subject =
            outcome.map { "the commands of outcome \($0 + 1)" } ?? "the solution's docker commands"
        do {
            try await stage.run(lines)
        } catch {
            problems.append((line, "\(step.name): \(subject) fail: \(error)"))
        }
        await passUntil { $0.lessonStatus == .reached }
        if console.model.lessonStatus != .reached {
            problems.append((line, "\(step.name): \(subject) do not reach the goal: \(missing)"))
        } else if console.model.lessonOutcome != outcome {
            problems.append(
                (line, "\(step.name): \(subject) get the explanation of another outcome")
            )
        }
        await startAgain()
    }

    private mutating func take(_ turn: WrongTurn, number: Int, of step: LessonStep) async {
        let name = "\(step.name): wrong turn \(number + 1)"
        // The commands of a common mistake are allowed to fail.
        var problem = ""
        do {
            try await stage.run(turn.lines)
        } catch {
            problem = ", which failed with: \(error)"
            await console.send(.lesson(.refused("\(error)")))
        }
        await passUntil(.seconds(60)) {
            $0.lessonWrongTurn == number || $0.lessonStatus == .reached
        }
        if console.model.lessonStatus == .reached {
            problems.append((turn.lineInFile, "\(name) reaches the goal"))
        } else if console.model.lessonWrongTurn != number {
            let message = "\(name) is not detected after running its `try` lines\(problem)"
            problems.append((turn.lineInFile, message))
        }
    }

    private mutating func answerQuestion() async {
        guard let question = lesson.question else { return }
        guard console.model.lessonStatus == .question else {
            return problems.append((question.lineInFile, "the closing question does not appear"))
        }
        let right = question.answers.firstIndex(where: \.isRight) ?? 0
        await console.press(.character(Character("\(right + 1)")))
        await passUntil { !$0.isLessonAtWork && $0.lessonVerdict.holds }
        if !console.model.lessonVerdict.holds {
            let message = "the expected outcome of the closing question does not occur: \(missing)"
            problems.append((question.lineInFile, message))
        }
    }

    private var missing: String {
        console.model.lessonVerdict.findings.filter { !$0.holds }.map(\.english)
            .joined(separator: ", ")
    }

    /// Returns the keys and commands that have not been introduced in every language of the lesson.
    private func untaught(_ arguments: ArraySlice<String>, until last: LessonStep) -> [String] {
        guard lesson.kind == .course else { return [] }
        var missing: [String] = []
        for language in lesson.languages.isEmpty ? ["en"] : lesson.languages {
            var taught = TaughtCommands(before: lesson, after: earlier, in: language)
            for step in lesson.steps {
                taught.learn(step.text, in: language)
                if step.name == last.name { break }
                taught.learn(solutionOf: step, in: language)
            }
            for word in arguments where !missing.contains(word) {
                if word.hasPrefix(":docker") {
                    if let part = taught.missing(in: String(word.dropFirst())) {
                        missing.append(part)
                    }
                } else if !taught.covers(String(word.prefix { $0 != " " })) {
                    missing.append(word)
                }
            }
        }
        return missing
    }

    private mutating func startAgain() async {
        await console.press(.function(2), .character("a"))
        await passUntil { !$0.isLessonAtWork }
    }

    /// Advances the console and the cluster until the condition holds or the limit is reached.
    private mutating func passUntil(
        _ limit: Duration = timeout,
        _ holds: (ConsoleModel) -> Bool
    ) async {
        var passed = Duration.zero
        while !holds(console.model), passed < limit {
            // Pending requests complete in real time.
            if console.model.isLessonAtWork { try? await Task.sleep(for: .milliseconds(1)) }
            if console.model.isRunningProcedure { try? await Task.sleep(for: .milliseconds(40)) }
            let step: Duration = console.model.isLessonAtWork ? .milliseconds(100) : .seconds(1)
            await stage.host.skip(step)
            await console.pass(step)
            passed += step
        }
    }
}
