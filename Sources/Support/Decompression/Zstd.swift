import CZstd

final class Zstd: Codec {
    private let stream = ZSTD_createDStream()

    /// pzstd starts with a skippable frame (zstd.h, `ZSTD_MAGIC_SKIPPABLE_START`).
    static func matches(_ start: [UInt8]) -> Bool {
        start.starts(with: [0x28, 0xB5, 0x2F, 0xFD])
            || start.starts(with: [0x50, 0x2A, 0x4D, 0x18])
    }

    init() {
        // The default limit rejects the output of `zstd --long=31`.
        ZSTD_DCtx_setParameter(stream, ZSTD_d_windowLogMax, 31)
    }

    deinit { ZSTD_freeDStream(stream) }

    func decode(_ input: UnsafeBufferPointer<UInt8>, into output: UnsafeMutableBufferPointer<UInt8>)
        -> CodecStep?
    {
        var source = ZSTD_inBuffer(src: input.baseAddress, size: input.count, pos: 0)
        var target = ZSTD_outBuffer(dst: output.baseAddress, size: output.count, pos: 0)
        let status = ZSTD_decompressStream(stream, &target, &source)
        guard ZSTD_isError(status) == 0 else { return nil }
        return CodecStep(read: source.pos, written: target.pos, isAtEnd: status == 0)
    }
}
