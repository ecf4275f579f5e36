import Glibc

/// A file that gets its name only when it is complete, so a failure leaves the previous file intact.
package final class AtomicFile: Sendable {
    package let descriptor: Int32
    /// The path of the file while it is being written.
    package let draft: String
    package let path: String

    /// - Parameters:
    ///   - path: The final path.
    ///   - mode: The permissions before the umask, or `nil` for a file that only its owner can read.
    ///   - isOnlyWriter: Whether to use a fixed draft, which replaces the one that a crash has left.
    /// - Throws: An error if the draft cannot be created.
    package init(for path: String, mode: UInt32? = nil, isOnlyWriter: Bool = false)
        throws(SystemError)
    {
        let draft = path + (isOnlyWriter ? ".new" : ".partial-\(UInt32.random(in: 0 ... .max))")
        if isOnlyWriter { unlink(draft) }
        let descriptor = open(draft, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, mode ?? 0o600)
        guard descriptor >= 0 else { throw .last }
        // The umask may have cleared bits that the owner needs.
        if mode == nil { fchmod(descriptor, 0o600) }
        (self.descriptor, self.draft, self.path) = (descriptor, draft, path)
    }

    deinit {
        close(descriptor)
        unlink(draft)
    }

    package func append(_ bytes: [UInt8]) throws(SystemError) {
        if let code = OutputFile.write(bytes, to: descriptor) { throw SystemError(code: code) }
    }

    /// Appends the last bytes and renames the draft.
    ///
    /// With `syncs`, the file survives a power failure.
    package func commit(_ bytes: [UInt8] = [], syncs: Bool = true) throws(SystemError) {
        try append(bytes)
        guard !syncs || fsync(descriptor) == 0, rename(draft, path) == 0 else { throw .last }
        guard syncs else { return }
        let parent = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
        let directory = open(parent, O_RDONLY | O_CLOEXEC)
        guard directory >= 0 else { return }
        fsync(directory)
        close(directory)
    }
}
