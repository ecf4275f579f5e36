import Basics
import ClusterSession
import Forecasting
import Hosting
import SwarmModel
import SwarmStore

/// Compares opening a copy of 10,000 tasks with the forecast of a drain from the same mirror.
extension Measurement {
    static let rehearsals: [Measurement] = [
        Measurement("rehearse-10k") { _ in
            try blocking {
                let stage = try await EngineStage.open(
                    services: Extent.few(100),
                    tasks: Extent.many(10_000)
                )
                let snapshot = await stage.session.snapshot()
                await stage.close()
                guard let node = snapshot.store.nodes.last else {
                    throw Unmeasurable("the cluster has no node")
                }
                var spec = node.spec
                spec.availability = .drain
                let drain = ForecastRequest([
                    .updateNode(node.id, version: node.meta.version, spec: spec)
                ])
                var forecasts: [Double] = []
                var copies: [Double] = []
                for _ in 0..<Extent.few(5) {
                    let start = nanosecondsNow()
                    _ = MirroredWorld.forecast(drain, of: snapshot) { false }
                    let forecasted = nanosecondsNow()
                    let copy = try await ClusterHost.open(copying: snapshot, named: "bench")
                    let running = await copy.snapshot().store.taskTally.running
                    copies.append(Double(nanosecondsNow() - forecasted))
                    forecasts.append(Double(forecasted - start))
                    await copy.close()
                    guard running == snapshot.store.taskTally.running else {
                        throw Unmeasurable("the copy runs \(running) tasks")
                    }
                }
                return [
                    Figure("rehearse-10k-open", copies.median / 1e6, "ms"),
                    Figure("rehearse-10k-ratio", copies.median / forecasts.median, "x"),
                ]
            }
        }
    ]
}
