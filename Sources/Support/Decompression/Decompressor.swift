/// Decompresses a gzip or zstd stream in constant memory, and passes other data through.
package struct Decompressor {
    package struct InvalidError: Error, CustomStringConvertible {
        package let description: String
    }

    private static let pieceSize = 1 << 20
    private static let unsupported: [(program: String, magic: [UInt8])] =
        [
            ("xz", [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0])
        ] + (1...9).map { ("bzip2", Array("BZh\($0)1AY".utf8)) }

    private let codec: (any Codec)?
    private var input: ArraySlice<UInt8> = []
    /// Whether the codec may have more output without more input.
    private var isOutputFull = false
    private var isAtEnd = false

    /// Selects the format by the first bytes of the stream, which must also be appended.
    package init(for start: [UInt8]) throws(InvalidError) {
        if let program = Self.unsupported.first(where: { start.starts(with: $0.magic) })?.program {
            throw InvalidError(
                description:
                    "it is compressed with \(program). Pipe it through \(program) -dc, and pass - as the file"
            )
        }
        if Gzip.matches(start) {
            codec = Gzip()
        } else {
            codec = Zstd.matches(start) ? Zstd() : nil
        }
    }

    /// Returns all data at once, or `nil` if it is larger than `limit` bytes.
    package static func unpacked(_ bytes: [UInt8], limit: Int) throws(InvalidError) -> [UInt8]? {
        var decompressor = try Self(for: bytes)
        decompressor.append(bytes)
        var output: [UInt8] = []
        while let piece = try decompressor.next() {
            output += piece
            if output.count > limit { return nil }
        }
        try decompressor.finish()
        return output
    }

    package mutating func append(_ bytes: [UInt8]) {
        input = input.isEmpty ? bytes[...] : input + bytes
    }

    /// Returns the next piece of output, or `nil` if that needs more input.
    package mutating func next() throws(InvalidError) -> [UInt8]? {
        guard let codec else { return input.isEmpty ? nil : Array(exchange(&input, with: [])) }
        // bsdtar pads its compressed output to a whole block.
        if isAtEnd { input = input.drop { $0 == 0 } }
        guard !input.isEmpty || (isOutputFull && !isAtEnd) else { return nil }
        var step: CodecStep?
        let output = [UInt8](unsafeUninitializedCapacity: Self.pieceSize) { buffer, count in
            let space = UnsafeMutableBufferPointer(rebasing: buffer.prefix(Self.pieceSize))
            step = input.withUnsafeBufferPointer { codec.decode($0, into: space) }
            count = step?.written ?? 0
        }
        guard let step else { throw InvalidError(description: "its compressed data is damaged") }
        input = input.dropFirst(step.read)
        isOutputFull = step.written == Self.pieceSize
        isAtEnd = step.isAtEnd
        return output
    }

    /// Throws if the stream was cut off.
    package func finish() throws(InvalidError) {
        guard codec == nil || isAtEnd else { throw InvalidError(description: "it is incomplete") }
    }
}

struct CodecStep {
    let read: Int
    let written: Int
    /// Whether a gzip member or a zstd frame has ended, which another one can follow.
    let isAtEnd: Bool
}

protocol Codec: AnyObject {
    /// Returns `nil` if the input is invalid.
    func decode(_ input: UnsafeBufferPointer<UInt8>, into output: UnsafeMutableBufferPointer<UInt8>)
        -> CodecStep?
}
