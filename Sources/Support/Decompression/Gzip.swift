import CZlib

package final class Gzip: Codec {
    /// zlib rejects a stream whose address changes.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)

    package static var libraryVersion: String { String(cString: zlibVersion()) }

    package static func matches(_ start: [UInt8]) -> Bool { start.starts(with: [0x1F, 0x8B]) }

    init() {
        stream.initialize(to: z_stream())
        // Adding 16 selects the gzip format (zlib.h, `inflateInit2`).
        inflateInit2_(stream, MAX_WBITS + 16, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
    }

    deinit {
        inflateEnd(stream)
        stream.deallocate()
    }

    func decode(_ input: UnsafeBufferPointer<UInt8>, into output: UnsafeMutableBufferPointer<UInt8>)
        -> CodecStep?
    {
        let available = UInt32(clamping: input.count)
        stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
        stream.pointee.avail_in = available
        stream.pointee.next_out = output.baseAddress
        stream.pointee.avail_out = UInt32(output.count)
        let status = inflate(stream, Z_NO_FLUSH)
        guard [Z_OK, Z_STREAM_END, Z_BUF_ERROR].contains(status) else { return nil }
        // A gzip file can have several members (RFC 1952, section 2.2).
        if status == Z_STREAM_END { inflateReset(stream) }
        return CodecStep(
            read: Int(available - stream.pointee.avail_in),
            written: output.count - Int(stream.pointee.avail_out),
            isAtEnd: status == Z_STREAM_END
        )
    }
}
