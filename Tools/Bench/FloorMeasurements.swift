import Foundation

extension Measurement {
    /// What no engine can beat that has a creation on its disk before it answers.
    ///
    /// A thread that takes a request, writes one page of a file that is laid out, syncs and answers.
    static func floorFigures() throws -> [Figure] {
        let (rounds, length) = (Extent.few(300), 4_096)
        let path = FileManager.default.temporaryDirectory.path + "/skep-floor-\(getpid())"
        let file = open(path, O_RDWR | O_CREAT | O_EXCL, 0o600)
        var ends: [Int32] = [-1, -1]
        guard file >= 0, socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0, &ends) == 0 else {
            throw Unmeasurable("\(path) or a socket cannot be made")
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
                throw Unmeasurable("\(path) cannot be written")
            }
        }
        let seconds = Double(nanosecondsNow() - began) / 1e9
        return [Figure("api-floor-create-rate", Double(rounds) / seconds, "1/s")]
    }
}
