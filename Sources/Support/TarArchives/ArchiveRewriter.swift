/// Moves the members of a tar stream to another directory, and keeps only their numeric owners.
package struct ArchiveRewriter {
    package private(set) var entries = 0

    private let directory: [UInt8]?
    private var parser = TarParser()

    /// Without a directory, the names stay as they are.
    package init(into directory: String? = nil) {
        self.directory = directory.map { Array($0.utf8) }
    }

    package var isComplete: Bool { parser.isComplete && !parser.isDamaged }

    /// Returns the next bytes of the new archive, without its end marker.
    package mutating func rewrite(_ bytes: [UInt8]) -> [UInt8] {
        let pieces = parser.parse(bytes)
        if case .contents(let contents)? = pieces.first, contents.count == bytes.count {
            return bytes
        }
        var output: [UInt8] = []
        for piece in pieces {
            switch piece {
            case .entry(var entry):
                entries += 1
                entry.removeOwnerNames()
                if let directory {
                    entry.records["path"] = Self.path(entry.name, in: directory)
                    if entry.kind == .hardLink {
                        entry.records["linkpath"] = Self.path(entry.link, in: directory)
                    }
                }
                output += entry.encoded
            case .contents(let contents): output += contents
            case .trailing: break
            }
        }
        return output
    }

    package static let endMarker = [UInt8](repeating: 0, count: 2 * TarEntry.blockSize)

    private static func path(_ name: [UInt8], in directory: [UInt8]) -> [UInt8] {
        Array(([directory[...]] + name.pathComponents).joined(separator: "/".utf8))
    }
}

extension [UInt8] {
    var pathComponents: [ArraySlice<UInt8>] {
        split(separator: UInt8(ascii: "/")).filter { !$0.elementsEqual(".".utf8) }
    }
}
