import Basics
import Classroom
import Console
import ConsoleLoop
import EngineServer
import Lessons

/// A learner's part in a class, with one lesson.
struct ClassSeat: Sendable {
    let folder: ClassFolder
    let name: String
    /// The socket's name: each lesson that is opened has its own.
    let socket: String
    /// The way to a trainer on another machine, who sees the folder's content through it.
    let link: ClassLink?

    init(folder: ClassFolder, name: String, link: ClassLink? = nil) {
        self.folder = folder
        self.name = name
        self.link = link
        // A folder of one's own is no place for names, and a socket's path must be short.
        let owner = link == nil ? name : "lesson"
        socket = "\(owner)-\(WallTime.current.nanoseconds / 1_000_000 % 1_000_000).sock"
    }

    /// Another seat for the next lesson.
    var next: ClassSeat { ClassSeat(folder: folder, name: name, link: link) }

    /// Where the trainer looks on; who comes from another machine may do no more than that.
    func listener() throws -> EngineServer.Listener {
        let address = try ServeAddress.parse("unix://\(folder.path)/\(socket)")
        return EngineServer.Listener(address, isReadOnly: link != nil)
    }

    func tell(_ lesson: Lesson, reached step: Int) {
        let learner = ClassBoard.Learner(
            name: name,
            lesson: lesson.name,
            step: step,
            steps: lesson.steps.count,
            since: .current,
            socket: socket
        )
        // Who cannot be seen by the trainer learns all the same.
        try? folder.tell(learner)
    }

    /// Whether this is the lesson that the learner was at last, of several that are open.
    private var isLast: Bool { folder.lastSocket(of: name).map { $0 == socket } ?? true }

    /// Tells no more how far the learner is, unless that is about another lesson by now.
    func leave() {
        if isLast { folder.leave(name) }
    }

    /// Waits for the trainer, who may send everybody to a step.
    func follow(_ post: @escaping ConsoleLoop.Post) async {
        var last = folder.summons()?.call
        while (try? await Task.sleep(for: .seconds(1))) != nil {
            if isLast, let news = link?.news() { post(notice(of: news)) }
            guard let next = folder.summons(), next.call != last else { continue }
            last = next.call
            // Each lesson that is open follows, but one new tab is enough.
            guard isLast else { continue }
            post(.lesson(.sent(lesson: next.lesson, step: next.step)))
        }
    }

    private func notice(of state: ClassLink.State) -> ConsoleMessage {
        let (words, severity): (LocalizedText, Severity) =
            switch state {
            case .joined: ("your trainer sees how far you are", .success)
            case .unreachable:
                ("your trainer cannot be reached: go on, skep keeps trying", .warning)
            case .stranger:
                ("this is not the trainer whose code you have: ask for the line again", .failure)
            case .refused(.nameTaken):
                (
                    "somebody else is called \(name) in this class: take another name with --as",
                    .failure
                )
            case .refused(.uninvited):
                ("the class does not know your code: ask for the line again", .failure)
            case .refused(.otherVersion):
                ("your trainer has another version of skep: you are not seen", .failure)
            }
        return .notice(words.safe, severity)
    }
}
