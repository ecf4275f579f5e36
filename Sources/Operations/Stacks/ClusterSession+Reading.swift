package import Basics
package import ClusterSession
import Operations
package import SwarmModel

extension ClusterSession {
    /// Forecasts commands together with their release record writes, because those writes affect
    /// the random IDs of later objects.
    package func forecastRecorded(_ request: ForecastRequest) async throws(EngineError) -> Forecast
    {
        guard request.recordsReleases else { return try await forecast(request) }
        let snapshot = await snapshot()
        var recorded = request
        recorded.commands = request.commands.flatMap { command in
            let write = ReleaseBookkeeping(
                around: command,
                in: snapshot.store,
                now: snapshot.now
            )
            .write
            let record = DataRecord.write(before: command, in: snapshot.store, now: snapshot.now)
            return [write, record, command].compactMap(\.self)
        }
        return try await forecast(recorded)
    }

    /// Asks the engine for a service's version, which the snapshot may not have yet.
    package func currentVersion(of id: ServiceID) async -> UInt64? {
        guard let text = await json(of: .service(id)) else { return nil }
        let object = try? JSONValue(bytes: Array(text.utf8))
        return object?["Version"]?["Index"]?.integer.map { UInt64(clamping: $0) }
    }
}
