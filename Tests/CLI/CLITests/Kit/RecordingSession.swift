import Basics
import ClusterSession
import Hosting
import Operations
import SwarmModel
import Synchronization
import UncheckedWrites

/// Passes everything on to a simulated cluster, and lists the writes that it has accepted.
final class RecordingSession: ClusterSession {
    let base: HostSession
    private let accepted = Mutex<[ClusterCommand]>([])

    /// The number of service updates after which the engine fails.
    private let limit: Int

    init(_ base: HostSession, limit: Int = .max) { (self.base, self.limit) = (base, limit) }

    var writes: [ClusterCommand] { accepted.withLock { $0 } }

    func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        if command.service != nil, writes.count(where: { $0.service != nil }) >= limit {
            throw EngineError(status: 500, message: "the disk is full")
        }
        let outcome = try await base.perform(command)
        accepted.withLock { $0.append(command) }
        return outcome
    }

    func snapshot() async -> ClusterSnapshot { await base.snapshot() }
    func snapshots() async -> AsyncStream<ClusterSnapshot> { await base.snapshots() }
    func logs(_ request: LogRequest) async -> AsyncStream<[LogLine]> { await base.logs(request) }
    func json(of reference: ObjectReference) async -> String? { await base.json(of: reference) }
    func setClock(_ clock: ClockState) async throws(EngineError) { try await base.setClock(clock) }
    func close() async { await base.close() }

    func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast {
        try await base.forecast(request)
    }

    func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast {
        try await base.rehearse(script)
    }
}
