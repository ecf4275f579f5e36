/// The header of one member of a tar archive, with its extended records (POSIX pax).
package struct TarEntry: Sendable {
    static let blockSize = 512

    enum Kind { case file, directory, hardLink, symbolicLink, special, unsupported }

    private(set) var header: [UInt8]
    /// The values that override or extend the header.
    ///
    /// Names need not be valid UTF-8.
    var records: [String: [UInt8]] = [:]

    init(header: [UInt8]) { self.header = header }

    var type: Unicode.Scalar { Unicode.Scalar(header[156]) }
    var mode: Int { number(100..<108) }

    /// Seconds since 1970.
    var modified: Int { number(136..<148) }

    var kind: Kind {
        if records.keys.contains(where: { $0.hasPrefix("GNU.sparse") }) { return .unsupported }
        return switch type {
        case "0", "\0": .file
        case "1": .hardLink
        case "2": .symbolicLink
        case "3", "4", "6": .special
        case "5": .directory
        default: .unsupported
        }
    }

    var name: [UInt8] {
        if let path = records["path"] { return path }
        // GNU's format uses the prefix field for other values.
        let prefix = header[257..<263].elementsEqual("ustar\0".utf8) ? text(345..<500) : []
        return prefix.isEmpty ? text(0..<100) : prefix + "/".utf8 + text(0..<100)
    }

    var link: [UInt8] { records["linkpath"] ?? text(157..<257) }

    /// The length of the contents.
    ///
    /// Like Go's archive/tar, this ignores the size of a link or a directory.
    var size: Int {
        if ("1"..."6").contains(type) { return 0 }
        let extended = records["size"].flatMap { UInt64(String(decoding: $0, as: UTF8.self)) }
        return extended.map { Int(min($0, 1 << 60)) } ?? number(124..<136)
    }

    var hasValidChecksum: Bool { number(148..<156) == checksum }

    /// Leaves only the IDs, because a name can mean another user on another machine.
    mutating func removeOwnerNames() {
        header.replaceSubrange(265..<329, with: repeatElement(0, count: 64))
        records["uname"] = nil
        records["gname"] = nil
    }

    /// Removes the extended attributes of macOS and others, at which an engine stops (moby#47517).
    ///
    /// Linux has only these namespaces (xattr(7)).
    mutating func removeForeignAttributes() {
        if records.isEmpty { return }
        let allowed = ["user", "security", "system", "trusted"].map { "SCHILY.xattr.\($0)." }
        records = records.filter { key, _ in
            !key.contains(".xattr.") || allowed.contains(where: key.hasPrefix)
        }
    }

    /// An ordinary directory with this entry's owner.
    var ownersDirectory: TarEntry {
        var directory = self
        directory.records = records.filter { ["uid", "gid"].contains($0.key) }
        directory.header[156] = UInt8(ascii: "5")
        directory.set(100..<108, to: 0o755)
        directory.set(124..<136, to: 0)
        return directory
    }

    /// The blocks that precede the contents.
    var encoded: [UInt8] {
        var entry = self
        entry.set(148..<156, to: checksum)
        if records.isEmpty { return entry.header }

        var text: [UInt8] = []
        for (key, value) in records.sorted(by: { $0.key < $1.key }) {
            let line = Array(" \(key)=".utf8) + value + "\n".utf8
            // The length counts its own digits.
            let digits = String(line.count + String(line.count).count).count
            text += String(line.count + digits).utf8 + line
        }
        var extended = TarEntry(header: Self.padded(Array("PaxHeader".utf8)))
        extended.header[156] = UInt8(ascii: "x")
        extended.header.replaceSubrange(257..<265, with: "ustar\000".utf8)
        for field in [100..<108, 108..<116, 116..<124, 136..<148] { extended.set(field, to: 0) }
        extended.set(124..<136, to: text.count)
        return extended.encoded + Self.padded(text) + entry.header
    }

    static func paddedSize(_ size: Int) -> Int { (size + blockSize - 1) / blockSize * blockSize }

    static func padded(_ bytes: [UInt8]) -> [UInt8] {
        bytes + repeatElement(0, count: paddedSize(bytes.count) - bytes.count)
    }

    /// The sum of the header's bytes, with spaces in place of the checksum itself.
    private var checksum: Int { (header[..<148] + header[156...]).reduce(8 * 32) { $0 + Int($1) } }

    private func text(_ field: Range<Int>) -> [UInt8] { Array(header[field].prefix { $0 != 0 }) }

    /// Parses octal digits, or a binary number if the first bit is set.
    private func number(_ field: Range<Int>) -> Int {
        guard header[field.lowerBound] < 0x80 else {
            return header[field].suffix(7).reduce(0) { $0 << 8 | Int($1) }
        }
        return header[field].filter { (0x30...0x37).contains($0) }.reduce(0) {
            $0 << 3 | Int($1 - 0x30)
        }
    }

    private mutating func set(_ field: Range<Int>, to number: Int) {
        let digits = Array(String(number, radix: 8).utf8) + [0]
        header.replaceSubrange(
            field,
            with: repeatElement(0x30, count: field.count - digits.count) + digits
        )
    }
}
