package import Basics

/// A tar archive with one private file.
package enum SingleFileArchive {
    package static func bytes(of data: [UInt8], named name: String, at time: WallTime) -> [UInt8] {
        var writer = TarWriter()
        writer.add(FileTree.Entry(.file(data), mode: 0o600, modified: time), name)
        return writer.finished()
    }

    /// Returns the file's contents, or `nil` if the bytes are not an archive that has the file.
    package static func file(named name: String, in bytes: [UInt8]) -> [UInt8]? {
        var reader = TarReader(bytes)
        while let item = try? reader.next() {
            if item.name.trimmingPrefix("./") == name, case .file(let data) = item.entry.kind {
                return data
            }
        }
        return nil
    }
}
