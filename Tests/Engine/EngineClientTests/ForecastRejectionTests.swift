import Basics
import ClusterSession
import Forecasting
import Hosting
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Tests which live clusters can be forecast.
@Suite(.optIn(.system)) struct ForecastRejectionTests {
    @Test(arguments: [(1, 1, true), (3, 2, true), (3, 1, false), (2, 1, false), (5, 2, false)])
    func `does not forecast a cluster without quorum`(
        total: Int,
        reachable: Int,
        isForecast: Bool
    ) {
        let managers = ManagersSummary(total: total, reachable: reachable, leader: nil)
        let rejection = MirroredWorld.whyNoForecast(managers)
        #expect((rejection == nil) == isForecast)
        #expect(rejection?.message.contains("no quorum") != false)
    }

    @Test func `forecasts a drain and a scale on a live cluster`() async throws {
        let served = try await ServedEngine.start(seed: 3)
        let web = try await served.createService("web", replicas: 3)
        await served.host.skip(.seconds(30))
        let session = try await EngineSession.attach(to: served.target)
        let service = try #require(await session.snapshot().store.service(web))
        var spec = service.spec
        spec.mode = .replicated(replicas: 5)
        let command = ClusterCommand.updateService(
            web,
            version: service.meta.version,
            spec: spec
        )
        let forecast = try await session.forecast(ForecastRequest([command]))
        #expect(forecast.basis == .estimate)
        #expect(forecast.services.map(\.before) == [3])
        #expect(forecast.services.map(\.after) == [5])
        #expect(await session.snapshot().store.service(web)?.spec.mode == service.spec.mode)
        await session.close()
        await served.stop()
    }
}
