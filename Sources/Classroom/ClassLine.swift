import Ciphers
import SwarmModel

/// The lines that learners and their trainer exchange: words with a space between them.
///
///     learner   skep-class-1 SECRET join NAME SEAT     skep-class-1 SECRET show TOKEN
///     trainer   welcome, or: no REASON                 welcome, and then the bytes of a visitor
///     learner   at LESSON STEP STEPS AGE SOCKET, or: away
///     trainer   here [LESSON STEP CALL]                open TOKEN SOCKET, at any time
enum ClassLine {
    static let greeting = "skep-class-1"
    static let join = "join"
    static let show = "show"
    static let welcome = "welcome"
    static let no = "no"
    static let here = "here"
    static let open = "open"
    static let away = "away"
    private static let at = "at"

    /// What nobody can guess.
    static func token() -> String {
        Base36.text(of: Array(AESGCM.newKey().prefix(16)), length: 25)
    }

    /// How far a learner is.
    struct Place: Hashable, Sendable {
        var lesson: String
        var step: Int
        var steps: Int
        /// Since the last step was reached: two machines' clocks may differ.
        var age: Duration
        var socket: String

        init(lesson: String, step: Int, steps: Int, age: Duration, socket: String) {
            self.lesson = lesson
            self.step = step
            self.steps = steps
            self.age = age
            self.socket = socket
        }

        /// Reads what ``words`` are; `nil` for anything else.
        init?(_ words: [String]) {
            guard words.count == 6, words[0] == ClassLine.at, words[1].utf8.count <= 100,
                let step = Int(words[2]), let steps = Int(words[3]),
                ClassFolder.steps.contains(step), ClassFolder.steps.contains(steps),
                let seconds = Int(words[4]), (0...10_000_000).contains(seconds),
                ClassLine.isSocket(words[5])
            else { return nil }
            self.init(
                lesson: words[1],
                step: step,
                steps: steps,
                age: .seconds(seconds),
                socket: words[5]
            )
        }

        var words: [String] {
            let seconds = min(max(0, age.components.seconds), 10_000_000)
            return [ClassLine.at, lesson, "\(step)", "\(steps)", "\(seconds)", socket]
        }
    }

    /// Whether a word can be a socket's in a learner's folder, and nothing outside it.
    static func isSocket(_ word: String) -> Bool {
        word.utf8.count <= 60 && word.hasSuffix(".sock") && !word.contains("/")
            && !word.hasPrefix(".")
    }
}

/// Why a learner is not let in.
package enum ClassRefusal: String, Sendable {
    /// The secret is not this class's.
    case uninvited
    /// Somebody else has the name.
    case nameTaken = "name"
    /// The two programs do not understand each other.
    case otherVersion = "version"
}
