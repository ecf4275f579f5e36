/// A version of the Engine API, such as 1.44.
struct EngineVersion: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The newest version that skep supports: Docker 29.7 (moby: api/docs/CHANGELOG.md).
    static let newest = EngineVersion(minor: 56)
    /// The oldest version that skep supports: Docker 20.10.
    static let oldest = EngineVersion(minor: 41)

    var major = 1
    var minor: Int

    init(minor: Int) { self.minor = minor }

    /// Parses a version such as `1.44`, or returns `nil` if the text is invalid.
    init?(_ text: String) {
        let numbers = text.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
        guard numbers.count == 2, let major = numbers[0], let minor = numbers[1] else { return nil }
        self.major = major
        self.minor = minor
    }

    static func < (lhs: Self, rhs: Self) -> Bool {
        (lhs.major, lhs.minor) < (rhs.major, rhs.minor)
    }

    var description: String { "\(major).\(minor)" }

    /// Chooses the API version to use with an engine.
    ///
    /// This is the newest version that both sides support. An update in an older version than the
    /// engine's clears the fields that the older version lacks, such as a service's `SwapBytes`
    /// before 1.52.
    ///
    /// - Parameters:
    ///   - newest: the newest version that the engine supports.
    ///   - oldest: the oldest version that the engine supports, if known.
    /// - Returns: the version, or `nil` if the engine is too old.
    static func common(newest: EngineVersion, oldest: EngineVersion?) -> EngineVersion? {
        guard newest >= Self.oldest else { return nil }
        // If the engine supports no version that skep knows, its oldest version is the closest
        // match.
        return max(min(newest, Self.newest), oldest ?? Self.oldest)
    }
}
