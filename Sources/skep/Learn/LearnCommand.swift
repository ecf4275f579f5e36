import ArgumentParser
import Basics
import Classroom
import Console
import EngineClient
import EngineServer
import FoundationEssentials
import Hosting
import LessonFile
import Lessons
import Localization

/// `skep learn`: lessons on clusters that are prepared for them.
struct LearnCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "learn",
        abstract: "Learn Swarm on a simulated cluster, step by step.",
        discussion: """
            Without a lesson it lists them, with what you have reached. A lesson is opened by its number or \
            name, or by its file; the manual's page about lessons says how one is written.
            """
    )

    @Flag(help: "Go through lessons' files as learners would, and say what is wrong with them.")
    var check = false

    @Flag(help: "Print a lesson as a page for a handout, with the screens as text.")
    var page = false

    @Flag(name: .customLong("from-start"), help: "Begin at the first step, whatever was reached.")
    var fromStart = false

    @Option(
        name: .customLong("class"),
        help: ArgumentHelp(
            "Show how far the learners are who join a class through this folder.",
            discussion: "With --listen tcp://HOST:PORT those of other machines can come, too.",
            valueName: "dir"
        ),
        completion: .directory
    )
    var classFolder: String?

    @Option(
        help: ArgumentHelp(
            "Take part in a class: its trainer sees your progress and your lesson's cluster.",
            discussion: "A class on another machine is tcp://HOST:PORT, and needs its --code.",
            valueName: "dir"
        ),
        completion: .directory
    )
    var join: String?

    @Option(help: "What lets you into a class on another machine; its trainer's board shows it.")
    var code: String?

    @Option(name: .customLong("as"), help: "What you are called in the class.")
    var name: String?

    @Argument(help: "A lesson's number or name, a lesson's file, or a folder of them.")
    var lessons: [String] = []

    @OptionGroup var options: ConsoleOptions

    func validate() throws {
        if options.cluster.stateFolder != nil {
            throw ValidationError("--state is for clusters that are kept: a lesson begins anew")
        }
        if (join == nil) != (name == nil) {
            throw ValidationError("--join DIR and --as NAME go together")
        }
        _ = try invitation()
        if classFolder != nil, options.serving.listen != nil, options.serving.tlsverify {
            throw ValidationError("a class makes a certificate of its own: leave --tlsverify out")
        }
        if let name, !ClassFolder.isName(name) {
            throw ValidationError(
                "--as takes letters, digits, - and _, at most 30; not \"\(name)\""
            )
        }
        if page, lessons.isEmpty { throw ValidationError("which lesson? skep learn --page LESSON") }
        if !check, lessons.count > 1 { throw ValidationError("one lesson after the other, please") }
    }

    func run() async throws {
        if check { return try await checkFiles() }
        if let classFolder {
            return try await ConsoleRun(options: options).watch(Self.folder(classFolder))
        }
        guard let word = lessons.first else { return list(LessonLibrary.own) }
        let own = LessonLibrary.own.lesson(word)
        let library = own == nil ? try LessonLibrary(path: word) : LessonLibrary.own
        guard let lesson = own ?? (library.lessons.count == 1 ? library.lessons[0] : nil) else {
            return list(library, in: word)
        }
        guard page else { return try await open(lesson, of: library) }
        let language = ConsoleRun(options: options).language
        print(try await LessonPage(lesson, language: language).text(), terminator: "")
    }

    private func open(_ lesson: Lesson, of library: LessonLibrary) async throws {
        let step = fromStart ? 0 : LessonProgress.nextStep(of: lesson)
        var run = ConsoleRun(options: options)
        guard let join, let name else {
            return try await run.open(lesson, step: step, of: library)
        }
        if let invitation = try invitation() {
            // The trainer sees this folder's content over the network.
            guard let path = PrivateFolder.make(for: "class") else {
                throw Failure("there is no place for the class's files in /tmp")
            }
            defer { try? FileManager.default.removeItem(atPath: path) }
            let folder = ClassFolder(path: path)
            let link = ClassLink(invitation, as: name, folder: folder)
            run.seat = ClassSeat(folder: folder, name: name, link: link)
            let membership = Task { await link.run() }
            defer { membership.cancel() }
            return try await run.open(lesson, step: step, of: library)
        }
        let folder = Self.folder(join)
        guard FileManager.default.fileExists(atPath: folder.path) else {
            throw Failure("there is no class at \(join): its trainer begins it with --class")
        }
        guard !folder.isTaken(name) else {
            throw Failure(
                "somebody else is called \(name) in this class: take another name with --as"
            )
        }
        run.seat = ClassSeat(folder: folder, name: name)
        try await run.open(lesson, step: step, of: library)
    }

    /// The class on another machine that is meant; `nil` = one on this machine, or none.
    private func invitation() throws -> ClassInvitation? {
        guard let join, join.contains("://") else {
            if code == nil { return nil }
            throw ValidationError("--code goes with --join tcp://HOST:PORT")
        }
        guard let address = try? ListenAddress(join, isSecured: true), join.hasPrefix("tcp://")
        else {
            throw ValidationError("\(join) is no class: use its folder, or tcp://HOST:PORT")
        }
        guard let code else {
            throw ValidationError("--join \(join) needs --code: the trainer's board shows it")
        }
        guard let code = ClassCode(code) else {
            throw ValidationError(
                "--code has a letter too few, too many or wrong: type it as the trainer's board shows it"
            )
        }
        return ClassInvitation(address, code: code)
    }

    private static func folder(_ path: String) -> ClassFolder {
        // The console goes to the lesson's own folder.
        let here = FileManager.default.currentDirectoryPath
        return ClassFolder(path: path.hasPrefix("/") ? path : "\(here)/\(path)")
    }

    private func list(_ library: LessonLibrary, in folder: String? = nil) {
        let language = ConsoleRun(options: options).language
        let entries = LessonProgress.entries(of: library.lessons)
        var text = Wording.$language.withValue(language) {
            LessonListText.text(entries, language: language.rawValue)
        }
        if let folder { text = text.replacing("skep learn ", with: "skep learn \(folder)/") }
        print(text, terminator: "")
    }

    private func checkFiles() async throws {
        guard !lessons.isEmpty else {
            throw ValidationError("which files? skep learn --check FILE …")
        }
        var count = 0
        // Who goes through a lesson is in its folder afterwards, where other paths lead nowhere.
        let files = lessons.map { LessonLibrary.read(file: $0) }
        for (file, (lesson, problems)) in zip(lessons, files) {
            var words = problems.map(\.description)
            if words.isEmpty {
                words = await complaints(about: lesson).map {
                    LessonProblem(file: file, line: $0.line, words: $0.words).description
                }
            }
            for complaint in words { StackCommand.complain(complaint) }
            count += words.count
            if words.isEmpty {
                let steps = lesson.steps.count
                print("\(file): \(steps) \(steps == 1 ? "step" : "steps"), nothing wrong")
            }
        }
        if count > 0 { throw ExitCode.failure }
    }

    /// What comes to light when somebody goes through a lesson.
    private func complaints(about lesson: Lesson) async -> [(line: Int, words: String)] {
        let earlier = LessonLibrary.own.lessons(before: lesson)
        let untaught = lesson.untaughtWords(after: earlier)
        do {
            var trial = try await LessonTrial(lesson, after: earlier)
            await trial.run()
            return untaught + trial.problems
        } catch {
            return untaught + [(lesson.start.lineInFile, "start: \(error)")]
        }
    }
}
