import Basics
import Classroom
import Console
import ConsoleLoop
import EngineServer
import Lessons
import Localization
import POSIX

/// A learner's membership in a class, for one lesson.
struct ClassSeat: Sendable {
    let directory: ClassDirectory
    let name: String
    /// The socket's file name, which is unique to each open lesson.
    let socket: String
    /// The connection that shares the directory's contents with a remote trainer.
    let link: ClassLink?

    init(directory: ClassDirectory, name: String, link: ClassLink? = nil) {
        self.directory = directory
        self.name = name
        self.link = link
        // Omit the learner's name for a remote class, whose directory is private, because socket
        // paths must be short.
        let owner = link == nil ? name : "lesson"
        socket = "\(owner)-\(WallTime.now.nanoseconds / 1_000_000 % 1_000_000).sock"
    }

    /// The same class membership with a new socket name, for the next lesson.
    var next: ClassSeat { ClassSeat(directory: directory, name: name, link: link) }

    /// Returns the listener that the trainer connects to.
    ///
    /// It is read-only for a remote trainer.
    func listener() throws -> EngineServer.Listener {
        let address = try ServeAddress.parse("unix://\(directory.path)/\(socket)")
        return EngineServer.Listener(address, isReadOnly: link != nil)
    }

    func report(_ lesson: Lesson, reached step: Int) {
        let learner = ClassBoard.Learner(
            name: name,
            lesson: lesson.name,
            step: step,
            steps: lesson.steps.count,
            since: .now,
            socket: socket
        )
        // The lesson continues even if the progress cannot be reported.
        try? directory.report(learner)
    }

    /// Whether this is the learner's most recently active lesson.
    private var isLast: Bool { directory.lastSocket(of: name).map { $0 == socket } ?? true }

    /// Removes the learner's progress entry, unless it now belongs to another lesson.
    func leave() {
        if isLast { directory.leave(name) }
    }

    /// Polls for the trainer's requests to send all learners to a step.
    func follow(_ post: @escaping ConsoleLoop.Post) async {
        var last = directory.stepChange()?.call
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            if isLast, let event = link?.event() { post(notice(of: event)) }
            guard let next = directory.stepChange(), next.call != last else { continue }
            last = next.call
            // Every open lesson polls, but only one of them should open a tab.
            guard isLast else { continue }
            post(.lesson(.sent(lesson: next.lesson, step: next.step)))
        }
    }

    private func notice(of state: ClassLink.State) -> ConsoleMessage {
        let (message, severity): (LocalizedText, Severity) =
            switch state {
            case .joined: ("your trainer can see your progress", .success)
            case .unreachable:
                ("your trainer is unreachable: you can continue while skep retries", .warning)
            case .stranger:
                ("this trainer does not match your code: ask for the join command again", .failure)
            case .refused(.nameTaken):
                (
                    "the name \(name) is already used in this class: choose another with --as",
                    .failure
                )
            case .refused(.uninvited):
                ("the class rejected your code: ask for the join command again", .failure)
            case .refused(.otherVersion):
                ("your trainer uses another version of skep and cannot see your progress", .failure)
            }
        return .notice(message.safe, severity)
    }
}
