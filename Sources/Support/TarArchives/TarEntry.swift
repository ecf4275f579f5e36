/// The header of one member of a tar archive, with its extended records (POSIX pax).
package struct TarEntry: Sendable {
    package static let blockSize = 512

    enum Kind { case file, directory, hardLink, symbolicLink, special, unsupported }

    package private(set) var header: [UInt8]
    /// The values that override or extend the header.
    ///
    /// Names need not be valid UTF-8.
    var records: [String: [UInt8]] = [:]

    init(header: [UInt8]) { self.header = header }

    /// Creates a ustar header, and truncates the values that do not fit.
    package init(
        name: String,
        type: Unicode.Scalar,
        mode: Int = 0o644,
        owner: (user: Int, group: Int) = (0, 0),
        size: Int,
        modified: Int,
        link: String = "",
        device: (major: Int, minor: Int) = (0, 0)
    ) {
        header = Array(repeating: 0, count: Self.blockSize)
        set(0..<100, to: name)
        set(100..<108, to: mode)
        set(108..<116, to: owner.user)
        set(116..<124, to: owner.group)
        set(124..<136, to: size)
        set(136..<148, to: max(0, modified))
        header[156] = UInt8(ascii: type)
        set(157..<257, to: link)
        set(257..<265, to: "ustar\000")
        set(329..<337, to: device.major)
        set(337..<345, to: device.minor)
        // The IDs of simulated images depend on this form of the checksum.
        set(148..<155, to: checksum)
        set(154..<156, to: "  ")
    }

    package var type: Unicode.Scalar { Unicode.Scalar(header[156]) }
    package var mode: Int { number(100..<108) }
    package var owner: (user: Int, group: Int) { (number(108..<116), number(116..<124)) }
    package var device: (major: Int, minor: Int) { (number(329..<337), number(337..<345)) }

    /// Seconds since 1970.
    package var modified: Int { number(136..<148) }

    /// Whether the contents are a map of the holes and the data between them.
    package var isSparse: Bool {
        type == "S" || records.keys.contains { $0.hasPrefix("GNU.sparse") }
    }

    var kind: Kind {
        if isSparse { return .unsupported }
        return switch type {
        case "0", "\0": .file
        case "1": .hardLink
        case "2": .symbolicLink
        case "3", "4", "6": .special
        case "5": .directory
        default: .unsupported
        }
    }

    package var name: [UInt8] {
        if let path = records["path"] { return path }
        // GNU's format uses the prefix field for other values.
        let prefix = header[257..<263].elementsEqual("ustar\0".utf8) ? text(345..<500) : []
        return prefix.isEmpty ? text(0..<100) : prefix + "/".utf8 + text(0..<100)
    }

    package var link: [UInt8] { records["linkpath"] ?? text(157..<257) }

    /// The length of the contents.
    ///
    /// Like Go's archive/tar, this ignores the size of a link or a directory.
    package var size: Int {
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

        let text = records.sorted { $0.key < $1.key }.flatMap { Self.record($0.key, $0.value) }
        let extended = TarEntry(name: "PaxHeader", type: "x", size: text.count, modified: 0)
        return extended.header + Self.padded(text) + entry.header
    }

    /// Returns one line of an extended header.
    package static func record(_ key: String, _ value: [UInt8]) -> [UInt8] {
        let line = Array(" \(key)=".utf8) + value + "\n".utf8
        // The length counts its own digits.
        let digits = String(line.count + String(line.count).count).count
        return String(line.count + digits).utf8 + line
    }

    package static func paddedSize(_ size: Int) -> Int {
        (size + blockSize - 1) / blockSize * blockSize
    }

    package static func padded(_ bytes: [UInt8]) -> [UInt8] {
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
        let digits = String(number, radix: 8).prefix(field.count - 1)
        set(
            field,
            to: String(repeating: "0", count: field.count - 1 - digits.count) + digits + "\0"
        )
    }

    private mutating func set(_ field: Range<Int>, to text: String) {
        for (index, byte) in zip(field, text.utf8) { header[index] = byte }
    }
}
