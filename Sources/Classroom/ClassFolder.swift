import Basics
package import ConsoleLoop
import EngineServer
import FoundationEssentials

/// The folder through which a trainer and the learners on one machine find each other.
///
/// Each learner has sockets there, at which the lessons' clusters answer, and a line about how far one is.
/// Who has no right to the folder sees nothing of it.
package struct ClassFolder: Sendable {
    /// The step that a trainer has sent everybody to, and which call that was.
    package struct Summons: Hashable, Sendable {
        package let lesson: String
        package let step: Int
        package let call: String

        /// Reads words that others have written; `nil` if they are no summons.
        init?(_ words: [String]) {
            guard words.count == 3, let step = Int(words[1]), ClassFolder.steps.contains(step)
            else { return nil }
            (lesson, self.step, call) = (words[0], step, words[2])
        }

        var words: [String] { [lesson, "\(step)", call] }
    }

    package let path: String

    private static let progress = ".progress"
    private static let call = "everybody"
    /// What a line may say of steps: others write there, too.
    static let steps = 0...1_000

    package init(path: String) { self.path = path }

    /// Whether a name can be a file's, and is shown as it is.
    package static func isName(_ name: String) -> Bool {
        (1...30).contains(name.count) && name != call
            && name.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }
    }

    private func text(of file: String) -> String {
        let data = FileManager.default.contents(atPath: "\(path)/\(file)") ?? Data()
        return String(decoding: data.prefix(1_000), as: UTF8.self)
    }

    private func write(_ words: [String], to file: String) throws {
        let line = words.joined(separator: " ") + "\n"
        try line.write(toFile: "\(path)/\(file)", atomically: true, encoding: .utf8)
    }

    // MARK: - The learner's side

    /// Tells how far a learner is, and at which socket the cluster answers.
    package func tell(_ learner: ClassBoard.Learner) throws {
        try write(
            [
                learner.lesson, "\(learner.step)", "\(learner.steps)",
                "\(learner.since.nanoseconds)", learner.socket,
            ],
            to: learner.name + Self.progress
        )
    }

    /// The socket of the lesson that a learner was at last; `nil` if there is none.
    package func lastSocket(of name: String) -> String? {
        text(of: name + Self.progress).split(whereSeparator: \.isWhitespace).last.map(String.init)
    }

    package func leave(_ name: String) {
        try? FileManager.default.removeItem(atPath: "\(path)/\(name)\(Self.progress)")
    }

    /// Whether somebody else has a name whose lesson is open.
    package func isTaken(_ name: String) -> Bool {
        learners().contains { $0.name == name && SocketFile.isInUse(socket(of: $0)) }
    }

    /// Where the trainer has sent everybody last; `nil` if there was nothing of the kind.
    package func summons() -> Summons? {
        Summons(text(of: Self.call).split(whereSeparator: \.isWhitespace).map(String.init))
    }

    // MARK: - The trainer's side

    /// Makes the folder, for its owner only, unless there is one.
    package func open() throws {
        try FileManager.default.createDirectory(
            atPath: path,
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
    }

    package func socket(of learner: ClassBoard.Learner) -> String { "\(path)/\(learner.socket)" }

    /// Without those who are known to have ended without a word; another user's lock cannot be tried.
    package func present() -> [ClassBoard.Learner] {
        learners().filter { learner in
            let socket = socket(of: learner)
            return !FileManager.default.isReadableFile(atPath: socket + ".lock")
                || SocketFile.isInUse(socket)
        }
    }

    /// Everybody who has told how far one is, by name.
    package func learners() -> [ClassBoard.Learner] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.sorted().filter { $0.hasSuffix(Self.progress) }.compactMap { file in
            let words = text(of: file).split(whereSeparator: \.isWhitespace).map(String.init)
            guard words.count == 5, let step = Int(words[1]), let steps = Int(words[2]),
                Self.steps.contains(step), Self.steps.contains(steps),
                let time = Int64(words[3]), !words[4].contains("/")
            else { return nil }
            return ClassBoard.Learner(
                name: String(file.dropLast(Self.progress.count)),
                lesson: words[0],
                step: step,
                steps: steps,
                since: WallTime(nanoseconds: time),
                socket: words[4]
            )
        }
    }

    package func send(everybodyTo learner: ClassBoard.Learner) throws {
        try write(
            [learner.lesson, "\(learner.step)", "\(WallTime.current.nanoseconds)"],
            to: Self.call
        )
    }

    /// Passes on what a trainer elsewhere has said.
    func pass(on summons: Summons) throws { try write(summons.words, to: Self.call) }
}
