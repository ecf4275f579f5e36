import Basics
import TarArchives

/// Reads the members of a tar archive as entries of a ``FileTree``.
struct TarReader {
    struct Item {
        var name: String
        var entry: FileTree.Entry
        /// For a hard link, the name of the earlier item whose content it shares.
        var hardLink: String?
    }

    private var rest: ArraySlice<UInt8>
    private var parser = TarParser()

    init(_ bytes: [UInt8]) { rest = bytes[...] }

    /// Returns the next file, or `nil` at the end of the archive.
    ///
    /// - Throws: if the data is truncated, corrupt or not a tar archive.
    mutating func next() throws(FileError) -> Item? {
        while !rest.isEmpty, !parser.isComplete {
            guard rest.count >= TarEntry.blockSize else { throw .archive("unexpected EOF") }
            let block = take(TarEntry.blockSize)
            let pieces = parser.parse(block)
            guard !parser.isDamaged else {
                throw .archive(
                    block.starts(with: [0x1F, 0x8B])
                        ? "archive/tar: the archive is compressed with gzip: send it uncompressed"
                        : "archive/tar: invalid tar header"
                )
            }
            guard case .entry(let member) = pieces.first else { continue }
            if member.isSparse {
                throw .archive(
                    "archive/tar: the archive has a sparse file: create it without --sparse"
                )
            }
            guard member.size <= rest.count else { throw .archive("unexpected EOF") }
            let contents = take(TarEntry.paddedSize(member.size))
            _ = parser.parse(contents)
            if let item = Self.item(member, contents.prefix(member.size)) { return item }
        }
        return nil
    }

    private mutating func take(_ count: Int) -> [UInt8] {
        defer { rest = rest.dropFirst(count) }
        return Array(rest.prefix(count))
    }

    private static func item(_ member: TarEntry, _ data: ArraySlice<UInt8>) -> Item? {
        let name = String(decoding: member.name, as: UTF8.self)
        let link = String(decoding: member.link, as: UTF8.self)
        let kind: FileTree.Entry.Kind
        switch member.type {
        case "\0", "0", "7": kind = name.hasSuffix("/") ? .directory : .file(Array(data))
        case "1": kind = .file([])
        case "2": kind = .link(link)
        case "3":
            kind = .device(
                major: UInt8(truncatingIfNeeded: member.device.major),
                minor: UInt8(truncatingIfNeeded: member.device.minor)
            )
        case "5": kind = .directory
        default: return nil
        }
        let entry = FileTree.Entry(
            kind,
            mode: UInt16(member.mode & 0o7777),
            user: UInt32(truncatingIfNeeded: member.owner.user),
            group: UInt32(truncatingIfNeeded: member.owner.group),
            modified: WallTime(nanoseconds: Int64(min(member.modified, 1 << 33)) * 1_000_000_000)
        )
        return Item(name: name, entry: entry, hardLink: member.type == "1" ? link : nil)
    }
}
