import Glibc

/// A temporary directory that only the current user can read.
package enum PrivateDirectory {
    /// Creates the directory.
    ///
    /// It ignores `TMPDIR`, because socket paths must be short.
    ///
    /// - Parameter use: a word for the directory's purpose, which is included in its name.
    /// - Returns: the path, or `nil` on failure.
    package static func make(for use: String) -> String? {
        var template = Array("/tmp/skep-\(use)-XXXXXX".utf8CString)
        guard mkdtemp(&template) != nil else { return nil }
        // Another thread may have changed the process's umask to create a socket.
        chmod(template, 0o700)
        return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }
}
