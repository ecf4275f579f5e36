import NIOCore
import Synchronization

/// Runs tasks on the connections' event loop.
///
/// Work that is no slower than a thread switch runs there, which saves two wake-ups per request.
final class LoopExecutor: TaskExecutor {
    private let loop: any EventLoop
    private let isOpen = Mutex(true)

    init(_ loop: any EventLoop) { self.loop = loop }

    func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        let isTaken = isOpen.withLock { isOpen in
            if isOpen {
                loop.execute { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
            }
            return isOpen
        }
        // A task that outlives the server finishes on the global executor.
        if !isTaken { globalConcurrentExecutor.enqueue(ExecutorJob(job)) }
    }

    /// Stops accepting jobs.
    ///
    /// Call this before the event loop shuts down.
    func close() { isOpen.withLock { $0 = false } }
}
