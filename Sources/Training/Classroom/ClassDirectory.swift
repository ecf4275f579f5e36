import Basics
package import ConsoleLoop
import EngineServer
import FoundationEssentials
import POSIX

/// The directory through which a trainer and learners on the same machine find each other.
///
/// It contains each learner's cluster sockets and a progress file. File permissions control access.
package struct ClassDirectory: Sendable {
    /// A trainer's request to move all learners to a lesson step.
    ///
    /// `call` is the request's unique ID.
    package struct StepChangeRequest: Hashable, Sendable {
        package let lesson: String
        package let step: Int
        package let call: String

        /// Parses untrusted fields, or returns `nil` if they are invalid.
        init?(_ fields: [String]) {
            guard fields.count == 3, let step = Int(fields[1]), ClassDirectory.steps.contains(step)
            else { return nil }
            (lesson, self.step, call) = (fields[0], step, fields[2])
        }

        var fields: [String] { [lesson, "\(step)", call] }
    }

    package let path: String

    private static let progress = ".progress"
    private static let call = "everybody"
    /// The valid range of step numbers, checked because other users can write to the directory.
    static let steps = 0...1_000

    package init(path: String) { self.path = path }

    /// Returns whether a name is safe to use as a file name and to display.
    package static func isName(_ name: String) -> Bool {
        (1...30).contains(name.count) && name != call
            && name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }
    }

    private func text(of file: String) -> String {
        let data = FileManager.default.contents(atPath: "\(path)/\(file)") ?? Data()
        return String(decoding: data.prefix(1_000), as: UTF8.self)
    }

    private func write(_ fields: [String], to file: String) throws {
        let line = fields.joined(separator: " ") + "\n"
        try line.write(toFile: "\(path)/\(file)", atomically: true, encoding: .utf8)
    }

    // MARK: - Learner side

    /// Writes a learner's progress and the socket of the learner's cluster.
    package func report(_ learner: ClassBoard.Learner) throws {
        try write(
            [
                learner.lesson, "\(learner.step)", "\(learner.steps)",
                "\(learner.since.nanoseconds)", learner.socket,
            ],
            to: learner.name + Self.progress
        )
    }

    /// Returns the socket of the learner's most recent lesson, or `nil` if there is none.
    package func lastSocket(of name: String) -> String? {
        text(of: name + Self.progress).split(whereSeparator: \.isWhitespace).last.map(String.init)
    }

    package func leave(_ name: String) {
        try? FileManager.default.removeItem(atPath: "\(path)/\(name)\(Self.progress)")
    }

    /// Returns whether a learner with an open lesson already uses the name.
    package func isTaken(_ name: String) -> Bool {
        learners().contains { $0.name == name && SocketFile.isInUse(socket(of: $0)) }
    }

    /// Returns the trainer's latest request to move to a step, or `nil` if there is none.
    package func stepChange() -> StepChangeRequest? {
        StepChangeRequest(
            text(of: Self.call).split(whereSeparator: \.isWhitespace).map(String.init)
        )
    }

    // MARK: - Trainer side

    /// Creates the directory with owner-only permissions if it does not exist.
    package func open() throws {
        try FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
    }

    package func socket(of learner: ClassBoard.Learner) -> String { "\(path)/\(learner.socket)" }

    /// Returns the learners, except those whose process is known to have exited.
    ///
    /// Another user's lock cannot be tested, so those learners are always included.
    package func present() -> [ClassBoard.Learner] {
        learners().filter { learner in
            let socket = socket(of: learner)
            return !FileManager.default.isReadableFile(atPath: socket + ".lock")
                || SocketFile.isInUse(socket)
        }
    }

    /// Returns all learners that have reported progress, sorted by name.
    package func learners() -> [ClassBoard.Learner] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.sorted().filter { $0.hasSuffix(Self.progress) }.compactMap { file in
            let fields = text(of: file).split(whereSeparator: \.isWhitespace).map(String.init)
            guard fields.count == 5, let step = Int(fields[1]), let steps = Int(fields[2]),
                Self.steps.contains(step), Self.steps.contains(steps),
                let time = Int64(fields[3]), !fields[4].contains("/")
            else { return nil }
            return ClassBoard.Learner(
                name: String(file.dropLast(Self.progress.count)),
                lesson: fields[0],
                step: step,
                steps: steps,
                since: WallTime(nanoseconds: time),
                socket: fields[4]
            )
        }
    }

    package func send(everybodyTo learner: ClassBoard.Learner) throws {
        try write(
            [learner.lesson, "\(learner.step)", "\(WallTime.now.nanoseconds)"],
            to: Self.call
        )
    }

    /// Writes a request received from a remote trainer.
    func pass(on stepChange: StepChangeRequest) throws {
        try write(stepChange.fields, to: Self.call)
    }
}
