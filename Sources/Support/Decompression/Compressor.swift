import CZlib
import CZstd

/// Compresses a stream in the format that the name of its file asks for.
package struct Compressor {
    package struct FailedError: Error, CustomStringConvertible {
        package let description = "cannot compress the data: the library has run out of memory"
    }

    private static let pieceSize = 1 << 20

    private let encoder: (any StreamEncoder)?

    /// Any name without the extension of gzip or zstd leaves the data as it is.
    package init(forFile name: String) {
        let name = name.lowercased()
        if [".gz", ".tgz"].contains(where: name.hasSuffix) {
            encoder = GzipEncoder()
        } else {
            encoder = [".zst", ".tzst"].contains(where: name.hasSuffix) ? ZstdEncoder() : nil
        }
    }

    package var compresses: Bool { encoder != nil }

    /// Returns the next bytes of the file, and with `isLast` also the end of the stream.
    package func compress(_ bytes: [UInt8], isLast: Bool) throws(FailedError) -> [UInt8] {
        guard let encoder else { return bytes }
        var input = bytes[...]
        var output: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: Self.pieceSize)
        var isAtEnd = false
        while isLast ? !isAtEnd : !input.isEmpty {
            let step = input.withUnsafeBufferPointer { source in
                piece.withUnsafeMutableBufferPointer {
                    encoder.encode(source, into: $0, isLast: isLast)
                }
            }
            guard let step else { throw FailedError() }
            input = input.dropFirst(step.read)
            output += piece.prefix(step.written)
            isAtEnd = step.isAtEnd
        }
        return output
    }
}

private protocol StreamEncoder: AnyObject {
    /// Returns `nil` after an error.
    func encode(
        _ input: UnsafeBufferPointer<UInt8>,
        into output: UnsafeMutableBufferPointer<UInt8>,
        isLast: Bool
    ) -> CodecStep?
}

private final class GzipEncoder: StreamEncoder {
    private static let defaultMemoryLevel: Int32 = 8

    /// zlib rejects a stream whose address changes.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)

    init() {
        stream.initialize(to: z_stream())
        // A service can be stopped during the copy, so speed matters more than size. Adding 16
        // selects the gzip format (zlib.h, `deflateInit2`).
        deflateInit2_(
            stream,
            Z_BEST_SPEED,
            Z_DEFLATED,
            MAX_WBITS + 16,
            Self.defaultMemoryLevel,
            Z_DEFAULT_STRATEGY,
            ZLIB_VERSION,
            Int32(MemoryLayout<z_stream>.size)
        )
    }

    deinit {
        deflateEnd(stream)
        stream.deallocate()
    }

    func encode(
        _ input: UnsafeBufferPointer<UInt8>,
        into output: UnsafeMutableBufferPointer<UInt8>,
        isLast: Bool
    ) -> CodecStep? {
        stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
        stream.pointee.avail_in = UInt32(input.count)
        stream.pointee.next_out = output.baseAddress
        stream.pointee.avail_out = UInt32(output.count)
        let status = deflate(stream, isLast ? Z_FINISH : Z_NO_FLUSH)
        guard status == Z_OK || status == Z_STREAM_END else { return nil }
        return CodecStep(
            read: input.count - Int(stream.pointee.avail_in),
            written: output.count - Int(stream.pointee.avail_out),
            isAtEnd: status == Z_STREAM_END
        )
    }
}

private final class ZstdEncoder: StreamEncoder {
    private let stream = ZSTD_createCStream()

    init() { ZSTD_CCtx_setParameter(stream, ZSTD_c_checksumFlag, 1) }

    deinit { ZSTD_freeCStream(stream) }

    func encode(
        _ input: UnsafeBufferPointer<UInt8>,
        into output: UnsafeMutableBufferPointer<UInt8>,
        isLast: Bool
    ) -> CodecStep? {
        var source = ZSTD_inBuffer(src: input.baseAddress, size: input.count, pos: 0)
        var target = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: 0)
        let left = ZSTD_compressStream2(
            stream,
            &target,
            &source,
            isLast ? ZSTD_e_end : ZSTD_e_continue
        )
        guard ZSTD_isError(left) == 0 else { return nil }
        return CodecStep(read: source.pos, written: target.pos, isAtEnd: isLast && left == 0)
    }
}
