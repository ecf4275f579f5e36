/// Splits a tar stream into its members, in constant memory.
package struct TarParser {
    package enum Piece {
        case entry(TarEntry)
        /// A part of the last entry's contents, including their padding.
        case contents(ArraySlice<UInt8>)
        /// Bytes after the first block of the end marker.
        case trailing(ArraySlice<UInt8>)
    }

    /// The size limit of an extended header, which is also that of Go's archive/tar.
    private static let maximumExtension = 1 << 20

    /// Whether the marker at the end of the archive has arrived.
    package private(set) var isComplete = false
    /// Whether a header or an extended record was invalid.
    package private(set) var isDamaged = false

    private var buffer: [UInt8] = []
    /// The extended header whose contents the buffer collects.
    private var extended: TarEntry?
    private var records: [String: [UInt8]] = [:]
    private var remaining = 0

    package init() {}

    package mutating func parse(_ bytes: [UInt8]) -> [Piece] {
        var pieces: [Piece] = []
        var rest = bytes[...]
        while !rest.isEmpty, !isComplete {
            if remaining > 0 {
                let contents = rest.prefix(remaining)
                pieces.append(.contents(contents))
                remaining -= contents.count
                rest = rest.dropFirst(contents.count)
                continue
            }
            let missing = TarEntry.paddedSize(extended?.size ?? TarEntry.blockSize) - buffer.count
            buffer += rest.prefix(missing)
            guard rest.count >= missing else { return pieces }
            rest = rest.dropFirst(missing)
            if let entry = read(exchange(&buffer, with: [])) { pieces.append(.entry(entry)) }
        }
        return rest.isEmpty ? pieces : pieces + [.trailing(rest)]
    }

    private mutating func read(_ bytes: [UInt8]) -> TarEntry? {
        if let header = exchange(&extended, with: nil) {
            readExtension(bytes.prefix(header.size), type: header.type)
            return nil
        }
        isComplete = bytes.allSatisfy { $0 == 0 }
        if isComplete { return nil }
        var entry = TarEntry(header: bytes)
        if !entry.hasValidChecksum { isDamaged = true }
        if "xgLK".unicodeScalars.contains(entry.type), entry.size <= Self.maximumExtension {
            extended = entry
            return nil
        }
        entry.records = exchange(&records, with: [:])
        remaining = TarEntry.paddedSize(entry.size)
        return entry
    }

    private mutating func readExtension(_ bytes: ArraySlice<UInt8>, type: Unicode.Scalar) {
        switch type {
        case "L": records["path"] = Array(bytes.prefix { $0 != 0 })
        case "K": records["linkpath"] = Array(bytes.prefix { $0 != 0 })
        case "x": readRecords(bytes)
        // Docker ignores a global header too.
        default: break
        }
    }

    /// Each record is `LENGTH KEY=VALUE` and a newline.
    private mutating func readRecords(_ bytes: ArraySlice<UInt8>) {
        records = records.filter { $0.key == "path" || $0.key == "linkpath" }
        var rest = bytes
        while !rest.isEmpty {
            let digits = rest.prefix { $0 != UInt8(ascii: " ") }
            guard let length = Int(String(decoding: digits, as: UTF8.self)),
                length > digits.count + 2, length <= rest.count
            else { return isDamaged = true }
            let record = rest.prefix(length - 1).dropFirst(digits.count + 1)
            let key = record.prefix { $0 != UInt8(ascii: "=") }
            records[String(decoding: key, as: UTF8.self)] = Array(record.dropFirst(key.count + 1))
            rest = rest.dropFirst(length)
        }
    }
}
