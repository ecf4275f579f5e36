import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests draining, promoting, demoting and losing nodes, by key and by command.
    @Suite struct NodeScenarioTests {
        @Test func `esc closes a dialog without changing anything`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(in: home)
            try skep.open("nodes")
            try skep.select("node4")
            for key in ["r", "c", "M", "L", "^d"] {
                try skep.type(key)
                try skep.see("[ Cancel ]")
                try skep.type("<esc>")
                try skep.seeNo("[ Cancel ]")
            }
            try skep.open("ops", titled: "operations")
            try skep.see("No operations have been started from this console yet")
            try skep.leave()
        }

        @Test func `M promotes node4 and demotes it again`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(["--speed", "4"], in: home)
            try skep.open("nodes")
            try skep.select("node4")
            try skep.type("M")
            try skep.see("Promote node node4")
            try skep.see("→ 4 of 4 managers, tolerates 1")
            try skep.agree(to: "Promote")
            try skep.see("node4", "reachable")
            try skep.see("managers 4", "tolerates 1 failure")
            try skep.type("M")
            try skep.see("Demote node node4")
            try skep.agree(to: "Demote")
            try skep.seeNo("node4", "reachable")
            try skep.see("managers 3", "tolerates 1 failure")
            try skep.leave()
        }

        @Test func `demoting the leader makes another manager take over`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(["--speed", "4"], in: home)
            try skep.open("nodes")
            try skep.see("leader node1")
            try skep.command("demote node1")
            try skep.see("node1 is the leader")
            try skep.agree(to: "Demote")
            try skep.see("managers 2", "no fault tolerance")
            try skep.wait(for: "another leader") {
                $0.contains("leader node2") || $0.contains("leader node3")
            }
            try skep.leave()
        }

        @Test func `rejects a demotion that would lose quorum`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(["--speed", "4"], in: home)
            try skep.open("nodes")
            try skep.command("fault node3 off")
            try skep.agree(to: "Power off")
            try skep.see("node3", "down", "unreachable")
            try skep.see("managers 3", "no fault tolerance")
            try skep.select("node2")
            try skep.type("M")
            try skep.see("rejected", "lose its quorum", "2 managers need 2 reachable")
            try skep.type("<tab><tab><tab><enter>")
            try skep.type("<esc>")
            try skep.seeNo("[ Cancel ]")
            try skep.see("node2", "reachable")
            try skep.command("fault node3 on")
            try skep.agree(to: "Power on")
            try skep.see("node3", "ready", "reachable")
            try skep.see("tolerates 1 failure")
            try skep.leave()
        }

        @Test func `tasks move to other nodes when a node loses power`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(["--speed", "8"], in: home)
            try skep.open("nodes")
            try skep.command("fault node5 off")
            try skep.agree(to: "Power off")
            try skep.see("node5", "down")
            try skep.command("tasks gallery_iotd")
            try skep.wait(for: "five replicas on four nodes") { screen in
                let running = screen.lines.filter {
                    $0.contains("gallery_iotd.") && $0.contains("running") && !$0.contains("\\_")
                }
                return running.count == 5 && running.allSatisfy { !$0.contains("node5") }
            }
            try skep.leave()
        }

        @Test func `a simulated node joins the swarm`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(["--speed", "4"], in: home)
            try skep.open("nodes")
            try skep.command("join worker extra")
            try skep.agree(to: "Join")
            try skep.see("extra", "ready")
            try skep.see("nodes 6/6 ready")
            try skep.leave()
        }
    }
}
