import Ciphers

/// The checksum of a tar stream, for comparing the archives of two engines.
///
/// It covers names, types, modes, owners, link targets and contents. It leaves out times, user
/// names and the file type bits of the mode, which differ between engine versions.
package struct ArchiveDigest {
    package private(set) var entries = 0
    /// The name of a hard link to a setuid or setgid file.
    ///
    /// Docker clears those bits when it extracts the link.
    package private(set) var setuidLink: String?

    package private(set) var firstEntry: TarEntry?
    package private(set) var topLevel = TopLevelNames()
    private let hasher = SHA256.Hasher()
    private var parser = TarParser()

    package init() {}

    package var isComplete: Bool { parser.isComplete }

    package mutating func update(_ bytes: [UInt8]) {
        for piece in parser.parse(bytes) {
            switch piece {
            case .entry(let entry): add(entry)
            case .contents(let contents): hasher.update(contents)
            case .trailing: break
            }
        }
    }

    package func finish() -> [UInt8] { hasher.finish() }

    private mutating func add(_ entry: TarEntry) {
        if entries == 0 { firstEntry = entry }
        entries += 1
        topLevel.add(entry)
        // The last four digits of the mode are the permissions.
        for field in [0..<100, 103..<107, 108..<136, 156..<257, 345..<500] {
            hasher.update(entry.header[field])
        }
        for (key, value) in entry.records.sorted(by: { $0.key < $1.key }) {
            hasher.update(key.utf8 + value[...])
        }
        if entry.kind == .hardLink, entry.mode & 0o6000 != 0 {
            setuidLink = String(decoding: entry.name, as: UTF8.self)
        }
    }
}
