import Basics
import Cells
import Classroom
import Console
import ConsoleLoop
import Curses
import EngineClient
import EngineServer
import Localization
import POSIX
import Procedures

// The trainer's side of a class.
extension ConsoleRun {
    /// Shows the learners' progress until the trainer quits.
    ///
    /// `lesson` is the lesson in the join command, as the trainer typed it.
    func watch(_ directory: ClassDirectory, lesson: String, isFile: Bool) async throws {
        do {
            try directory.open()
        } catch {
            throw RunError("cannot create the class: \(errorText(error))")
        }
        var board = ClassBoard()
        let path =
            isFile && !lesson.hasPrefix("/")
            ? StandardOutput.currentDirectory + "/" + lesson : lesson
        board.invitation =
            "skep learn \(ShellQuoting.quoted(path)) --join \(ShellQuoting.quoted(directory.path)) --as NAME"
        let gate = ClassGate(directory: directory)
        if let listen = options.serving.listen {
            let address = try ServeAddress.parse(listen, isSecured: true)
            do {
                // Other machines have their own copy of the file.
                let name = lesson.split(separator: "/").last.map(String.init) ?? lesson
                board.invitation = try await gate.start(at: address).line(
                    lesson: ShellQuoting.quoted(name)
                )
                board.isRemote = true
                board.lessonFile = isFile ? name : nil
            } catch {
                throw RunError(error)
            }
        }
        do {
            while let learner = try await choice(on: &board, of: directory) {
                var run = self
                run.options.view.readOnly.isSet = true
                run.watched = (learner.name, directory)
                do {
                    let socket = directory.socket(of: learner)
                    try await run.open([try await EngineChoice(socket).attach()], address: socket)
                } catch {
                    board.notice = "\(learner.name): \(error)"
                }
            }
        } catch {
            await gate.stop()
            throw error
        }
        await gate.stop()
    }

    /// Makes a tab with the watched learner's cluster follow them, because each lesson has its own socket.
    func followingLearner(_ start: ConsoleStart, at address: String) -> ConsoleStart {
        guard let (name, directory) = watched, address.hasPrefix(directory.path) else {
            return start
        }
        var start = start
        start.watch = { [watch = start.watch] post in
            async let _ = watch(post)
            while (try? await Task.sleep(for: .seconds(1))) != nil {
                let socket = directory.present().first { $0.name == name }.map(directory.socket)
                if let socket, socket != address { return post(.lesson(.moved(to: socket))) }
            }
        }
        return start
    }

    /// Shows the class board until the trainer selects a learner.
    ///
    /// Returns `nil` if the trainer quits.
    private func choice(
        on board: inout ClassBoard,
        of directory: ClassDirectory
    ) async throws -> ClassBoard.Learner? {
        let screen = try openScreen(theme: try loadTheme(for: "class"))
        defer { screen.close() }
        // Learners report progress by writing files, so refresh the board on a timer.
        let (events, sink) = AsyncStream.makeStream(of: InputEvent?.self)
        let keys = Task { for await event in screen.events { sink.yield(event) } }
        let clock = Task {
            while (try? await Task.sleep(for: .seconds(1))) != nil { sink.yield(nil) }
        }
        defer {
            keys.cancel()
            clock.cancel()
        }
        board.learners = directory.present()
        show(board, on: screen)
        for await event in events {
            switch event {
            case .key(let key)?:
                switch board.press(key) {
                case .open(let learner)?: return learner
                case .quit?: return nil
                case .sendEverybody(let learner)?:
                    do {
                        try directory.send(everybodyTo: learner)
                        board.notice =
                            "sent all learners to step \(learner.step + 1) of \(learner.lesson)"
                    } catch {
                        board.notice = "\(error)"
                    }
                case nil: break
                }
            case .endOfInput?: return nil
            default: break
            }
            board.learners = directory.present()
            show(board, on: screen)
        }
        return nil
    }

    private func show(_ board: ClassBoard, on screen: CursesScreen) {
        Wording.$language.withValue(language) {
            screen.show(board.view(size: screen.size, at: .now))
        }
    }
}
