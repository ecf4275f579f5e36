import Ciphers
import SwarmModel

/// The protocol between learners and their trainer, which consists of lines of space-separated
/// fields.
///
/// A visitor is a client of a learner's cluster, such as the trainer's console.
///
///     learner   skep-class-1 SECRET join NAME SEAT     skep-class-1 SECRET show TOKEN
///     trainer   welcome, or: no REASON                 welcome, and then the bytes of a visitor
///     learner   at LESSON STEP STEPS AGE SOCKET, or: away
///     trainer   here [LESSON STEP CALL]                open TOKEN SOCKET, at any time
///
/// A learner with a ``ShortCode`` first gets the secret on a connection of its own:
///
///     learner   skep-class-1 PROOF exchange -
///     trainer   welcome SEED CODE, or: no REASON
enum ClassLine {
    static let greeting = "skep-class-1"
    static let join = "join"
    static let exchange = "exchange"
    static let show = "show"
    static let welcome = "welcome"
    static let no = "no"
    static let here = "here"
    static let open = "open"
    static let away = "away"
    private static let at = "at"

    /// Returns an unguessable random token.
    static func token() -> String {
        Base36.text(of: Array(AESGCM.newKey().prefix(16)), length: 25)
    }

    /// A learner's progress.
    struct Location: Hashable, Sendable {
        var lesson: String
        var step: Int
        var steps: Int
        /// The time since the last step was completed.
        ///
        /// It is a duration because the machines' clocks may differ.
        var age: Duration
        var socket: String

        init(lesson: String, step: Int, steps: Int, age: Duration, socket: String) {
            self.lesson = lesson
            self.step = step
            self.steps = steps
            self.age = age
            self.socket = socket
        }

        /// Parses the format of ``words``, or returns `nil` if it is invalid.
        init?(_ fields: [String]) {
            guard fields.count == 6, fields[0] == ClassLine.at, fields[1].utf8.count <= 100,
                let step = Int(fields[2]), let steps = Int(fields[3]),
                ClassDirectory.steps.contains(step), ClassDirectory.steps.contains(steps),
                let seconds = Int(fields[4]), (0...10_000_000).contains(seconds),
                ClassLine.isSocket(fields[5])
            else { return nil }
            self.init(
                lesson: fields[1],
                step: step,
                steps: steps,
                age: .seconds(seconds),
                socket: fields[5]
            )
        }

        var fields: [String] {
            let seconds = min(max(0, age.components.seconds), 10_000_000)
            return [ClassLine.at, lesson, "\(step)", "\(steps)", "\(seconds)", socket]
        }
    }

    /// Returns whether a field is a valid socket name that cannot escape the learner's directory.
    static func isSocket(_ word: String) -> Bool {
        word.utf8.count <= 60 && word.hasSuffix(".sock") && !word.contains("/")
            && !word.hasPrefix(".")
    }
}

/// The reason that a learner is rejected.
package enum ClassRejection: String, Sendable {
    /// The secret does not match this class.
    case uninvited
    /// Another learner uses the name.
    case nameTaken = "name"
    /// The protocol versions are incompatible.
    case otherVersion = "version"
}
