import Glibc

extension FrontEnd {
    /// Asks before a backup replaces a file that is not an earlier backup of the same source.
    ///
    /// - Parameters:
    ///   - path: The file to write.
    ///   - keepsExisting: Whether the user has forbidden replacing any file.
    ///   - isConfirmed: Whether the user has passed `--yes`.
    ///   - objection: Returns why the existing file must not be replaced, or `nil` if it may be.
    /// - Throws: An error if the file must stay.
    package func confirmReplacing(
        _ path: String,
        keepsExisting: Bool,
        isConfirmed: Bool,
        objection: () async -> String?
    ) async throws {
        var file = stat()
        guard path != .standardStream, stat(path, &file) == 0 else { return }
        if keepsExisting { throw RunError("\(path) exists. Choose another name.") }
        let hasData = file.st_mode & S_IFMT == S_IFREG && file.st_size > 0
        guard hasData, !isConfirmed, let reason = await objection() else { return }
        let problem = "\(path) exists, and \(reason)."
        guard canAsk else {
            throw RunError("\(problem) Choose another name, or add --yes to replace it.")
        }
        guard try await ask("\(problem) Replace it?") else {
            throw RunError("\(path) was not changed")
        }
    }
}
