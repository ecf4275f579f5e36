import Glibc

package enum OutputFile {
    /// Writes all bytes, and returns the error number if that fails.
    package static func write(_ bytes: [UInt8], to file: Int32) -> Int32? {
        var sent = 0
        while sent < bytes.count {
            let count = bytes[sent...].withUnsafeBytes {
                Glibc.write(file, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return errno }
            sent += count
        }
        return nil
    }
}
