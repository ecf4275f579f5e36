import Basics
import CReplicaShim
import Glibc
import ReplicaFiles

/// One health probe of a replica.
///
/// The command runs alongside the replica, under a supervisor process (shim) that enforces the
/// timeout.
struct ReplicaProbe: Sendable {
    /// The maximum number of output bytes that are kept, as in moby.
    private static let outputLimit = 4_096

    let program: String
    let order: ShimOrder
    let timeout: Duration

    /// Runs the probe and returns whether the replica is healthy, along with the output.
    func run() async -> (isWell: Bool, output: String) {
        var ends: [Int32] = [-1, -1]
        guard creplica_pipe(&ends) == 0 else { return (false, ReplicaRefusal.last("pipe").words) }
        let pid: pid_t
        do {
            defer { close(ends[1]) }
            pid = try order.start(program, output: ends[1])
        } catch {
            close(ends[0])
            return (false, error.words)
        }
        _ = fcntl(ends[0], F_SETFL, O_NONBLOCK)
        let (chunks, sink) = AsyncStream.makeStream(of: [UInt8].self)
        let watch = PipeWatch(ends[0]) { chunk in
            if chunk.isEmpty { sink.finish() } else { sink.yield(chunk) }
        }
        var output: [UInt8] = []
        var isCut = false
        // Drain the output even past the limit, because the probe would block on a full pipe.
        for await chunk in chunks {
            let room = Self.outputLimit - output.count
            output += chunk.prefix(room)
            isCut = isCut || chunk.count > room
        }
        watch.end()
        let code = ShimOrder.reap(pid)
        let text = String(decoding: output, as: UTF8.self) + (isCut ? "..." : "")
        guard code == CREPLICA_TIMED_OUT else { return (code == 0, text) }
        let words = "Health check exceeded timeout (\(GoDuration.format(timeout)))"
        return (false, text.isEmpty ? words : "\(words): \(text)")
    }
}
