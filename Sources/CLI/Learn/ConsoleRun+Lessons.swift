import ClusterSession
import Console
import ConsoleLoop
import Curses
import EngineServer
import FoundationEssentials
import Hosting
import Lessons
import Localization
import Procedures

/// Serves the most recently opened lesson at the requested addresses.
///
/// Learners can then move to the next lesson without changing `DOCKER_HOST`.
actor LessonServer {
    private var server: EngineServer?

    func open(_ server: EngineServer?) { self.server = server }

    func close() async {
        let server = server
        self.server = nil
        await server?.stop()
    }
}

extension ConsoleRun {
    /// The user's display language.
    var language: Language { language(of: user) }

    /// Shows the lesson picker, and returns the chosen lesson or `nil` if the user quits.
    func pickLesson(of library: LessonLibrary) async throws -> Lesson? {
        let screen = try openScreen(theme: try loadTheme(for: "learn"))
        defer { screen.close() }
        let picker = LessonPicker(LessonProgress.entries(of: library.lessons))
        guard case .open(let name)? = await ask(picker, on: screen) else { return nil }
        return library.lessons.first { $0.name == name }
    }

    /// Opens the console on a lesson's cluster.
    func open(_ lesson: Lesson, step: Int, of library: LessonLibrary) async throws {
        var run = self
        run.otherLibrary = library
        run.lessonServer = LessonServer()
        let screen = try openScreen(theme: try loadTheme(for: lesson.name))
        do {
            await run.run([try await run.start(lesson, step: step, on: screen)], on: screen)
        } catch {
            screen.close()
            throw RunError(error)
        }
    }

    /// Prepares a tab for a lesson.
    func start(
        _ lesson: Lesson,
        step: Int,
        on screen: CursesScreen
    ) async throws -> ConsoleStart {
        let directory = try StateDirectory.standard().path + "/lessons/" + lesson.name
        let seat = seat?.next
        // The requested step may be out of range.
        let step = max(0, min(step, lesson.steps.count - 1))
        let stage = try await LessonStage.open(lesson, step: step, directory: directory, seat: seat)
        if options.cluster.speed != 1 {
            try await stage.host.setClock(ClockState(speed: options.cluster.speed))
        }
        let serving: Serving?
        await lessonServer?.close()
        do {
            serving = try await serve(
                stage.session,
                fresh: lesson.start.machines,
                onlookers: try seat?.listener()
            )
        } catch {
            await stage.session.close()
            throw error
        }
        await lessonServer?.open(serving?.server)
        seat?.report(lesson, reached: step)
        var start = await start(
            stage.session,
            on: screen,
            notes: serving?.notes ?? [],
            isForgotten: true,
            stage: stage
        ) {
            await serving?.stop()
            seat?.leave()
        }
        if !FileManager.default.changeCurrentDirectoryPath(directory) {
            start.notes.append(
                "cannot change to \(directory): relative paths use the previous directory"
            )
        }
        // A lesson shows its own guidance instead of the tips for new users, and always starts on
        // the dashboard.
        start.settings.showsHints = false
        start.settings.startScreen = "deck"
        start.settings.lessons = LessonProgress.entries(of: library.lessons)
        start.watch = { [watch = start.watch, language] post in
            post(.lesson(.begin(lesson, step: step)))
            await withDiscardingTaskGroup { group in
                if let seat {
                    group.addTask {
                        await Wording.$language.withValue(language) { await seat.follow(post) }
                    }
                }
                await watch(post)
            }
        }
        return start
    }
}
