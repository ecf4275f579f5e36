import Glibc

/// Reads a file, a pipe or stdin, and stops at a size limit.
package enum InputFile {
    /// A failed read.
    package struct ReadError: Error, Hashable, Sendable, CustomStringConvertible {
        /// The system call that failed, as in Docker's messages.
        let operation: String
        let path: String
        /// The cause, such as `permission denied`.
        package let reason: String

        package var description: String { "\(operation) \(path): \(reason)" }
    }

    /// The size limit of configuration, lesson and environment files, in bytes.
    package static let textLimit = 1_048_576
    /// The size limit of all other files, in bytes.
    package static let dataLimit = 16 * 1_048_576

    package static func read(_ path: String, limit: Int = dataLimit) throws(ReadError) -> [UInt8] {
        let file = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY)
        guard file >= 0 else {
            throw ReadError(operation: "open", path: path, reason: systemReason)
        }
        defer { close(file) }
        // Reading the terminal would take the keys away from the console.
        guard isatty(file) == 0 else {
            throw ReadError(operation: "read", path: path, reason: "is a terminal")
        }
        return try read(file, path: path, limit: limit)
    }

    package static func standardInput(limit: Int = dataLimit) throws(ReadError) -> [UInt8] {
        try read(STDIN_FILENO, path: "stdin", limit: limit)
    }

    private static func read(_ file: Int32, path: String, limit: Int) throws(ReadError) -> [UInt8] {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        while bytes.count <= limit {
            let count = Glibc.read(file, &buffer, buffer.count)
            if count == 0 { return bytes }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else {
                throw ReadError(operation: "read", path: path, reason: systemReason)
            }
            bytes += buffer[..<count]
        }
        let reason = "the file is too large (the limit is \(limit) bytes)"
        throw ReadError(operation: "read", path: path, reason: reason)
    }

    private static var systemReason: String {
        let text = String(cString: strerror(errno))
        return text.prefix(1).lowercased() + text.dropFirst()
    }
}
