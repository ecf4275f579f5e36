import ProgramKit

/// A cluster and the actions on it, written as `database past; stop start`.
struct ActionSequence: Hashable, Sendable, CustomStringConvertible {
    let stack: SequenceStack
    /// Whether the cluster starts with old crashes, a repaired release, an earlier stop and a second copy.
    let hasPast: Bool
    var actions: [SequenceAction] = []

    var description: String {
        "\(stack) \(hasPast ? "past" : "new");" + actions.map { " " + $0.rawValue }.joined()
    }
}

extension ActionSequence {
    init(_ text: String) throws {
        let words = text.split(whereSeparator: " ;".contains).map(String.init)
        let actions = words.dropFirst(2).compactMap(SequenceAction.init)
        guard words.count == actions.count + 2, let stack = SequenceStack(rawValue: words[0]),
            ["new", "past"].contains(words[1])
        else {
            throw ProgramError(
                """
                invalid sequence "\(text)": write "STACK new|past; ACTION...". \
                Stacks: \(SequenceStack.allCases.map(\.rawValue).joined(separator: ", ")). \
                Actions: \(SequenceAction.allCases.map(\.rawValue).joined(separator: ", ")).
                """
            )
        }
        self.init(stack: stack, hasPast: words[1] == "past", actions: actions)
    }
}
