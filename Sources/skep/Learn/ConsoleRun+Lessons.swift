import Console
import ConsoleLoop
import Curses
import EngineServer
import FoundationEssentials
import Hosting
import Lessons
import Localization

/// Lets docker's commands in at the addresses that were asked for: to the lesson that was opened
/// last, since nobody who goes on wants to name another engine.
actor LessonDoor {
    private var server: EngineServer?

    func open(_ server: EngineServer?) { self.server = server }

    func close() async {
        let server = server
        self.server = nil
        await server?.stop()
    }
}

extension ConsoleRun {
    /// What texts are said in.
    var language: Language { language(of: user) }

    /// Opens the console on a lesson's cluster.
    func open(_ lesson: Lesson, step: Int, of library: LessonLibrary) async throws {
        var run = self
        run.otherLibrary = library
        run.door = LessonDoor()
        let screen = try openScreen(theme: try loadTheme(for: lesson.name))
        do {
            await run.run([try await run.start(lesson, step: step, on: screen)], on: screen)
        } catch {
            screen.close()
            throw Failure(error)
        }
    }

    /// What a tab with a lesson begins with.
    func start(
        _ lesson: Lesson,
        step: Int,
        on screen: CursesScreen
    ) async throws -> ConsoleStart {
        let folder = try StateFolder.standard().path + "/lessons/" + lesson.name
        let seat = seat?.next
        // Whoever names a step may name one that is not there.
        let step = max(0, min(step, lesson.steps.count - 1))
        let stage = try await LessonStage.open(lesson, step: step, folder: folder, seat: seat)
        let serving: Serving?
        await door?.close()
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
        await door?.open(serving?.server)
        seat?.tell(lesson, reached: step)
        var start = await start(
            stage.session,
            on: screen,
            notes: serving?.notes ?? [],
            isForgotten: true,
            stage: stage
        ) {
            await serving?.server.stop()
            seat?.leave()
        }
        if !FileManager.default.changeCurrentDirectoryPath(folder) {
            start.notes.append("\(folder) cannot be gone to: paths begin elsewhere")
        }
        // A lesson has hints of its own, and always begins on the deck.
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
