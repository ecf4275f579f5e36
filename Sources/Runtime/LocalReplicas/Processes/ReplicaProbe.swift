import Basics
import CReplicaShim
import Glibc
import POSIX
import SwarmModel

/// One health probe of a replica.
///
/// The command runs alongside the replica, under a supervisor process (shim) that enforces the
/// timeout.
struct ReplicaProbe: Sendable {
    let program: String
    let order: ShimRequest
    let timeout: Duration

    func run() async -> HealthRecord.Probe {
        let start = WallTime.now
        func failure(_ error: ReplicaError) -> HealthRecord.Probe {
            HealthRecord.Probe(start: start, end: .now, exitCode: -1, output: error.message)
        }
        var ends: [Int32] = [-1, -1]
        guard creplica_pipe(&ends) == 0 else { return failure(.last("pipe")) }
        let pid: pid_t
        do {
            defer { close(ends[1]) }
            pid = try order.start(program, output: ends[1])
        } catch {
            close(ends[0])
            return failure(error)
        }
        _ = fcntl(ends[0], F_SETFL, O_NONBLOCK)
        let (chunks, sink) = AsyncStream.makeStream(of: [UInt8].self)
        let watch = PipeWatch(ends[0]) { chunk in
            if chunk.isEmpty { sink.finish() } else { sink.yield(chunk) }
        }
        var output: [UInt8] = []
        // Drain the output even past the limit, because the probe would block on a full pipe.
        for await chunk in chunks where output.count <= HealthRecord.Probe.outputLimit {
            output += chunk
        }
        watch.end()
        let code = ShimRequest.reap(pid)
        return HealthRecord.Probe(
            start: start,
            end: .now,
            exitCode: code == CREPLICA_TIMED_OUT ? nil : code,
            bytes: output,
            timeout: timeout
        )
    }
}
