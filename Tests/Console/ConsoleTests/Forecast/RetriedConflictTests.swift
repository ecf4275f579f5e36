import Basics
import ClusterSession
import Forecasting
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

struct RetriedConflictTests {
    private struct StaleScale: ClusterOperation {
        private var attempts = 0
        var isOver: Bool { attempts >= 2 }
        var status: String { "scaling" }

        mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
            guard !isOver, let service = snapshot.store.service(named: "web") else { return [] }
            attempts += 1
            var spec = service.spec
            spec.mode = .replicated(replicas: 2)
            return [
                .updateService(
                    service.id,
                    version: attempts == 1 ? 1 : service.meta.version,
                    spec: spec
                )
            ]
        }

        func stop(_: StopReason) {}
    }

    @Test func `a conflict that an operation retries is no rejection in its dry run`() throws {
        var live = try LiveCluster()
        try live.create("web")
        live.run(.seconds(20))
        let forecast = Forecaster.play(
            OperationDryRun { _ in StaleScale() },
            in: live.world,
            at: live.world.now,
            basis: .rehearsal
        )
        #expect(forecast.rejections == [] && forecast.services.map(\.after) == [2])
    }
}
