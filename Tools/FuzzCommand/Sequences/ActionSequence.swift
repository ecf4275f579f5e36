import Agreement
import ProgramKit

/// A cluster and the actions on it, written as `database past; stop start`.
struct ActionSequence: Hashable, Sendable, CustomStringConvertible {
    enum Start: String, CaseIterable, Sendable {
        case new
        /// The cluster has old crashes, a repaired release, an earlier stop and a second copy.
        case past
        /// The same, and the user presses a key for each action that has one.
        case keys
    }

    let stack: SequenceStack
    let start: Start
    var actions: [UserAction] = []
    /// What happens to the last action.
    var interference: Interference?

    var description: String {
        let words = actions.map(\.rawValue) + [interference?.description].compactMap(\.self)
        return (["\(stack) \(start);"] + words).joined(separator: " ")
    }
}

extension ActionSequence {
    init(_ text: String) throws {
        var words = text.split(whereSeparator: " ;".contains).map(String.init)
        let interference = words.last.flatMap(Interference.init)
        if interference != nil { words.removeLast() }
        let actions = words.dropFirst(2).compactMap(UserAction.init)
        guard words.count == actions.count + 2, let stack = SequenceStack(rawValue: words[0]),
            let start = Start(rawValue: words[1])
        else {
            throw ProgramError(
                """
                invalid sequence "\(text)": write "STACK new|past|keys; ACTION... [INTERFERENCE@WRITE]". \
                Stacks: \(SequenceStack.allCases.map(\.rawValue).joined(separator: ", ")). \
                Actions: \(UserAction.allCases.map(\.rawValue).joined(separator: ", ")). \
                Interferences: \(Interference.Kind.allCases.map(\.rawValue).joined(separator: ", ")).
                """
            )
        }
        self.init(stack: stack, start: start, actions: actions, interference: interference)
    }
}

/// Something that happens directly after one of a command's writes, written as `kill-resume@2`.
struct Interference: Hashable, Sendable, CustomStringConvertible {
    enum Kind: String, CaseIterable, Sendable {
        /// skep dies without any cleanup, and the user later resumes or cancels its operation.
        case killResume = "kill-resume"
        case killCancel = "kill-cancel"
        /// The swarm has applied the write, but skep gets an error, as during an election.
        case lostResponse = "lost-response"
        /// Another client adds a label to the service.
        case dockerLabel = "docker-label"
    }

    let kind: Kind
    /// Counted from 1, including the writes of skep's records.
    let write: Int

    var description: String { "\(kind.rawValue)@\(write)" }
}

extension Interference {
    init?(_ text: String) {
        guard let match = text.wholeMatch(of: #/(.+)@(\d+)/#),
            let kind = Kind(rawValue: String(match.1)), let write = Int(match.2)
        else { return nil }
        self.init(kind: kind, write: write)
    }
}
