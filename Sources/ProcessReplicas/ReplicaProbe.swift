import Basics
import CReplicaShim
import Glibc
import ReplicaFiles

/// One check of a replica's health: a command beside it, with a shim that ends it in time.
struct ReplicaProbe: Sendable {
    /// As moby has it.
    private static let outputLimit = 4_096

    let program: String
    let order: ShimOrder
    let timeout: Duration

    /// Runs it to its end; whether it found the replica well, and what it said.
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
        // Read to the end whatever it says: one that nobody listens to would wait.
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
