import Glibc

/// The modification time, size and inode of files, used to detect changes.
package struct FileStamp: Hashable, Codable, Sendable {
    private struct Mark: Hashable, Codable {
        let seconds: Int
        let nanoseconds: Int
        let size: Int
        let file: UInt
    }

    /// One entry for each path, `nil` if the file does not exist.
    private let marks: [Mark?]

    package init(of paths: [String]) {
        marks = paths.map { path in
            var facts = stat()
            guard stat(path, &facts) == 0 else { return nil }
            return Mark(
                seconds: facts.st_mtim.tv_sec,
                nanoseconds: facts.st_mtim.tv_nsec,
                size: facts.st_size,
                file: facts.st_ino
            )
        }
    }
}
