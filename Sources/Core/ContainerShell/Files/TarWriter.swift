import Basics
import TarArchives

/// Writes the entries of a ``FileTree`` as a tar archive.
struct TarWriter {
    private var bytes: [UInt8] = []

    mutating func add(_ entry: FileTree.Entry, _ name: String) {
        var (name, link) = (name, "")
        var type: Unicode.Scalar = "0"
        var data: [UInt8] = []
        var device = (major: 0, minor: 0)
        switch entry.kind {
        case .file(let bytes): data = bytes
        case .secret: break
        case .directory: (type, name) = ("5", name + "/")
        case .link(let path): (type, link) = ("2", path)
        case .device(let major, let minor): (type, device) = ("3", (Int(major), Int(minor)))
        }
        let time = entry.modified.seconds
        let records = [("path", name), ("linkpath", link)].filter { $1.utf8.count > 100 }
            .flatMap { TarEntry.record($0, Array($1.utf8)) }
        if !records.isEmpty {
            let name = "PaxHeaders.0/entry"
            bytes += TarEntry(name: name, type: "x", size: records.count, modified: time).header
            bytes += TarEntry.padded(records)
        }
        let member = TarEntry(
            name: name,
            type: type,
            mode: Int(entry.mode),
            owner: (Int(entry.user), Int(entry.group)),
            size: data.count,
            modified: time,
            link: link,
            device: device
        )
        bytes += member.header
        bytes += TarEntry.padded(data)
    }

    /// Returns the archive, terminated by the two empty blocks that tar requires.
    consuming func finished() -> [UInt8] {
        bytes + [UInt8](repeating: 0, count: 2 * TarEntry.blockSize)
    }
}
