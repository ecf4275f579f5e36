import Basics
import Glibc
import Replicas

/// Reads a replica's log from some line on: the file before, the present one, and what comes.
actor ReplicaLogReader {
    /// How much is read at once: the reader's memory, whatever the log's length.
    private static let portion = 262_144

    private let path: String
    /// Open files, oldest first; the last is the one that is written to.
    private var files: [Int32] = []
    /// A line whose end has not been written yet.
    private var rest: [UInt8] = []
    private var changes: AsyncStream<Void>.AsyncIterator?

    /// - Parameters:
    ///   - path: of the log.
    ///   - tail: how many old lines; `nil` = all.
    ///   - changes: tells when to look again; `nil` = ends with what there is.
    init(_ path: String, tail: Int?, changes: AsyncStream<Void>?) {
        self.path = path
        self.changes = changes?.makeAsyncIterator()
        files = Self.open(path)
        if let tail { Self.skip(files, toLast: tail) }
    }

    deinit { for file in files { close(file) } }

    /// The next lines; `nil` when there will be none.
    func next() async -> [ReplicaLine]? {
        while true {
            let lines = read()
            if !lines.isEmpty { return lines }
            if await !isStirred() {
                // What was written just before the folder went.
                let last = read()
                return last.isEmpty ? nil : last
            }
            reopen()
        }
    }

    private func isStirred() async -> Bool {
        // The iterator is taken out, since it may not be used by two at a time.
        guard var iterator = changes else { return false }
        changes = nil
        let change: Void? = await iterator.next(isolation: self)
        changes = change == nil ? nil : iterator
        return change != nil
    }

    /// Lines up to the end of what is written, or a portion of them.
    private func read() -> [ReplicaLine] {
        while let file = files.first {
            var bytes = [UInt8](repeating: 0, count: Self.portion)
            let count = Glibc.read(file, &bytes, bytes.count)
            if count > 0 {
                let lines = take(bytes[..<count])
                if lines.isEmpty { continue }
                return lines
            }
            if files.count == 1 { return [] }
            close(files.removeFirst())
            rest = []
        }
        return []
    }

    /// Goes over to the file that was begun anew, when the one before has been read.
    private func reopen() {
        let now = Self.identity(path)
        guard now != nil, now != files.last.flatMap(Self.identity) else { return }
        let file = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        if file >= 0 { files.append(file) }
    }

    private func take(_ bytes: ArraySlice<UInt8>) -> [ReplicaLine] {
        var lines: [ReplicaLine] = []
        var start = bytes.startIndex
        while let end = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) {
            let line = rest.isEmpty ? bytes[start..<end] : (rest + bytes[start..<end])[...]
            rest = []
            if let line = ReplicaLine(record: line) { lines.append(line) }
            start = end + 1
        }
        rest += bytes[start...]
        return lines
    }
}

// MARK: - The files

extension ReplicaLogReader {
    /// Opens the present file and the one before it, oldest first.
    private static func open(_ path: String) -> [Int32] {
        // The present one first: should it become the one before, it is there twice, not missing.
        let file = Glibc.open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return [] }
        let before = Glibc.open(path + ".1", O_RDONLY | O_CLOEXEC)
        guard before >= 0 else { return [file] }
        if identity(before) != identity(file) { return [before, file] }
        close(before)
        return [file]
    }

    private static func identity(_ file: Int32) -> UInt? {
        var status = stat()
        return fstat(file, &status) == 0 ? UInt(status.st_ino) : nil
    }

    private static func identity(_ path: String) -> UInt? {
        var status = stat()
        return stat(path, &status) == 0 ? UInt(status.st_ino) : nil
    }

    /// Moves the files on to where so many lines are left in all.
    private static func skip(_ files: [Int32], toLast count: Int) {
        var left = count
        for file in files.reversed() {
            var end = lseek(file, 0, SEEK_END)
            var isFound = left <= 0
            while end > 0, !isFound {
                let start = max(0, end - 65_536)
                var bytes = [UInt8](repeating: 0, count: end - start)
                let length = pread(file, &bytes, bytes.count, start)
                guard length == bytes.count else { return }
                for index in bytes.indices.reversed() where bytes[index] == UInt8(ascii: "\n") {
                    // The end of a line is the start of the next, which has been counted.
                    if left == 0 {
                        lseek(file, start + index + 1, SEEK_SET)
                        isFound = true
                        break
                    }
                    left -= 1
                }
                end = start
            }
            if !isFound { lseek(file, 0, SEEK_SET) }
        }
    }
}

extension ReplicaLine {
    /// Reads `NANOSECONDS o TEXT`, as the shim writes it; `nil` for what a full disk has torn.
    fileprivate init?(record: ArraySlice<UInt8>) {
        var time: Int64 = 0
        var index = record.startIndex
        while index < record.endIndex, case let digit = record[index] &- UInt8(ascii: "0"),
            digit < 10
        {
            time = time &* 10 &+ Int64(digit)
            index += 1
        }
        guard index > record.startIndex, index + 2 < record.endIndex,
            record[index] == UInt8(ascii: " "), record[index + 2] == UInt8(ascii: " ")
        else { return nil }
        self.init(
            time: WallTime(nanoseconds: time),
            isError: record[index + 1] == UInt8(ascii: "e"),
            text: String(decoding: record[(index + 3)...], as: UTF8.self)
        )
    }
}
