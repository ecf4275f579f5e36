import Basics
import Ciphers

/// Verifies the backup of a volume, as it is written or before it is restored.
///
/// The backup is a plain tar archive. One more block after its end marker, which `tar` ignores, has
/// its checksum, because tar's own checksums cover only the headers.
package struct VolumeArchive {
    package struct Invalid: Error, CustomStringConvertible {
        package let description: String
    }

    private static let checksumPrefix = "skep volume backup 1 sha256 "

    package private(set) var entries = 0
    package private(set) var size: Int64 = 0
    /// The first symbolic link to a path outside the volume, such as the socket of a database.
    package private(set) var outsideLink: String?

    package private(set) var layout = ArchiveLayout()
    package private(set) var topLevel = TopLevelNames()
    /// The comment of the first entry, in which skep names the volume, the node and the time.
    package private(set) var comment: String?
    /// The latest modification time of an entry, in seconds since 1970.
    package private(set) var newestChange = 0
    private let hasher = SHA256.Hasher()
    private var parser = TarParser()
    /// The kind of each entry by the hash of its path, which needs less memory than the path.
    private var kinds: [Int: TarEntry.Kind] = [:]
    /// The text that the checksum block must have, once the end marker has arrived.
    private var expectedTrailer: [UInt8] = []
    private var trailer: [UInt8] = []

    package init() {}

    /// The SHA-256 of all bytes so far, as `sha256sum` prints it.
    package var checksum: String { hasher.digest.hexadecimal }

    /// Whether skep has written the archive, so that its contents could be verified too.
    package var hasChecksum: Bool { !trailer.isEmpty }

    /// The block that completes a backup after its end marker.
    package var checksumBlock: [UInt8] { TarEntry.padded(expectedTrailer) }

    package mutating func read(_ bytes: [UInt8]) throws(Invalid) {
        size += Int64(bytes.count)
        let pieces = parser.parse(bytes)
        if parser.isDamaged { throw Invalid(description: "it is damaged, or is not a tar archive") }
        var trailing: ArraySlice<UInt8> = []
        for piece in pieces {
            if case .entry(let entry) = piece { try check(entry) }
            if case .trailing(let bytes) = piece { trailing = bytes }
        }
        hasher.update(bytes.dropLast(trailing.count))
        if parser.isComplete, expectedTrailer.isEmpty {
            expectedTrailer = Array((Self.checksumPrefix + checksum).utf8)
        }
        hasher.update(trailing)
        trailer = Array((trailer + trailing.filter { $0 != 0 }).prefix(TarEntry.blockSize))
    }

    /// Throws unless the whole archive has arrived intact.
    package func finish() throws(Invalid) {
        guard parser.isComplete else {
            throw Invalid(description: "it is incomplete, or is not a tar archive")
        }
        guard trailer.isEmpty || trailer == expectedTrailer else {
            throw Invalid(description: "it is damaged, because its checksum does not match")
        }
        guard entries > 0 else { throw Invalid(description: "it has no entries") }
    }

    private mutating func check(_ entry: TarEntry) throws(Invalid) {
        func invalid(_ problem: String) -> Invalid {
            Invalid(
                description:
                    "its entry \(String(decoding: entry.name.prefix(200), as: UTF8.self)) \(problem)"
            )
        }
        guard let key = key(ofPathInside: entry.name) else {
            throw invalid("points outside the volume")
        }
        let depth = entry.name.pathComponents.count
        var kind = entry.kind
        if depth == 0, kind != .directory { throw invalid("would replace the volume's directory") }
        switch kind {
        case .unsupported:
            throw invalid(
                "has a type that Docker cannot extract. Create the archive without --sparse, --label and --listed-incremental"
            )
        case .hardLink:
            guard let target = self.key(ofPathInside: entry.link).flatMap({ kinds[$0] }),
                target != .directory
            else {
                throw invalid("is a hard link that points outside the archive")
            }
            kind = target
        case .symbolicLink:
            let parents = entry.link.pathComponents.count { $0.elementsEqual("..".utf8) }
            if entry.link.starts(with: "/".utf8) || parents >= depth {
                outsideLink = outsideLink ?? String(decoding: entry.name, as: UTF8.self)
            }
        case .file, .directory, .special: break
        }
        if entries == 0 {
            comment = entry.records["comment"].map {
                String(decoding: $0.prefix(400), as: UTF8.self)
            }
        }
        newestChange = max(newestChange, entry.modified)
        layout.add(entry)
        topLevel.add(entry)
        kinds[key] = kind
        entries += 1
    }

    /// Returns `nil` if a path contains `..`, or leads through anything but a directory.
    private func key(ofPathInside path: [UInt8]) -> Int? {
        if path.contains(0) { return nil }
        var key = 0
        for component in path.pathComponents {
            guard kinds[key, default: .directory] == .directory, !component.elementsEqual("..".utf8)
            else { return nil }
            var hasher = Hasher()
            hasher.combine(key)
            component.withUnsafeBytes { hasher.combine(bytes: $0) }
            key = hasher.finalize()
        }
        return key
    }
}
