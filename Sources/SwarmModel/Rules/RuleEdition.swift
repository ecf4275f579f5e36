/// Which edition of the rules a cluster lives by.
///
/// A journal is told again from a snapshot on, and names what it changes by ids, which hang on all that
/// was drawn before. So what was written down under one edition is told by that edition; a cluster goes
/// over to the newest when it is opened. A rule that a stored cluster may see at work is changed here,
/// with a new edition.
package enum RuleEdition: Int, Codable, Comparable, Sendable {
    /// Task specs are compared by what is in them.
    case first = 1
    /// They are compared as managers do, an empty block and none being two things; and branches of a
    /// spread are asked in another order each time.
    case second = 2
    /// Containers carry their commands out, as far as the shell knows them; and nodes reject mounts
    /// whose paths cannot be.
    case third = 3

    package static let newest = third

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}
