import Basics
import ClusterSession
import Localization
import Operations
import ProgramKit
import SwarmModel
import SwarmStore
import Testing
@testable import CLI
@testable import Reports

struct AdviceTests {
    @Test func `a fix for a service in a stack has the lines for its file`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web")
        let fix = "docker service update --constraint-add 'node.hostname == a' web"
        #expect(
            try #require(swarm.snapshot.store.service(named: "web")).stackFileLines(for: fix) == nil
        )
        try swarm.update("web") { $0.labels[StackLabel.namespace] = "s" }
        #expect(
            swarm.snapshot.store.service(named: "web")?.stackFileLines(for: fix)
                == #"deploy: {placement: {constraints: ["node.hostname == a"]}}"#
        )
    }
}
