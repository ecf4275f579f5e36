/// Decodes text files, which must be UTF-8.
package enum TextFile {
    package struct EncodingError: Error, Hashable, Sendable, CustomStringConvertible {
        /// The 1-based number of the first invalid line.
        package let line: Int

        package var description: String { "the file is not valid UTF-8" }
    }

    /// Returns the text without a byte order mark.
    package static func text(of bytes: [UInt8]) throws(EncodingError) -> String {
        let body = bytes.dropFirst(bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
        if let text = String(validating: body, as: UTF8.self) { return text }
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let valid = lines.prefix { String(validating: $0, as: UTF8.self) != nil }
        throw EncodingError(line: valid.count + 1)
    }
}
