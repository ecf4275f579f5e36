import Glibc
import POSIX

/// An ``AtomicFile`` that only its owner can read, with errors for the user.
package struct PrivateFile: Sendable {
    private let file: AtomicFile

    var descriptor: Int32 { file.descriptor }
    var draft: String { file.draft }

    init(for path: String) throws(RunError) {
        var existing = stat()
        guard stat(path, &existing) != 0 || existing.st_mode & S_IFMT == S_IFREG else {
            throw RunError("cannot write \(path): it is not a regular file")
        }
        // A rename would replace a symbolic link, instead of the file that it points to.
        var final = path
        if lstat(path, &existing) == 0, existing.st_mode & S_IFMT == S_IFLNK {
            guard let target = realpath(path, nil) else {
                throw RunError(
                    "cannot write \(path): it is a symbolic link to a file that does not exist. Name that file instead."
                )
            }
            final = String(cString: target)
            free(target)
        }
        do { file = try AtomicFile(for: final) } catch { throw Self.failure(error, path) }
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
        do { try file.append(bytes) } catch { throw Self.failure(error, file.path) }
    }

    /// Removes an unfinished file now, because another task can keep it alive until skep exits.
    func discard() { unlink(draft) }

    func commit() throws(RunError) {
        do { try file.commit() } catch { throw Self.failure(error, file.path) }
    }

    private static func failure(_ error: SystemError, _ path: String) -> RunError {
        RunError("cannot write \(path): \(error.reason)")
    }
}
