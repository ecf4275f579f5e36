import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console

struct ProxyLogTests {
    @Test func `the why page reads the log of the proxy, and shows its errors`() throws {
        var live = try LiveCluster(managers: 1, workers: 0, size: Size(columns: 120, rows: 40))
        try live.create("edge", replicas: 1, image: "traefik:v3.7")
        try live.create("web") { $0.labels["traefik.http.routers.shop.rule"] = "Host(" }
        live.run(.seconds(30))
        let task = try #require(live.store.tasks(of: live.service("edge").id).first { _ in true })
        live.driver.command("why web")
        let streams = live.driver.takeAllEffects().compactMap { effect -> LogStreamID? in
            guard case .openLogs(let request, let stream) = effect else { return nil }
            return request.target == .task(task.id) ? stream : nil
        }
        let text = #"{"level":"error","routerName":"shop@swarm","message":"invalid rule"}"#
        let line = LogLine(moment: live.world.now, task: task.id, node: nil, text: text)
        live.driver.send(.logLines(try #require(streams.first), [line], ended: true))
        #expect(live.text.contains("invalid rule"))
    }
}
