import Foundation
import JourneyKit
import SuiteKit
import TerminalKit
import Testing

/// Presses the console's main keys on three real nodes, and judges by docker's view and the data.
@Suite(
    .optIn(.real),
    .enabled(if: Lab.lacks.isEmpty, "SKIPPED: a real swarm needs root and dockerd")
)
struct MainKeysTests {
    @Test func `scales, rolls back, promotes, drains safely and restores a volume`() throws {
        try Lab.disposable(nodes: Lab.threeNodes) { lab in
            let shop = try Shop(on: lab)
            try shop.scale()
            try shop.rollBackCrashingRelease()
            try shop.promoteWorkers()
            try shop.drainSafely()
            try shop.backUpAndRestore()
            try shop.skep.leave()
        }
    }
}

/// A stack that docker has deployed, and a console that is attached to its swarm.
private struct Shop {
    private static let replicas = 6
    private static let stack = """
        version: "3.8"
        services:
          web:
            image: lab/web:${RELEASE}
            stop_grace_period: 1s
            deploy:
              replicas: ${REPLICAS}
              endpoint_mode: dnsrr
              update_config: {monitor: 5s}
              restart_policy: {delay: 1s}
          db:
            image: lab/web:1
            stop_grace_period: 1s
            volumes: ["data:/data"]
            deploy:
              endpoint_mode: dnsrr
              placement: {constraints: [node.hostname == w2]}
        volumes: {data: {}}
        """

    let lab: Lab
    let skep: Console

    init(on lab: Lab) throws {
        self.lab = lab
        skep = try Console(to: lab.tcp("m1"), of: lab, environment: lab.environment())
        try skep.write(Self.stack, to: "shop.yml")
        try deploy("1", replicas: 2)
        try expectWeb(2, "the deployed tasks")
        try skep.tasksAgree(of: "shop_db", "the database", where: LabTests.all(1, of: "lab/web:1"))
    }

    // MARK: - Steps

    func scale() throws {
        try select("shop_web", in: "services", pressing: "s")
        try skep.terminal.fill("\(Self.replicas)")
        try skep.agree("Scale")
        try expectWeb(Self.replicas, "the added tasks")
    }

    func rollBackCrashingRelease() throws {
        try deploy("broken", replicas: Self.replicas)
        try skep.command("services")
        try skep.see("shop_web", "exit code 1")
        try select("shop_web", in: "services", pressing: "^l")
        try skep.see("The service returns to release 1 (lab/web:1)")
        try skep.agree("Roll back")
        try expectWeb(Self.replicas, "the good release")
        try skep.command("services")
        try skep.see("shop_web", "rolled back")
        #expect(web("{{.Spec.TaskTemplate.ContainerSpec.Image}}") == ["lab/web:1"])
    }

    func promoteWorkers() throws {
        for node in ["w1", "w2"] {
            try select(node, in: "nodes", pressing: "M")
            try skep.agree("Promote")
            try skep.nodesAgree("\(node) as a manager") {
                $0.contains("\(node) ready active reachable")
            }
        }
    }

    func drainSafely() throws {
        let settings = "{{json .Spec.TaskTemplate.Placement}} {{json .Spec.UpdateConfig}}"
        let (before, start) = (web(settings), Date.now)
        try #require(!containers(on: "w1").isEmpty)
        try select("w1", in: "nodes", pressing: "r")
        try skep.agree("Drain")
        try skep.see("✓ the node is drained")
        #expect(containers(on: "w1").isEmpty)
        #expect(
            lab.lines("m1", "node", "inspect", "w1", "-f", "{{.Spec.Availability}}") == ["drain"]
        )
        try expectWeb(Self.replicas, "the moved tasks")
        #expect(try fewestContainers(since: start) == Self.replicas)
        #expect(web(settings) == before)
    }

    func backUpAndRestore() throws {
        let contents = "cd /data; find . -type f | sort | xargs sha256sum"
        try inDatabase("cd /data; mkdir log; seq 100000 >rows; date >log/first")
        let saved = try inDatabase(contents)
        try copyVolume(pressing: "b", "Back up")
        #expect(try inDatabase(contents) == saved)
        try inDatabase("cd /data; rm -r log; echo damaged >rows; touch stray")
        try copyVolume(pressing: "r", "Restore")
        #expect(try inDatabase(contents) == saved)
    }

    // MARK: - The console

    private func select(_ name: String, in table: String, pressing key: String) throws {
        try skep.command(table)
        try skep.see("┌─ \(table)")
        try skep.see("│\(name) ")
        // A filter would also match the random IDs of other rows.
        for row in 1... {
            try skep.terminal.type(row == 1 ? "g" : "j")
            try skep.see("─ row \(row) of")
            if skep.terminal.picture.lines.contains(where: { $0.hasPrefix("▌\(name) ") }) { break }
        }
        try skep.terminal.type(key)
    }

    private func copyVolume(pressing key: String, _ title: String) throws {
        try select("shop_data", in: "volumes", pressing: key)
        try skep.see("file: shop_data.tar")
        try skep.terminal.type("<enter>")
        try skep.agree("Confirm")
        try skep.see("✓ \(title) volume shop_data: done")
    }

    private func expectWeb(_ count: Int, _ what: String) throws {
        try skep.tasksAgree(of: "shop_web", what, where: LabTests.all(count, of: "lab/web:1"))
    }

    // MARK: - Docker's view

    private func deploy(_ release: String, replicas: Int) throws {
        try lab.shell(
            "RELEASE=\(release) REPLICAS=\(replicas) docker stack deploy --detach "
                + "--resolve-image never -c \(skep.directory)/shop.yml shop"
        )
    }

    private func web(_ format: String) -> [String] {
        lab.lines("m1", "service", "inspect", "shop_web", "-f", format)
    }

    private func containers(on node: String, of service: String = "shop_web") -> [String] {
        lab.lines(node, "ps", "-q", "--filter", "name=\(service)")
    }

    @discardableResult
    private func inDatabase(_ script: String) throws -> String {
        let container = try #require(containers(on: "w2", of: "shop_db").first)
        return try lab.docker("w2", "exec", container, "sh", "-ec", script)
    }

    /// Replays the engines' events, whose times are comparable because the nodes share one clock.
    private func fewestContainers(since start: Date) throws -> Int {
        let arguments = [
            "events", "--since", "\(start.timeIntervalSince1970)", "--until", "0s",
            "--filter", "label=com.docker.swarm.service.name=shop_web",
            "--filter", "event=start", "--filter", "event=die",
            "--format", "{{.TimeNano}} {{.Action}}",
        ]
        let events = lab.nodes.flatMap { lab.lines($0, arguments) }.sorted()
        try #require(events.contains { $0.hasSuffix("die") })
        var (running, fewest) = (Self.replicas, Self.replicas)
        for event in events {
            running += event.hasSuffix("start") ? 1 : -1
            fewest = min(fewest, running)
        }
        return fewest
    }
}
