import Basics
import ClusterSession
import SwarmModel
import Synchronization

/// Prints each line of a task's log once, however often the log is read.
final class TaskOutput: Sendable {
    /// The time of a stream's last line, and how many lines have that time.
    private struct Position: Comparable {
        var moment = Moment(nanoseconds: .min)
        var count = 0

        mutating func advance(to next: Moment) {
            count = next > moment ? 1 : count + 1
            moment = max(moment, next)
        }

        static func < (left: Self, right: Self) -> Bool {
            (left.moment, left.count) < (right.moment, right.count)
        }
    }

    private let task: TaskID
    private let session: any ClusterSession
    private let frontEnd: any FrontEnd
    private let printed = Mutex<[LogLine.Stream: Position]>([:])
    private let lastErrorLine = Mutex("")

    init(of task: TaskID, in session: any ClusterSession, to frontEnd: any FrontEnd) {
        self.task = task
        self.session = session
        self.frontEnd = frontEnd
    }

    /// The last line of stderr.
    var lastError: String { lastErrorLine.withLock { $0 } }

    func print(follows: Bool) async {
        let known = printed.withLock { $0 }
        var read: [LogLine.Stream: Position] = [:]
        for await lines in await session.logs(
            LogRequest(target: .task(task), follow: follows, tail: nil)
        ) {
            let new = lines.filter { line in
                read[line.stream, default: Position()].advance(to: line.moment)
                return read[line.stream, default: Position()]
                    > known[line.stream, default: Position()]
            }
            if let line = new.last(where: { $0.stream == .stderr }) {
                lastErrorLine.withLock { $0 = line.text }
            }
            frontEnd.write(output: new)
        }
        printed.withLock { $0.merge(read, uniquingKeysWith: max) }
    }
}
