import Foundation

extension Measurement {
    /// Measures the best possible create rate for an engine that syncs to disk before it responds.
    ///
    /// A thread reads a request, writes one page of a preallocated file, syncs and responds.
    static func floorFigures() throws -> [Figure] {
        let (rounds, length) = (Extent.few(300), 4_096)
        let path = FileManager.default.temporaryDirectory.path + "/skep-floor-\(getpid())"
        let file = open(path, O_RDWR | O_CREAT | O_EXCL, 0o600)
        var ends: [Int32] = [-1, -1]
        guard file >= 0, socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0 else {
            throw Unmeasurable("cannot create \(path) or a socket pair")
        }
        unlink(path)
        var page = [UInt8](repeating: 1, count: length)
        for _ in 0..<rounds { write(file, page, length) }
        fsync(file)
        Thread.detachNewThread { [server = ends[1], page] in
            var page = page
            for round in 0..<rounds where read(server, &page, 1) == 1 {
                guard pwrite(file, page, length, round * length) == length, fdatasync(file) == 0
                else { break }
                write(server, page, 1)
            }
            close(server)
            close(file)
        }
        defer { close(ends[0]) }
        let began = nanosecondsNow()
        for _ in 0..<rounds {
            guard write(ends[0], page, 1) == 1, read(ends[0], &page, 1) == 1 else {
                throw Unmeasurable("cannot write to \(path)")
            }
        }
        let seconds = Double(nanosecondsNow() - began) / 1e9
        return [Figure("api-floor-create-rate", Double(rounds) / seconds, "1/s")]
    }
}
