import Basics
package import ClusterSession
import Forecasting
package import SwarmModel
import SwarmWorld

// Forecasts always run on a copy of the cluster and never block the host.
extension HostSession {
    package func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast {
        let (world, moment) = await host.worldAndMoment()
        return await Self.lookAhead { mustStop in
            Forecaster.forecast(
                request,
                in: world.withoutRuntime,
                at: moment,
                basis: basis(.exact),
                mustStop: mustStop
            )
        }
    }

    package func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast {
        let (world, moment) = await host.worldAndMoment()
        return await Self.lookAhead { mustStop in
            Forecaster.play(
                script,
                in: world.withoutRuntime,
                at: moment,
                basis: basis(.rehearsal),
                mustStop: mustStop
            )
        }
    }

    /// Returns how reliable a forecast is.
    ///
    /// It is only an estimate for real replicas, whose timing is unknown, and for a copy of them.
    private func basis(_ usual: Forecast.Basis) -> Forecast.Basis {
        host.isEstimated ? .estimate : usual
    }

    package func placement(
        of question: PlacementQuestion
    ) async throws(EngineError) -> PlacementReport {
        try await host.worldNow().placement(of: question)
    }

    /// Runs a forecast concurrently until it finishes, is canceled or times out.
    @concurrent
    private static func lookAhead(
        _ work: @Sendable (_ mustStop: () -> Bool) -> Forecast
    ) async -> Forecast {
        let limit = ContinuousClock.now + Forecaster.workLimit
        return work { Task.isCancelled || ContinuousClock.now >= limit }
    }
}
