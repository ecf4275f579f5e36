import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct MergedLogTests {
    @Test(arguments: [
        (":stacks<enter>l", ["shop_api", "shop_db", "shop_proxy", "shop_web"]),
        (":logs shop<enter>", ["shop_api", "shop_db", "shop_proxy", "shop_web"]),
        (":services<enter>j<space><space>l", ["shop_api", "shop_db"]),
        (":logs worker shop_db<enter>", ["worker", "shop_db"]),
    ])
    func `follows every service of a stack or of the marked rows`(keys: String, names: [String]) {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.type(keys)
        var opened: [(name: String?, id: LogStreamID)] = []
        for case .openLogs(let request, let id) in driver.takeAllEffects() {
            guard case .service(let service) = request.target else { continue }
            opened.append((demo.builder.store.service(service)?.name, id))
        }
        #expect(opened.map(\.name) == names)
        driver.type("<esc>")
        let effects = driver.takeAllEffects()
        #expect(opened.allSatisfy { effects.contains(.closeLogs($0.id)) })
    }
}
