import Agents
import Basics
import ClusterSession
import Console
import ConsoleLoop
import FoundationEssentials
import Hosting
import Lessons
import Procedures
import Stacks
import SwarmModel

/// A lesson's cluster and directory, and the actions that run on them outside the console.
///
/// It creates the cluster in memory, runs the commands under `do`, and applies the solutions of all
/// earlier steps. Undoing and restarting a step rewind the cluster.
final class LessonStage: Sendable {
    let lesson: Lesson
    let host: ClusterHost
    /// The directory of the learner's files.
    let directory: String
    /// Whether the lesson runs headless, in which case waits are skipped.
    let isUnseen: Bool
    /// The class that receives the learner's progress.
    let seat: ClassSeat?
    var session: HostSession { HostSession(host) }

    /// The time that a cluster gets to converge after it is created or changed by a script.
    private static let settling = Duration.seconds(10)

    private init(
        _ lesson: Lesson,
        host: ClusterHost,
        directory: String,
        isUnseen: Bool,
        seat: ClassSeat?
    ) {
        self.seat = seat
        self.lesson = lesson
        self.host = host
        self.directory = directory
        self.isUnseen = isUnseen
    }

    /// Prepares a lesson at one of its steps.
    ///
    /// - Parameters:
    ///   - lesson: the lesson.
    ///   - step: the step to start at. The solutions of earlier steps are applied.
    ///   - directory: the directory for the lesson's files.
    ///   - isUnseen: whether the lesson runs headless.
    ///   - seat: the learner's membership in a class.
    /// - Returns: the prepared lesson, with its cluster running.
    /// - Throws: an error with a user-facing message.
    static func open(
        _ lesson: Lesson,
        step: Int = 0,
        directory: String,
        isUnseen: Bool = false,
        seat: ClassSeat? = nil
    ) async throws -> LessonStage {
        try writeFiles(lesson.start.files, to: directory)
        var catalog = ImageCatalog.standard
        if let text = lesson.start.images {
            let own = try ImageCatalogFile.parse(text, file: "images")
            catalog = ImageCatalog(entries: own.entries + catalog.entries)
        }
        var configuration = HostConfiguration(
            storage: .memory,
            name: lesson.name,
            seed: lesson.start.seed,
            catalog: catalog
        )
        configuration.preloadsImages = true
        configuration.links = .ordinary
        let before = lesson.steps.prefix(step).flatMap(\.solution.docker)
        let age = age(of: lesson.start.lines) + age(of: before) + settling * (step + 1)
        let host = try await ClusterHost.open(configuration, clock: ShiftedClock(age: age))
        let stage = LessonStage(
            lesson,
            host: host,
            directory: directory,
            isUnseen: isUnseen,
            seat: seat
        )
        for node in lesson.start.nodes { _ = try await stage.session.perform(.addNode(node)) }
        if !lesson.start.nodes.isEmpty { await host.skip(settling) }
        try await stage.run(lesson.start.lines)
        for past in lesson.steps.prefix(step) {
            try await stage.run(past.solution.docker)
            await host.skip(settling)
        }
        let rest = age - (await host.now - .zero)
        if rest > .zero { await host.skip(rest) }
        try await host.setClock(ClockState(speed: lesson.start.speed))
        return stage
    }

    private static func age(of lines: [LessonLine]) -> Duration {
        lines.reduce(.zero) { if case .wait(let time) = $1 { $0 + time } else { $0 } }
    }

    private static func writeFiles(_ files: [LessonFileText], to directory: String) throws {
        let disk = FileManager.default
        try disk.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
        for file in files {
            let path = directory + "/" + file.path
            let parent = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
            try disk.createDirectory(
                atPath: parent.joined(separator: "/"),
                withIntermediateDirectories: true
            )
            try file.text.write(toFile: path, atomically: true, encoding: .utf8)
        }
    }

    // MARK: - Script lines

    /// Runs the lines in order.
    ///
    /// - Throws: an error with the line that failed and the reason.
    func run(_ lines: [LessonLine]) async throws {
        for line in lines {
            guard let (text, problem) = await problem(with: line) else { continue }
            throw RunError("\(text): \(problem)")
        }
    }

    private func problem(with line: LessonLine) async -> (line: String, message: String)? {
        let environment = SystemEnvironment(session: session, screen: nil, theme: "", stage: self)
        switch line {
        case .wait(let time):
            await host.skip(time)
            return nil
        case .shell(let text):
            _ = environment.changeDirectory(to: directory)
            let docker = UnattendedDocker(session: session, environment: environment)
            return await docker.run(text).map { (text, $0) }
        case .console(let text):
            var console = HeadlessConsole(session: session, environment: environment)
            await console.pass()
            let problem = await console.run(line: text)
            await console.end()
            return problem.map { (":" + text, $0) }
        case .keys(let keys): return (keys, "key presses are allowed only in a solution's keys")
        }
    }

    // MARK: - Requests

    func execute(_ request: LessonRequest) async -> EngineError? {
        do {
            switch request {
            case .note(let step, _, let took):
                if !isUnseen { LessonProgress.note(step, of: lesson, took: took) }
                let index = lesson.steps.firstIndex { $0.name == step }
                seat?.report(lesson, reached: index.map { $0 + 1 } ?? lesson.steps.count)
            case .back(let moment): try await goBack(to: moment)
            case .undo(let start):
                guard let moment = await host.beforeLastDeed(since: start) else {
                    return EngineError(
                        status: 409,
                        message: "there is nothing to undo in this step"
                    )
                }
                try await goBack(to: moment)
            case .skip(let step, let moment):
                try await goBack(to: moment)
                for line in lesson.steps[step].solution.docker { _ = await problem(with: line) }
                await host.skip(Self.settling)
                seat?.report(lesson, reached: step + 1)
            case .happen(let lines): try await happen(lines)
            case .write(let path):
                try LessonWriter(await session.snapshot()).write(to: path)
            }
            return nil
        } catch let error as EngineError {
            return error
        } catch {
            return EngineError(status: 500, message: errorText(error))
        }
    }

    /// Runs the lines like `run`, but waits at the cluster's speed unless the lesson is headless.
    private func happen(_ lines: [LessonLine]) async throws {
        for line in lines {
            if case .wait(let time) = line, !isUnseen {
                let speed = await session.snapshot().clock.speed
                try await Task.sleep(for: time / speed)
            } else {
                try await run([line])
            }
        }
    }

    private func goBack(to moment: Moment) async throws(EngineError) {
        let speed = await session.snapshot().clock.speed
        _ = try await host.branch(at: moment)
        try await host.setClock(ClockState(speed: speed))
    }
}

extension SystemEnvironment {
    func execute(_ request: LessonRequest) async -> EngineError? {
        if let stage { return await stage.execute(request) }
        guard case .write(let path) = request else {
            return EngineError(status: 501, message: "no lesson is open: start one with skep learn")
        }
        do {
            try LessonWriter(await session.snapshot()).write(to: path)
            return nil
        } catch {
            return EngineError(status: 500, message: errorText(error))
        }
    }

    var machines: [String] { stage?.lesson.start.machines ?? [] }
}
