package import ClusterSession
import Forecasting
package import SwarmModel

// Forecasts for a cluster that is known only from its API lists.
extension EngineSession {
    package func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast {
        try await forecaster.forecast(request, of: await snapshot())
    }

    package func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast {
        try await forecaster.rehearse(script, of: await snapshot())
    }

    package func placement(
        of question: PlacementQuestion
    ) async throws(EngineError) -> PlacementReport {
        try await forecaster.placement(of: question, in: await snapshot())
    }
}
