import ArgumentParser
import ClusterSession
import Console
import ConsoleLoop
import Curses
import EngineClient
import Hosting
import SwarmModel

/// Opens engines, Docker contexts and simulated clusters in new tabs of a running console.
struct SystemClusterOpener: ClusterOpener {
    let run: ConsoleRun
    let screen: CursesScreen

    func open(_ message: String) async -> Result<ConsoleStart, EngineError> {
        await find(message).map { run.recorded($0, by: RunRecorder.current) }
    }

    private func find(_ message: String) async -> Result<ConsoleStart, EngineError> {
        do {
            switch message {
            case "local": return .success(try await openOwnCluster())
            case "demo": return .success(try await openDemo())
            case _ where message.hasPrefix("lesson:"):
                let parts = message.split(separator: ":").dropFirst().map(String.init)
                guard let lesson = parts.first.flatMap({ run.library.lesson($0) }) else {
                    throw EngineError(status: 404, message: "no such lesson: \(message)")
                }
                let step =
                    parts.dropFirst().first.flatMap { Int($0) }
                    ?? LessonProgress.nextStep(of: lesson)
                var next = run
                if run.lessonServer == nil {
                    // The first tab's cluster already uses the requested listen addresses.
                    next.options.serving.listen = nil
                    next.options.serving.directory = nil
                }
                return .success(try await next.start(lesson, step: step, on: screen))
            case _ where message.hasPrefix("/") && ReplayCommand.isRecording(message):
                return .success(await run.start(try ReplayCommand.session(at: message), on: screen))
            default:
                let session = try await EngineChoice(message).attachConsole()
                return .success(
                    run.followingLearner(await run.start(session, on: screen), at: message)
                )
            }
        } catch {
            return .failure(EngineError(status: 503, message: "\(error)"))
        }
    }

    /// Opens the user's simulated cluster if it exists.
    ///
    /// `--state` applies only to the first tab.
    private func openOwnCluster() async throws -> ConsoleStart {
        let options = try ClusterOptions.parse([])
        let directory = try options.stateDirectory(below: nil)
        guard directory.holdsCluster else {
            throw EngineError(
                status: 404,
                message:
                    "you have no simulated cluster yet: run skep without arguments to create one"
            )
        }
        let host = try await options.openHost(in: directory, name: "local")
        return await run.start(
            HostSession(host),
            on: screen,
            notes: host.notes,
            actions: ExternalOperationFile(directory).read()
        )
    }

    private func openDemo() async throws -> ConsoleStart {
        let options = try ClusterOptions.parse([])
        let directory = try options.stateDirectory(below: "demo")
        let actions = ExternalOperationFile(directory).read()
        let script = try await DemoScript(options, in: directory)
        let host = script.host
        let scenario = Task { await script.play() }
        let start = await run.start(
            HostSession(host),
            on: screen,
            notes: host.notes,
            actions: actions,
            demo: script,
            isForgotten: true
        ) {
            scenario.cancel()
        }
        var closing = start
        closing.end = {
            await start.end()
            directory.discard()
        }
        return closing
    }
}
