import CReplicaShim
import Glibc
import Synchronization

/// Reads a pipe whenever it has data, without polling.
struct PipeWatch: Sendable {
    private let number: UInt64

    /// - Parameters:
    ///   - file: a non-blocking read end, which is closed when the watch ends.
    ///   - take: receives the data. It is called a last time with no bytes when all writers have
    ///     closed the pipe.
    init(_ file: Int32, take: @escaping @Sendable ([UInt8]) -> Void) {
        number = PipeLoop.shared.add(file, take)
    }

    func end() { PipeLoop.shared.remove(number) }
}

/// The single thread that waits on all pipes.
///
/// Dispatch sources can crash if the last writer closes the pipe while the source is being
/// canceled.
private final class PipeLoop: Sendable {
    static let shared = PipeLoop()

    private struct Pipe {
        var file: Int32
        var take: @Sendable ([UInt8]) -> Void
    }

    private struct State {
        /// Keyed by a number that is never reused, so a late event cannot reach a different pipe.
        var pipes: [UInt64: Pipe] = [:]
        var last: UInt64 = 0
    }

    private let state = Mutex(State())
    /// Written to when the set of pipes changes, to wake the thread.
    private let wakeup: (reading: Int32, writing: Int32)

    private init() {
        var ends: [Int32] = [-1, -1]
        let result = creplica_pipe(&ends)
        precondition(result == 0, "cannot create a pipe: \(String(cString: strerror(errno)))")
        for end in ends { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
        wakeup = (ends[0], ends[1])
        var thread = pthread_t()
        // The thread blocks until `shared` is initialized.
        pthread_create(&thread, nil, { _ in PipeLoop.shared.run() }, nil)
        pthread_detach(thread)
    }

    func add(_ file: Int32, _ take: @escaping @Sendable ([UInt8]) -> Void) -> UInt64 {
        defer { ring() }
        return state.withLock { state in
            state.last += 1
            state.pipes[state.last] = Pipe(file: file, take: take)
            return state.last
        }
    }

    func remove(_ number: UInt64) {
        let isKnown = state.withLock { state in
            guard let pipe = state.pipes.removeValue(forKey: number) else { return false }
            // Reads also hold the lock, so none can be in progress.
            close(pipe.file)
            return true
        }
        if isKnown { ring() }
    }

    /// Wakes the thread.
    ///
    /// If the pipe is full, a wake-up is already pending.
    private func ring() { _ = write(wakeup.writing, [1], 1) }

    private func run() -> Never {
        while true {
            let pipes = state.withLock { $0.pipes.map { (number: $0.key, file: $0.value.file) } }
            var descriptors = [pollfd(fd: wakeup.reading, events: Int16(POLLIN), revents: 0)]
            descriptors += pipes.map { pollfd(fd: $0.file, events: Int16(POLLIN), revents: 0) }
            guard poll(&descriptors, nfds_t(descriptors.count), -1) > 0 else { continue }
            if descriptors[0].revents != 0 {
                var strokes = [UInt8](repeating: 0, count: 256)
                _ = read(wakeup.reading, &strokes, strokes.count)
            }
            for (pipe, descriptor) in zip(pipes, descriptors.dropFirst())
            where descriptor.revents != 0 {
                serve(pipe.number)
            }
        }
    }

    private func serve(_ number: UInt64) {
        var bytes = [UInt8](repeating: 0, count: 4_096)
        let (take, count) = state.withLock { state -> ((@Sendable ([UInt8]) -> Void)?, Int) in
            guard let pipe = state.pipes[number] else { return (nil, 0) }
            let count = read(pipe.file, &bytes, bytes.count)
            if count < 0, errno == EAGAIN || errno == EINTR { return (nil, 0) }
            if count <= 0 {
                state.pipes[number] = nil
                close(pipe.file)
            }
            return (pipe.take, count)
        }
        take?(Array(bytes.prefix(max(0, count))))
    }
}
