import Cells
import Reports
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

    /// Returns the read-only listener that the trainer connects to.
    func listener() throws -> EngineServer.Listener {
        let address = try ServeAddress.parse("unix://\(directory.path)/\(socket)")
        return EngineServer.Listener(address, isReadOnly: true)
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
        var shown: ClassLink.State?
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            if let state = link?.current, state != shown {
                shown = state
                post(.lesson(.notJoined(state == .joined ? nil : text(of: state))))
            }
            if isLast, link?.event() == .joined { post(.notice(text(of: .joined).safe, .success)) }
            guard let next = directory.stepChange(), next.call != last else { continue }
            last = next.call
            // Every open lesson polls, but only one of them should open a tab.
            guard isLast else { continue }
            post(.lesson(.sent(lesson: next.lesson, step: next.step)))
        }
    }

    private func text(of state: ClassLink.State) -> LocalizedText {
        switch state {
        case .joined: "your trainer can see your progress"
        case .unreachable: "your trainer is unreachable: you can continue while skep retries"
        case .stranger: "this trainer does not match your code: ask for the join command again"
        case .refused(.nameTaken):
            "the name \(name) is already used in this class: choose another with --as"
        case .refused(.uninvited): "the class rejected your code: ask for the join command again"
        case .refused(.otherVersion):
            "your trainer uses another version of skep and cannot see your progress"
        }
    }
}
