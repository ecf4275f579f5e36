import CZlib

package enum CRC32 {
    /// Returns the checksum that zip and PNG use, of `head` followed by `body`.
    package static func of(_ head: [UInt8], _ body: [UInt8]) -> UInt64 {
        let start = crc32_z(0, head, head.count)
        // zlib restarts the checksum for a null pointer, which an empty array may have.
        return UInt64(body.isEmpty ? start : crc32_z(start, body, body.count))
    }
}
