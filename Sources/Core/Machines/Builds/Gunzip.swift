import Decompression
package import SwarmModel

/// Decompresses gzip data that fits in memory.
package enum Gunzip {
    private static let sizeMaximum = 256 * 1_048_576

    /// Decompresses gzip data, and returns other data unchanged.
    ///
    /// - Throws: 400 if the data is corrupt or too large.
    package static func unpacked(_ bytes: [UInt8]) throws(EngineError) -> [UInt8] {
        guard Gzip.matches(bytes) else { return bytes }
        guard let output = try? Decompressor.unpacked(bytes, limit: sizeMaximum) else {
            throw .wrong("gzip: invalid data")
        }
        return output
    }
}
