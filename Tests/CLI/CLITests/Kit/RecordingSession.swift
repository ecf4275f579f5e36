import Basics
import ClusterSession
import Hosting
import SwarmModel
import Synchronization
import UncheckedWrites

/// Passes everything on to a simulated cluster, and lists the writes that it has accepted.
final class RecordingSession: ClusterSession {
    let base: HostSession
    private let accepted = Mutex<[ClusterCommand]>([])

    init(_ base: HostSession) { self.base = base }

    var writes: [ClusterCommand] { accepted.withLock { $0 } }

    func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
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
