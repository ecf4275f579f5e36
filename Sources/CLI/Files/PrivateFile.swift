import Glibc

/// Writes files that only their owner can read, for specs and commands that can contain passwords.
enum PrivateFile {
    /// Replaces a file atomically, so that a failure leaves the previous file intact.
    ///
    /// `check` gets the path of the complete new file, and throws to keep the previous one.
    static func write(_ bytes: [UInt8], to path: String, check: (String) throws -> Void = { _ in })
        throws
    {
        func failure() -> Failure {
            let reason = String(cString: strerror(errno))
            return Failure("cannot write \(path): \(reason)")
        }
        var existing = stat()
        guard stat(path, &existing) != 0 || existing.st_mode & S_IFMT == S_IFREG else {
            throw Failure("cannot write \(path): it is not a regular file")
        }
        var template = Array((path + ".XXXXXX").utf8CString)
        let descriptor = mkstemp(&template)
        guard descriptor >= 0, let file = fdopen(descriptor, "w") else { throw failure() }
        defer { fclose(file) }
        let draft = String(
            decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) },
            as: UTF8.self
        )
        do {
            guard fwrite(bytes, 1, bytes.count, file) == bytes.count, fflush(file) == 0,
                fsync(descriptor) == 0
            else { throw failure() }
            try check(draft)
            guard rename(draft, path) == 0 else { throw failure() }
        } catch {
            unlink(draft)
            throw error
        }
    }
}
