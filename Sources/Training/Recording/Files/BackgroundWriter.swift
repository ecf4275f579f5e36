import POSIX
import Basics
import Glibc
import Synchronization

/// Encodes a sequence of items as bytes.
package protocol RecordEncoder: Sendable {
    associatedtype Item: Sendable

    /// Adds an item to the write queue.
    ///
    /// Queued items that it supersedes may be dropped.
    static func enqueue(_ item: Item, at time: Duration, in waiting: inout [Waiting<Item>])

    /// Encodes an item.
    ///
    /// - Parameters:
    ///   - item: the item to encode.
    ///   - time: the time since the start of the file. It never decreases.
    /// - Returns: the bytes to append to the file.
    /// - Throws: an error if the item cannot be encoded. Writing then stops.
    mutating func bytes(for item: Item, at time: Duration) throws -> [UInt8]

    /// Returns the bytes that end the file.
    mutating func ending(at time: Duration) throws -> [UInt8]
}

/// A queued item and its arrival time.
package struct Waiting<Item: Sendable>: Sendable {
    package var item: Item
    package var time: Duration

    package init(item: Item, time: Duration) {
        self.item = item
        self.time = time
    }
}

/// An error in creating or reading a file, shown to the user.
package struct FileWriteError: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String

    init(_ path: String, _ reason: String) { description = "\(path): \(reason)" }

    init(_ path: String, _ number: Int32) {
        description = "\(path): \(String(cString: strerror(number)))"
    }
}

/// Writes a new file in the background, so that producers never wait for the disk.
package final class BackgroundWriter<Writer: RecordEncoder>: Sendable {
    private let mail = PendingWrites<Writer>()
    private let work: Task<String?, Never>

    /// Creates the file, readable only by its owner.
    ///
    /// - Throws: ``FileWriteError``, including if the file already exists.
    package init(path: String, scribe: Writer) throws(FileWriteError) {
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw FileWriteError(path, errno) }
        let mail = mail
        work = Task.detached(priority: .utility) {
            defer { Glibc.close(file) }
            return await Self.work(mail, scribe, file, path)
        }
    }

    package func record(_ item: Writer.Item) { mail.put(item) }

    /// Writes the remaining items and closes the file.
    ///
    /// - Returns: the reason why the file is incomplete, or `nil` if it is complete.
    package func close() async -> String? {
        mail.close()
        return await work.value
    }

    /// Waits until writing stops.
    ///
    /// The value is the error message, or `nil` if the file was closed cleanly.
    package var end: String? { get async { await work.value } }

    private static func work(
        _ mail: PendingWrites<Writer>,
        _ start: Writer,
        _ file: Int32,
        _ path: String
    ) async -> String? {
        var scribe = start
        for await _ in mail.wakeup {
            let (waiting, isClosed) = mail.take()
            do {
                var bytes: [UInt8] = []
                for item in waiting { bytes += try scribe.bytes(for: item.item, at: item.time) }
                if isClosed { bytes += try scribe.ending(at: mail.now) }
                if let number = OutputFile.write(bytes, to: file) {
                    throw FileWriteError(path, number)
                }
            } catch {
                mail.refuse()
                return "\(error)"
            }
            if isClosed { return nil }
        }
        return nil
    }
}

/// The queue of items to write.
private final class PendingWrites<Writer: RecordEncoder>: Sendable {
    private struct Box {
        var waiting: [Waiting<Writer.Item>] = []
        var isClosed = false
    }

    private let box = Mutex(Box())
    private let start = MonotonicTime.now
    private let ring: AsyncStream<Void>.Continuation
    let wakeup: AsyncStream<Void>

    init() {
        (wakeup, ring) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    var now: Duration { MonotonicTime.now - start }

    func put(_ item: Writer.Item) {
        box.withLock { box in
            // Read the time under the lock, so that times never decrease.
            if !box.isClosed { Writer.enqueue(item, at: now, in: &box.waiting) }
        }
        ring.yield()
    }

    func take() -> (waiting: [Waiting<Writer.Item>], isClosed: Bool) {
        box.withLock { box in
            defer { box.waiting = [] }
            return (box.waiting, box.isClosed)
        }
    }

    func close() {
        box.withLock { $0.isClosed = true }
        ring.yield()
    }

    /// Discards the queued items and all later ones, after the writer has stopped.
    func refuse() {
        box.withLock { box in
            box.isClosed = true
            box.waiting = []
        }
    }
}

enum MonotonicTime {
    static var now: Duration {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return .nanoseconds(Int64(time.tv_sec) * 1_000_000_000 + Int64(time.tv_nsec))
    }
}
