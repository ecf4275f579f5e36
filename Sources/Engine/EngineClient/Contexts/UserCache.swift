package import FoundationEssentials

/// The directory for what skep remembers between runs, and can do without.
package enum UserCache {
    /// Returns `nil` if the user has no home directory.
    package static func file(_ name: String, in environment: [String: String]) -> URL? {
        let directories = [
            environment["XDG_CACHE_HOME"], environment["HOME"].map { $0 + "/.cache" },
        ]
        return directories.compactMap(\.self).first { $0.hasPrefix("/") }
            .map { URL(filePath: "\($0)/skep/\(name)") }
    }
}
