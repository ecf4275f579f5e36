import CMeasure
import Foundation
import Synchronization

/// A pseudo-terminal that replaces this process's stdin and stdout and is drained by a thread.
///
/// It allows measuring the CPU time and output of the real screen code in this process.
final class TerminalStandIn: Sendable {
    private let leader: Int32
    private let standardOutput: Int32
    private let bytes = Atomic<Int>(0)
    /// CPU nanoseconds of the draining thread.
    private let drainCPU = Atomic<Int>(0)
    /// Whether the last byte written was a bell character.
    private let hasRung = Atomic<Bool>(false)

    /// Redirects stdin and stdout to the pseudo-terminal.
    ///
    /// ``giveBack()`` restores stdout.
    init(columns: Int, rows: Int) throws(Unmeasurable) {
        var kept: Int32 = -1
        leader = cm_take_terminal(Int32(columns), Int32(rows), &kept)
        standardOutput = kept
        guard leader >= 0 else { throw Unmeasurable("cannot open a pseudo-terminal") }
        setenv("TERM", "xterm-256color", 1)
        setenv("LANG", "C.UTF-8", 1)
        Thread.detachNewThread { [self] in drain() }
    }

    private func drain() {
        var buffer = [UInt8](repeating: 0, count: 1 << 20)
        while case let count = read(leader, &buffer, buffer.count), count > 0 {
            bytes.add(count, ordering: .relaxed)
            drainCPU.store(Int(cm_thread_cpu()), ordering: .relaxed)
            if buffer[count - 1] == 7 { hasRung.store(true, ordering: .releasing) }
        }
    }

    /// Bytes written so far.
    var written: Int { bytes.load(ordering: .relaxed) }

    /// CPU seconds of this process, excluding the draining thread.
    var cpu: Double { ProcessUsage.cpu - Double(drainCPU.load(ordering: .relaxed)) / 1e9 }

    /// Waits until the output ends with a bell character.
    func waitForBell() {
        while !hasRung.exchange(false, ordering: .acquiring) { usleep(3_000) }
    }

    /// Restores the original stdout.
    func giveBack() {
        fflush(nil)
        dup2(standardOutput, STDOUT_FILENO)
    }
}
