import Glibc
import POSIX

/// A file that only its owner can read, and that gets its name only when it is complete.
///
/// A failure therefore leaves the previous file intact.
package final class PrivateFile: Sendable {
    let descriptor: Int32
    /// The path of the file while it is being written.
    let draft: String
    private let path: String

    init(for path: String) throws(RunError) {
        var existing = stat()
        guard stat(path, &existing) != 0 || existing.st_mode & S_IFMT == S_IFREG else {
            throw RunError("cannot write \(path): it is not a regular file")
        }
        var template = Array((path + ".partial-XXXXXX").utf8CString)
        let descriptor = mkstemp(&template)
        guard descriptor >= 0 else { throw Self.failure(errno, writing: path) }
        self.descriptor = descriptor
        self.path = path
        draft = String(
            decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) },
            as: UTF8.self
        )
    }

    deinit {
        close(descriptor)
        unlink(draft)
    }

    /// `check` gets the path of the complete new file, and throws to keep the previous one.
    package static func write(
        _ bytes: [UInt8],
        to path: String,
        check: (String) throws -> Void = { _ in }
    )
        throws
    {
        let file = try PrivateFile(for: path)
        try file.append(bytes)
        try check(file.draft)
        try file.commit()
    }

    func append(_ bytes: [UInt8]) throws(RunError) {
        if let code = OutputFile.write(bytes, to: descriptor) {
            throw Self.failure(code, writing: path)
        }
    }

    func commit() throws(RunError) {
        guard fsync(descriptor) == 0, rename(draft, path) == 0 else {
            throw Self.failure(errno, writing: path)
        }
    }

    private static func failure(_ code: Int32, writing path: String) -> RunError {
        RunError("cannot write \(path): \(String(cString: strerror(code)))")
    }
}
