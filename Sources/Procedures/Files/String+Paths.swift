import FoundationEssentials

extension String {
    /// The path that stands for stdin or stdout.
    package static let standardStream = "-"

    /// The path with the home directory instead of a leading `~/`.
    package var expandingHome: String {
        guard hasPrefix("~/"), let home = ProcessInfo.processInfo.environment["HOME"] else {
            return self
        }
        return home + dropFirst()
    }
}
