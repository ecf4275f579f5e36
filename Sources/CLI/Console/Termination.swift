import Dispatch
import Glibc
import Synchronization

/// Turns SIGINT, SIGTERM and SIGHUP into a request to stop, so that work can clean up first.
///
/// The request lasts, so it also stops the later stages of a command.
enum Termination {
    /// The first signal, or 0.
    private static let received = Atomic<Int32>(0)
    /// The actions that ``intercept()`` has replaced.
    private static let replaced = Mutex<[Int32: sigaction]>([:])
    /// A pipe that becomes readable at the first signal, and is never read.
    private static let wakeup: (reader: Int32, writer: Int32) = {
        var ends: [Int32] = [-1, -1]
        _ = pipe(&ends)
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        return (ends[0], ends[1])
    }()

    static var isRequested: Bool { received.load(ordering: .acquiring) != 0 }

    /// Keeps the signals from ending the process until ``release()``.
    static func intercept() {
        // A signal handler must not be the first to use a lazy property.
        _ = (wakeup, isRequested)
        replaced.withLock { replaced in
            guard replaced.isEmpty else { return }
            for number in [SIGINT, SIGTERM, SIGHUP] {
                var action = sigaction()
                sigaction(number, nil, &action)
                // nohup ignores SIGHUP, so that the command outlives its terminal.
                let handler = unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self)
                if number == SIGHUP, handler == 1 { continue }
                replaced[number] = action
                signal(number) { Termination.record($0) }
            }
        }
    }

    /// Restores the previous actions, and passes a signal that has arrived on to them.
    static func release() {
        replaced.withLock { replaced in
            for (number, var action) in replaced { sigaction(number, &action, nil) }
            replaced = [:]
        }
        guard isRequested else { return }
        // Dispatch's threads block signals, and another thread could handle this one too late.
        let number = received.load(ordering: .acquiring)
        var signals = sigset_t()
        sigemptyset(&signals)
        sigaddset(&signals, number)
        pthread_sigmask(SIG_UNBLOCK, &signals, nil)
        raise(number)
    }

    /// Intercepts the signals, and waits until one has arrived or the task is canceled.
    static func wait() async {
        intercept()
        let (requests, sink) = AsyncStream.makeStream(of: Void.self)
        let source = DispatchSource.makeReadSource(fileDescriptor: wakeup.reader)
        source.setEventHandler { sink.finish() }
        source.resume()
        for await _ in requests {}
        source.cancel()
    }

    /// Waits for a signal, which ends the process after a time even if the caller hangs.
    static func wait(endingAfter limit: Duration) async {
        await wait()
        guard isRequested else { return }
        Task.detached {
            try? await Task.sleep(for: limit)
            release()
        }
    }

    private static func record(_ number: Int32) {
        guard received.compareExchange(expected: 0, desired: number, ordering: .releasing).exchanged
        else { return }
        var byte: UInt8 = 0
        _ = write(wakeup.writer, &byte, 1)
    }
}
