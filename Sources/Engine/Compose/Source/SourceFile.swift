/// The path and contents of a file that was read.
package struct SourceFile: Hashable, Sendable {
    /// The path as the user wrote it; `-` for stdin.
    package var path: String
    package var bytes: [UInt8]

    package init(path: String, bytes: [UInt8]) {
        self.path = path
        self.bytes = bytes
    }

    package init(path: String, text: String) {
        self.init(path: path, bytes: Array(text.utf8))
    }
}

/// A location in a source file.
///
/// Lines and columns start at 1. Columns count Unicode scalars.
package struct FileLocation: Hashable, Sendable {
    package var file: String
    package var line: Int
    package var column = 1
}

/// Reads a file that a Compose file refers to: a config, a secret or an `env_file`.
///
/// The path is already resolved against the project directory.
package typealias ComposeFileReader = (_ path: String) throws(UnreadableFile) -> [UInt8]

/// A user-facing error for a file that could not be read.
package struct UnreadableFile: Error, Hashable, Sendable {
    package var reason: String
    package init(reason: String) { self.reason = reason }

    var isMissing: Bool { reason.hasSuffix("no such file or directory") }
}

/// Lexical path operations that do not access the file system.
enum FilePath {
    /// Returns the directory of a file, or an empty string for a bare name in the working
    /// directory.
    static func directory(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "" }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// Resolves a path against a directory and normalizes it.
    ///
    /// An absolute path ignores the directory.
    static func join(_ directory: String, _ path: String) -> String {
        if path.hasPrefix("/") || directory.isEmpty { return cleaned(path) }
        return cleaned(directory + "/" + path)
    }

    /// Resolves a relative path against a directory, and returns an absolute path exactly as
    /// written.
    static func absolute(_ path: String, in directory: String) -> String {
        path.hasPrefix("/") ? path : join(directory, path)
    }

    /// Removes `.` and repeated slashes, and resolves every `..` that follows a directory name.
    private static func cleaned(_ path: String) -> String {
        var parts: [Substring] = []
        for part in path.split(separator: "/") where part != "." {
            if part == "..", let last = parts.last, last != ".." {
                parts.removeLast()
            } else if part != ".." || !path.hasPrefix("/") {
                parts.append(part)
            }
        }
        let joined = parts.joined(separator: "/")
        if path.hasPrefix("/") { return "/" + joined }
        return joined.isEmpty ? "." : joined
    }
}

/// Handles paths for Windows nodes on other operating systems.
enum WindowsPath {
    /// Returns whether a path starts with a drive or a server, such as `C:\data` or
    /// `\\server\share\data`.
    ///
    /// - Source: docker/cli `cli/compose/loader/windows_path.go`.
    static func isAbsolute(_ path: String) -> Bool {
        let bytes = Array(path.utf8)
        let length = volumeLength(of: bytes)
        return length > 0 && length < bytes.count && isSlash(bytes[length])
    }

    private static func isSlash(_ byte: UInt8) -> Bool {
        byte == UInt8(ascii: "\\") || byte == UInt8(ascii: "/")
    }

    private static func volumeLength(of path: [UInt8]) -> Int {
        guard path.count >= 2 else { return 0 }
        if path[1] == UInt8(ascii: ":"), (65...90).contains(path[0] & 0xDF) { return 2 }
        let dot = UInt8(ascii: ".")
        guard path.count >= 5, isSlash(path[0]), isSlash(path[1]), !isSlash(path[2]),
            path[2] != dot,
            let end = (3..<path.count - 1).first(where: { isSlash(path[$0]) }),
            !isSlash(path[end + 1]), path[end + 1] != dot
        else { return 0 }
        return path[(end + 1)...].firstIndex(where: isSlash) ?? path.count
    }
}
