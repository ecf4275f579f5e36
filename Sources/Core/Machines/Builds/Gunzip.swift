import CZlib
package import SwarmModel

/// Decompresses gzip data with zlib.
package enum Gunzip {
    private static let sizeMaximum = 256 * 1_048_576
    private static let magic: [UInt8] = [0x1F, 0x8B]
    /// Adding 16 selects the gzip format (zlib.h, `inflateInit2`).
    private static let windowBits = MAX_WBITS + 16

    package static var libraryVersion: String { String(cString: zlibVersion()) }

    /// Decompresses gzip data, and returns other data unchanged.
    ///
    /// - Throws: 400 if the data is corrupt or too large.
    package static func unpacked(_ bytes: [UInt8]) throws(EngineError) -> [UInt8] {
        guard bytes.starts(with: magic) else { return bytes }
        var (input, output) = (bytes, [UInt8]())
        let isValid = input.withUnsafeMutableBufferPointer { input in
            var rest = input[...]
            // A gzip file can have several members (RFC 1952, section 2.2).
            while rest.starts(with: magic) {
                guard let unread = appendMember(of: .init(rebasing: rest), to: &output) else {
                    return false
                }
                rest = rest.suffix(unread)
            }
            return true
        }
        guard isValid else { throw .wrong("gzip: invalid data") }
        return output
    }

    /// Returns the number of bytes after the first member, or `nil` if that member is invalid.
    private static func appendMember(
        of input: UnsafeMutableBufferPointer<UInt8>,
        to output: inout [UInt8]
    ) -> Int? {
        // zlib rejects a stream whose address changes.
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        let chunk = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 65_536)
        stream.initialize(to: z_stream())
        defer {
            inflateEnd(stream)
            stream.deallocate()
            chunk.deallocate()
        }
        guard let count = UInt32(exactly: input.count) else { return nil }
        (stream.pointee.next_in, stream.pointee.avail_in) = (input.baseAddress, count)
        let size = Int32(MemoryLayout<z_stream>.size)
        var status = inflateInit2_(stream, windowBits, ZLIB_VERSION, size)
        while status == Z_OK {
            stream.pointee.next_out = chunk.baseAddress
            stream.pointee.avail_out = UInt32(chunk.count)
            status = inflate(stream, Z_NO_FLUSH)
            output += chunk.dropLast(Int(stream.pointee.avail_out))
            guard output.count <= sizeMaximum else { return nil }
        }
        return status == Z_STREAM_END ? Int(stream.pointee.avail_in) : nil
    }
}
