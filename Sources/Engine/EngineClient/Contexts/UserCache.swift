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

    /// Returns `nil` if the file is missing or invalid.
    package static func read<Value: Decodable>(_ type: Value.Type, from file: URL?) -> Value? {
        guard let file, let data = try? Data(contentsOf: file) else { return nil }
        return try? JSONDecoder().decode(type, from: data)
    }

    /// Writes the file if possible.
    package static func write(_ value: some Encodable, to file: URL?) {
        guard let file else { return }
        makeDirectory(for: file)
        try? JSONEncoder().encode(value).write(to: file, options: .atomic)
    }

    package static func makeDirectory(for file: URL) {
        try? FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(),
            withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700]
        )
    }
}
