import Basics
package import ClusterSession
import Glibc
import POSIX
package import SwarmModel

/// Sorts any number of log lines by time, in a bounded amount of memory.
///
/// An engine sends the lines of a service's tasks in any interleaving, so the oldest line can come
/// last. Lines that exceed the memory limit go to a temporary file in sorted runs, which are merged
/// at the end. The sort is stable, so the lines of a task keep their order.
package struct LogSorter: ~Copyable {
    private struct Source: Hashable {
        let task: TaskID
        let node: NodeID?
        let stream: LogLine.Stream
    }

    /// Sorted lines, of which the first are in memory and the others in blocks of the file.
    private struct Run {
        var lines: ArraySlice<LogLine> = []
        var blocks: ArraySlice<Range<Int>> = []
    }

    /// The size in bytes of a line in memory, apart from its text.
    private static let overhead = 128
    private static let blockLines = 512
    /// The size of a line's time, source and length in the file.
    private static let headerSize = 16

    private let directory: String
    private let memoryLimit: Int
    private var waiting: [LogLine] = []
    private var waitingBytes = 0
    private var runs: [Run] = []
    private var sources: [Source] = []
    private var indices: [Source: Int32] = [:]
    private var file: Int32?
    private var fileSize = 0
    /// Whether the file cannot be written, in which case further lines stay in memory.
    private var isFileFull = false

    package init(directory: String, memoryLimit: Int = 12 << 20) {
        (self.directory, self.memoryLimit) = (directory, memoryLimit)
    }

    deinit { if let file { close(file) } }

    package mutating func add(_ lines: [LogLine]) {
        waiting += lines
        waitingBytes += lines.reduce(0) { $0 + $1.text.utf8.count + Self.overhead }
        if waitingBytes > memoryLimit { endRun(spills: !isFileFull) }
    }

    /// Removes and returns the oldest lines, or an empty array if there are none left.
    package mutating func take() throws(EngineError) -> [LogLine] {
        if !waiting.isEmpty { endRun(spills: false) }
        var lines: [LogLine] = []
        while lines.count < Self.blockLines, let oldest = try oldestRun() {
            lines.append(runs[oldest].lines.removeFirst())
        }
        if lines.isEmpty { runs = [] }
        return lines
    }

    private mutating func oldestRun() throws(EngineError) -> Int? {
        var oldest: (index: Int, moment: Moment)?
        for index in runs.indices {
            if runs[index].lines.isEmpty, let block = runs[index].blocks.popFirst() {
                runs[index].lines = try read(block)[...]
            }
            guard !runs[index].lines.isEmpty else { continue }
            let moment = runs[index].lines[runs[index].lines.startIndex].moment
            if oldest.map({ moment < $0.moment }) ?? true { oldest = (index, moment) }
        }
        return oldest?.index
    }

    private mutating func endRun(spills: Bool) {
        var lines = waiting
        (waiting, waitingBytes) = ([], 0)
        lines.sort { $0.moment < $1.moment }
        let blocks = spills ? write(lines) : nil
        isFileFull = isFileFull || spills && blocks == nil
        runs.append(blocks.map { Run(blocks: $0[...]) } ?? Run(lines: lines[...]))
    }

    // MARK: - The file

    private mutating func write(_ lines: [LogLine]) -> [Range<Int>]? {
        if file == nil { file = Self.createFile(in: directory) }
        guard let file else { return nil }
        var blocks: [Range<Int>] = []
        for start in stride(from: 0, to: lines.count, by: Self.blockLines) {
            var bytes: [UInt8] = []
            for line in lines[start...].prefix(Self.blockLines) {
                let header = (line.moment.nanoseconds, index(of: line), Int32(line.text.utf8.count))
                withUnsafeBytes(of: header) { bytes.append(contentsOf: $0) }
                bytes.append(contentsOf: line.text.utf8)
            }
            guard OutputFile.write(bytes, to: file) == nil else { return nil }
            blocks.append(fileSize..<fileSize + bytes.count)
            fileSize += bytes.count
        }
        return blocks
    }

    private func read(_ block: Range<Int>) throws(EngineError) -> [LogLine] {
        var bytes = [UInt8](repeating: 0, count: block.count)
        guard let file, pread(file, &bytes, block.count, off_t(block.lowerBound)) == block.count
        else {
            throw EngineError(
                status: 0,
                message: "cannot read the temporary file in \(directory); set TMPDIR to another one"
            )
        }
        return bytes.withUnsafeBytes { bytes in
            var lines: [LogLine] = []
            var offset = 0
            while offset < bytes.count {
                let (time, index, length) = bytes.loadUnaligned(
                    fromByteOffset: offset,
                    as: (Int64, Int32, Int32).self
                )
                let text = bytes[(offset + Self.headerSize)...].prefix(Int(length))
                let source = sources[Int(index)]
                lines.append(
                    LogLine(
                        moment: Moment(nanoseconds: time),
                        task: source.task,
                        node: source.node,
                        stream: source.stream,
                        text: String(decoding: text, as: UTF8.self)
                    )
                )
                offset = text.endIndex
            }
            return lines
        }
    }

    private mutating func index(of line: LogLine) -> Int32 {
        let source = Source(task: line.task, node: line.node, stream: line.stream)
        if let index = indices[source] { return index }
        indices[source] = Int32(sources.count)
        sources.append(source)
        return Int32(sources.count - 1)
    }

    /// Creates a file without a name, which nobody else can open and no crash leaves behind.
    private static func createFile(in directory: String) -> Int32? {
        var path = Array("\(directory)/skep-logs-XXXXXX".utf8CString)
        let file = mkstemp(&path)
        guard file >= 0 else { return nil }
        unlink(path)
        return file
    }
}
