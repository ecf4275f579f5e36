/// Moves the members of a tar stream to another directory, and keeps only their numeric owners.
package struct ArchiveRewriter {
    /// The part of an archive that belongs in a volume.
    package struct Selection: Sendable {
        /// The directory in the archive that stands for the volume's root.
        package let directory: String
        /// The owner and mode of that root, for an archive that has no entry for it.
        package var root: TarEntry?

        package init(directory: String = "") { self.directory = directory }
    }

    package static let endMarker = [UInt8](repeating: 0, count: 2 * TarEntry.blockSize)

    private var source: [ArraySlice<UInt8>] = []
    private var destination: ArraySlice<UInt8>?
    private var root: TarEntry?
    private var comment: String?
    private var parser = TarParser()
    private var isFirst = true
    private var isSelected = true

    /// Keeps the names, and gives the first entry a comment, which tar ignores (POSIX pax).
    package init(comment: String?) { self.comment = comment }

    package init(_ selection: Selection = Selection(), into directory: String) {
        source = Array(selection.directory.utf8).pathComponents
        destination = ArraySlice(directory.utf8)
        root = selection.root
    }

    package var isComplete: Bool { parser.isComplete && !parser.isDamaged }

    /// Returns the next bytes of the new archive, without its end marker.
    package mutating func rewrite(_ bytes: [UInt8]) -> [UInt8] {
        let pieces = parser.parse(bytes)
        if case .contents(let contents)? = pieces.first, contents.count == bytes.count {
            return isSelected ? bytes : []
        }
        var output: [UInt8] = []
        for piece in pieces {
            switch piece {
            case .entry(let entry): output += rewrite(entry)
            case .contents(let contents): if isSelected { output += contents }
            case .trailing: break
            }
        }
        return output
    }

    private mutating func rewrite(_ original: TarEntry) -> [UInt8] {
        var entry = original
        entry.removeOwnerNames()
        entry.records["comment"] = exchange(&comment, with: nil).map { Array($0.utf8) }
        guard let destination else { return entry.encoded }
        let path = moved(entry.name, to: destination)
        isSelected = path != nil
        guard let path else { return [] }
        entry.removeForeignAttributes()
        entry.records["path"] = path
        if entry.kind == .hardLink {
            // The verification rejects this target.
            entry.records["linkpath"] = moved(entry.link, to: destination) ?? Array("..".utf8)
        }
        guard exchange(&isFirst, with: false), !path.elementsEqual(destination) else {
            return entry.encoded
        }
        var directory = root ?? entry.ownersDirectory
        directory.records["path"] = Array(destination)
        return directory.encoded + entry.encoded
    }

    /// Returns `nil` for a path outside the selection.
    private func moved(_ name: [UInt8], to directory: ArraySlice<UInt8>) -> [UInt8]? {
        let components = name.pathComponents
        guard components.starts(with: source) else { return nil }
        return Array(([directory] + components.dropFirst(source.count)).joined(separator: "/".utf8))
    }
}

extension [UInt8] {
    var pathComponents: [ArraySlice<UInt8>] {
        split(separator: UInt8(ascii: "/")).filter { !$0.elementsEqual(".".utf8) }
    }
}
