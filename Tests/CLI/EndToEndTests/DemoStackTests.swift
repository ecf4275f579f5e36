import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests the demo with a trainer's own stack.
    @Suite struct DemoStackTests {
        private static let stack = """
            services:
              web: {image: "acme/web:1", networks: [proxy], secrets: [key], configs: [site]}
              db:
                image: acme/db:1
                deploy: {placement: {constraints: [node.labels.disk == ssd]}}
              cache:
                image: acme/cache:1
                deploy: {placement: {constraints: [node.hostname == big1]}}
            networks: {proxy: {external: true}}
            secrets: {key: {external: true}}
            configs: {site: {external: true}}
            """

        @Test func `a stack runs with placeholders for its external objects and nodes`() throws {
            let home = try Home()
            let file = home.directory.path + "/shop.yml"
            try Self.stack.write(toFile: file, atomically: true, encoding: .utf8)
            let skep = try Skep.start(["demo", "-c", file], in: home)
            try skep.see("nodes 6/6 ready", "tasks 3/3 running")
            try skep.see("shop_db", "1/1")
            try skep.leave()
        }

        @Test func `a missing file creates no cluster`() throws {
            let home = try Home()
            let skep = try Skep.start(
                ["demo", "-c", "missing.yml", "--state", home.state],
                in: home
            )
            #expect(try skep.waitForEnd() == .exited(1))
            #expect(!home.holdsCluster)
        }
    }
}
