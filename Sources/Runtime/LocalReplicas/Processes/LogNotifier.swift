import Glibc
import Synchronization

/// Notifies log followers of new output.
///
/// It uses inotify, so no polling is needed.
final class LogNotifier: Sendable {
    private typealias Listeners = [Int: AsyncStream<Void>.Continuation]

    private let file: Int32
    /// The listeners, keyed by the directory's watch descriptor.
    private let directories = Mutex<[Int32: Listeners]>([:])
    private let numbers = Atomic(0)
    private let watch: Mutex<PipeWatch?> = Mutex(nil)

    init() {
        file = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
        guard file >= 0 else { return }
        let watch = PipeWatch(file) { [weak self] in self?.ring($0) }
        self.watch.withLock { $0 = watch }
    }

    deinit { watch.withLock { $0?.end() } }

    /// Streams a coalesced notification for writes in a directory.
    ///
    /// The stream ends when the directory is removed.
    func changes(in directory: String) -> AsyncStream<Void> {
        let (stream, sink) = AsyncStream.makeStream(
            of: Void.self,
            bufferingPolicy: .bufferingNewest(1)
        )
        let mask = UInt32(IN_MODIFY) | UInt32(IN_CREATE) | UInt32(IN_DELETE_SELF)
        let number = numbers.add(1, ordering: .relaxed).newValue
        let directory = directories.withLock { directories -> Int32 in
            let index = inotify_add_watch(file, directory, mask)
            if index >= 0 { directories[index, default: [:]][number] = sink }
            return index
        }
        guard directory >= 0 else {
            sink.finish()
            return stream
        }
        sink.onTermination = { [weak self] _ in self?.forget(number, in: directory) }
        return stream
    }

    /// Ends the streams of a directory that is about to be removed.
    ///
    /// The kernel would not report the removal while a file in the directory is still open.
    func end(_ directory: String) {
        directories.withLock { directories in
            if directories.isEmpty { return }
            // This returns the existing watch descriptor, if any. Removing the watch generates
            // IN_IGNORED, which ends the streams.
            let index = inotify_add_watch(file, directory, UInt32(IN_DELETE_SELF))
            if index >= 0 { inotify_rm_watch(file, index) }
        }
    }

    private func forget(_ number: Int, in directory: Int32) {
        directories.withLock { directories in
            guard directories[directory]?.removeValue(forKey: number) != nil else { return }
            guard directories[directory]?.isEmpty == true else { return }
            directories[directory] = nil
            inotify_rm_watch(file, directory)
        }
    }

    /// Parses inotify(7) events, each with a watch descriptor, a mask and a name.
    private func ring(_ bytes: [UInt8]) {
        var rest = bytes[...]
        while rest.count >= 16 {
            let fields = rest.withUnsafeBytes { bytes in
                (0..<4).map { bytes.loadUnaligned(fromByteOffset: $0 * 4, as: UInt32.self) }
            }
            let directory = Int32(bitPattern: fields[0])
            let isGone = fields[1] & UInt32(IN_IGNORED) != 0
            let listeners = directories.withLock { directories in
                isGone ? directories.removeValue(forKey: directory) : directories[directory]
            }
            for sink in (listeners ?? [:]).values {
                if isGone { sink.finish() } else { sink.yield() }
            }
            rest = rest.dropFirst(16 + Int(fields[3]))
        }
    }
}
