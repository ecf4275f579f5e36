import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests cluster failure scenarios through typed commands and screen output.
struct FailureScenarioTests {
    struct Scenario {
        var demo = ZoneDemo()
        var driver: ConsoleDriver

        init() {
            driver = ConsoleDriver(demo.builder)
            driver.command("managers")
        }

        /// Types a command, confirms its dialog, and returns the cluster commands sent.
        mutating func agree(_ line: String) -> [ClusterCommand] {
            driver.command(line)
            if let name = driver.dialog?.contents.confirmName { driver.type(name) }
            driver.type("<enter>")
            return driver.takeCommands()
        }

        mutating func see(_ change: (inout ZoneDemo) -> Void) -> String {
            demo.builder.pass(.seconds(15))
            change(&demo)
            driver.show(demo.builder)
            return driver.text
        }
    }

    @Test func `RFT-22 losing the leader of three managers elects a new leader`() {
        var scenario = Scenario()
        #expect(
            scenario.driver.text.contains(
                "managers [3] · 3 managers, 3 reachable, tolerates 1 failure"
            )
        )
        #expect(scenario.agree("fault kill node1") == [.fault(.powerOff(scenario.demo.nodes[0]))])
        var text = scenario.see { $0.lose(1) }
        #expect(text.contains("✗ down"))
        #expect(text.contains("no leader"))
        text = scenario.see { $0.lead(2) }
        #expect(text.contains("★ leader"))
        #expect(text.contains("leader node2"))
        #expect(text.contains("3 managers, 2 reachable, tolerates no failures"))
        // The old leader lags behind until it restarts.
        scenario.driver.command("fault start node1")
        #expect(scenario.driver.dialog != nil)
    }

    @Test func `RFT-22 losing two of three managers blocks changes while tasks keep running`() {
        var scenario = Scenario()
        _ = scenario.agree("fault kill node2,node3")
        let text = scenario.see { $0.lose(2, 3) }
        #expect(text.contains("NO QUORUM"))
        scenario.driver.command("scale shop_web 9")
        #expect(
            scenario.driver.prompt?.error
                == "cannot make changes: the managers have no quorum"
        )
        scenario.driver.type("<esc>")
        #expect(scenario.agree("fault start node2").count == 1)
        #expect(
            scenario.see {
                $0.regain(2)
                $0.lead(2)
            }.contains("3 managers, 2 reachable, tolerates no failures")
        )
        #expect(scenario.driver.text.contains("· no fault tolerance"))
    }

    @Test func `RFT-20 the cluster recovers after losing all managers`() {
        var scenario = Scenario()
        let nodes = scenario.demo.nodes
        #expect(scenario.agree("fault kill node1,node2,node3").count == 3)
        let text = scenario.see { $0.lose(1, 2, 3) }
        #expect(text.contains("3 managers, 0 reachable, NO QUORUM"))
        #expect(
            scenario.agree("fault start node1,node2,node3")
                == nodes[0...2].map { .fault(.powerOn($0)) }
        )
        let back = scenario.see {
            $0.regain(1, 2, 3)
            $0.lead(3)
        }
        #expect(back.contains("leader node3"))
        #expect(back.contains("· tolerates 1 failure"))
    }

    @Test func `RFT-22 a lone follower cannot become the leader`() {
        var scenario = Scenario()
        _ = scenario.agree("fault kill node1,node2")
        let text = scenario.see {
            $0.lose(1, 2)
            $0.change($0.nodes[2]) { $0.standing = .candidate }
        }
        #expect(text.contains("candidate"))
        #expect(text.contains("NO QUORUM"))
        #expect(scenario.driver.text.contains("no leader"))
    }

    @Test func `data center latency replaces tasks that still run, leaving surplus replicas`() {
        var scenario = Scenario()
        #expect(scenario.agree("fault latency dc1 dc2 4s").count == 1)
        scenario.driver.command("zones")
        let text = scenario.see { demo in
            demo.builder.topology.troubled = [
                .init(.zone("dc1"), .zone("dc2"), LinkQuality(latency: .seconds(4)))
            ]
            demo.builder.topology.strayed = [demo.nodes[3]]
            demo.builder.change(demo.nodes[3]) { $0.status.state = .down }
        }
        #expect(text.contains("dc1 – dc2"))
        #expect(text.contains("Unreachable from the leader (1)"))
        scenario.driver.type("h")
        #expect(scenario.driver.text.contains("Restore all links"))
        #expect(
            scenario.driver.details.contains(
                "Old tasks that were already replaced are then stopped."
            )
        )
        scenario.driver.type("<enter>")
        #expect(scenario.driver.takeCommands() == [.fault(.heal)])
        let healed = scenario.see { demo in
            demo.builder.topology.troubled = []
            demo.builder.topology.strayed = []
            demo.builder.change(demo.nodes[3]) { $0.status.state = .ready }
        }
        #expect(healed.contains("All machines can reach each other"))
    }

    @Test func `a manager leaves and another node is promoted to replace it`() {
        var scenario = Scenario()
        #expect(
            scenario.agree("leave node1") == [.leaveSwarm(scenario.demo.nodes[0], force: true)]
        )
        scenario.driver.command("promote node5")
        #expect(scenario.driver.text.contains("Promote node node5"))
    }

    // MARK: - Managers and zones

    @Test func `v opens the managers and Z opens the zones from the node list`() {
        var driver = ConsoleDriver(ZoneDemo().builder)
        driver.command("nodes")
        driver.type("v")
        #expect(driver.text.contains("COMMIT"))
        #expect(driver.text.contains("4211"))
        #expect(!driver.text.contains("node4"))
        driver.type("<esc>Z")
        #expect(driver.text.contains("Link latency (one way)"))
    }

    @Test func `shows the applied index of a lagging manager`() {
        var demo = ZoneDemo()
        demo.change(demo.nodes[1]) { $0.appliedIndex = 4_000 }
        var driver = ConsoleDriver(demo.builder)
        driver.command("managers")
        let grid = driver.grid()
        let rows = grid.text.split(separator: "\n", omittingEmptySubsequences: false)
        let row = rows.firstIndex { $0.contains("4000") }
        #expect(row != nil)
        #expect(demo.builder.members.count == 3)
    }

    @Test func `the wide node list shows zones`() {
        var driver = ConsoleDriver(ZoneDemo().builder, size: Size(columns: 200, rows: 50))
        driver.command("nodes")
        #expect(!driver.text.contains("ZONE"))
        driver.type("^w")
        #expect(driver.text.contains("ZONE"))
        #expect(driver.text.contains("dc3"))
    }

    // MARK: - Tokens and locks

    @Test func `shows join tokens and the unlock key only on request`() {
        var demo = ZoneDemo()
        var cluster = demo.builder.store.cluster
        cluster.joinTokens = JoinTokens(worker: "SWMTKN-1-w", manager: "SWMTKN-1-m")
        cluster.unlockKey = "SWMKEY-1-k"
        demo.builder.store.update(cluster)
        var driver = ConsoleDriver(demo.builder)
        driver.command("join-token worker")
        #expect(driver.text.contains("docker swarm join --token SWMTKN-1-w 10.0.0.1:2377"))
        driver.command("join-token manager")
        #expect(driver.text.contains("SWMTKN-1-m"))
        driver.command("unlock-key")
        #expect(driver.text.contains("SWMKEY-1-k"))
        driver.command("join-token boss")
        #expect(driver.prompt?.error == "usage: join-token worker|manager")
    }

    @Test func `a change of the unlock key shows the new key, and never the old one`() {
        var scenario = Scenario()
        for (line, key, outdated) in [
            ("lock on", "SWMKEY-1-a", "disabled"),
            ("rotate unlock-key", "SWMKEY-1-b", "SWMKEY-1-a"),
        ] {
            _ = scenario.agree(line)
            #expect(!scenario.driver.text.contains(outdated))
            var cluster = scenario.demo.builder.store.cluster
            (cluster.spec.locksManagers, cluster.unlockKey) = (true, key)
            scenario.demo.builder.store.mirror(cluster: cluster)
            scenario.driver.show(scenario.demo.builder)
            #expect(scenario.driver.text.contains(key))
        }
    }

    @Test func `rotates tokens, and locks and unlocks managers`() {
        var scenario = Scenario()
        #expect(scenario.agree("rotate worker") == [.rotateJoinToken(.worker)])
        let cluster = scenario.demo.builder.store.cluster
        var spec = cluster.spec
        spec.locksManagers = true
        #expect(
            scenario.agree("lock on") == [.updateCluster(version: cluster.meta.version, spec: spec)]
        )
        #expect(
            scenario.agree("unlock node2 SWMKEY-1-x")
                == [.unlockSwarm(scenario.demo.nodes[1], key: "SWMKEY-1-x")]
        )
        scenario.driver.command("rotate unlock-key")
        #expect(
            scenario.driver.text.contains(
                "rejected: autolock is disabled; enable it first with :lock on"
            )
        )
    }
}
