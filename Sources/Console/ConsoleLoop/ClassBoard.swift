package import Basics
package import Cells
import Console
import Localization

/// The trainer's screen, which shows each learner's progress and the time spent on the current
/// step.
///
/// The board is a value type with no I/O: it takes keys, draws a grid and returns actions.
package struct ClassBoard: Sendable {
    package struct Learner: Hashable, Sendable {
        package var name: String
        package var lesson: String
        /// The number of completed steps, and the total.
        package var step: Int
        package var steps: Int
        /// The time at which the last step was completed.
        package var since: WallTime
        /// The socket of the learner's cluster.
        package var socket: String

        package init(
            name: String,
            lesson: String,
            step: Int,
            steps: Int,
            since: WallTime,
            socket: String
        ) {
            self.name = name
            self.lesson = lesson
            self.step = step
            self.steps = steps
            self.since = since
            self.socket = socket
        }
    }

    package enum Request: Hashable, Sendable {
        /// Opens a learner's cluster.
        case open(Learner)
        case sendEverybody(to: Learner)
        case quit
    }

    /// A learner who makes no progress for this long may be stuck.
    private static let timeout = Duration.seconds(300)
    private static let barLimit = 20

    package var learners: [Learner] = []
    /// The result of the last action.
    package var notice = ""
    /// The command that learners run to join.
    package var invitation = ""
    /// Whether learners can join from other machines.
    package var isRemote = false
    /// The name of the trainer's lesson file, of which remote learners need a copy.
    package var lessonFile: String?
    private var chosen = ""

    package init() {}

    private var index: Int { learners.firstIndex { $0.name == chosen } ?? 0 }

    /// Handles a key.
    ///
    /// - Returns: the action to perform, if any.
    package mutating func press(_ key: Key) -> Request? {
        notice = ""
        if [.escape, .character("q"), .control("c")].contains(key) { return .quit }
        guard learners.indices.contains(index) else { return nil }
        switch key {
        case .up: chosen = learners[max(0, index - 1)].name
        case .down: chosen = learners[min(learners.count - 1, index + 1)].name
        case .enter: return .open(learners[index])
        case .character("s"): return .sendEverybody(to: learners[index])
        default: break
        }
        return nil
    }

    /// Draws the board into a grid of any size.
    package func view(size: Size, at now: WallTime) -> Grid {
        var grid = Grid(size: size)
        grid.write(LocalizedText("class").safe, row: 0, column: 1, role: .title)
        let first = drawInvitation(on: &grid)
        if learners.isEmpty {
            let message: LocalizedText = "no learners yet: learners connect with --join and --as"
            grid.write(message.safe, row: first, column: 1, role: .dim)
        }
        let names = learners.map { SafeText(sanitizing: $0.name) }
        let width = names.map(\.width).max() ?? 0
        let height = max(1, size.rows - first - 2)
        let top = max(0, index - height + 1)
        for (row, learner) in learners.enumerated().dropFirst(top).prefix(height) {
            let time = now - learner.since
            let isStuck = learner.step < learner.steps && time > Self.timeout
            let role: StyleRole = row == index ? .cursor : (isStuck ? .warn : .text)
            let line = row - top + first
            grid.write(names[row], row: line, column: 1, role: role)
            let end = grid.write(Self.bar(of: learner), row: line, column: width + 3, role: role)
            let minutes = max(0, time.components.seconds / 60)
            let step: LocalizedText =
                learner.step < learner.steps
                ? "step \(learner.step + 1) of \(learner.steps)" : "done"
            let message: LocalizedText = "\(learner.lesson), \(step), for \(minutes) min"
            grid.write(message.safe, row: line, column: end + 2, role: role)
        }
        grid.write(SafeText(sanitizing: notice), row: size.rows - 2, column: 1, role: .accent)
        let keys: LocalizedText =
            "enter view cluster · s move everyone to this step · q quit"
        grid.write(keys.safe, row: size.rows - 1, column: 1, role: .dim)
        return grid
    }

    /// Draws the join command and returns the next free row.
    private func drawInvitation(on grid: inout Grid) -> Int {
        guard !invitation.isEmpty else { return 2 }
        var message: LocalizedText =
            isRemote ? "to join from any machine, run:" : "to join on this machine, run:"
        if let lessonFile {
            message = "to join from any machine, copy \(lessonFile) to it and run:"
        }
        grid.write(message.safe, row: 1, column: 1, role: .dim)
        var row = 2
        for line in Self.wrap(invitation, width: grid.size.columns - 4) {
            grid.write(SafeText(sanitizing: line), row: row, column: 1, role: .accent)
            row += 1
        }
        return row + 1
    }

    /// Wraps a command before its options, with shell line continuations.
    private static func wrap(_ command: String, width: Int) -> [String] {
        var lines: [String] = []
        for (index, part) in command.split(separator: " --").enumerated() {
            let option = index == 0 ? String(part) : "--\(part)"
            if let last = lines.last, last.count + 1 + option.count <= width {
                lines[lines.count - 1] += " \(option)"
            } else {
                if !lines.isEmpty { lines[lines.count - 1] += " \\" }
                lines.append(option)
            }
        }
        return lines
    }

    private static func bar(of learner: Learner) -> SafeText {
        let reached = min(barLimit, max(0, learner.step))
        let left = min(barLimit - reached, max(0, learner.steps - learner.step))
        return SafeText(
            sanitizing: String(repeating: "●", count: reached) + String(repeating: "·", count: left)
        )
    }
}
