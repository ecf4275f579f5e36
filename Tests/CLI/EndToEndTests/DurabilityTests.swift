import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests that confirmed changes persist however the program exits.
    @Suite struct DurabilityTests {
        @Test func `kill -9 at any moment loses no confirmed change`() throws {
            let home = try Home()
            var random = SeededChoice(seed: 11)
            var confirmed = Confirmed()
            for round in 1...8 {
                let skep = try Skep.quietCluster(["--speed", "3"], in: home)
                try skep.open("services")
                try confirmed.expect(on: skep)
                for _ in 0...random.next(below: 3) {
                    try confirmed.change(on: skep, &random)
                }
                try confirmed.beginChange(on: skep, &random)
                for _ in 0..<random.next(below: 4) { skep.look(within: .milliseconds(5)) }
                skep.terminal.send(signal: SIGKILL)
                #expect(try skep.waitForEnd() == .killed(signal: Int(SIGKILL)), "round \(round)")
            }
            let skep = try Skep.quietCluster(in: home)
            try skep.open("services")
            try confirmed.expect(on: skep)
            try skep.leave()
        }

        @Test func `a cluster looks the same after kill -9`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(in: home, size: .large)
            try skep.command("drain node4")
            try skep.agree(to: "Drain")
            try skep.see("the node is drained")
            try skep.open("replicas")
            try skep.wait(for: "24 tasks that run") { screen in
                let running = screen.tableLines.filter { $0.contains("● running") }
                return running.count == 24 && !running.contains { $0.contains("node4") }
            }
            let before = skep.picture.taskRows
            #expect(before.count == 24)
            skep.terminal.send(signal: SIGKILL)
            _ = try skep.waitForEnd()
            let again = try Skep.quietCluster(in: home, size: .large)
            try again.open("replicas")
            try again.wait(for: "the same tasks") { $0.taskRows == before }
            try again.leave()
        }

        @Test func `a killed demo keeps its operations log`() throws {
            let home = try Home()
            let skep = try Skep.demo(in: home)
            skep.terminal.send(signal: SIGKILL)
            _ = try skep.waitForEnd()
            let again = try Skep.demo(in: home)
            try again.command("ops")
            for deed in ["Create a swarm of 5 nodes", "Deploy stack todo", "Deploy stack gallery"] {
                try again.see(deed, "by demo")
            }
            try again.leave()
        }

        @Test func `rejects a second process on the same cluster`() throws {
            let home = try Home()
            let first = try Skep.quietCluster(in: home)
            let (text, ending) = try Skep.output(["--state", home.state], in: home)
            #expect(ending == .exited(1))
            #expect(text.contains(home.state))
            #expect(text.contains("skep"))
            try first.open("nodes")
            try first.see("node4", "ready")
            first.terminal.send(signal: SIGKILL)
            _ = try first.waitForEnd()
            let second = try Skep.quietCluster(in: home)
            try second.see("nodes 5/5 ready")
            try second.leave()
        }

        @Test
        func `keeps the cluster locked after its own console tries to open it again`()
            throws
        {
            let home = try Home()
            let states = home.directory.appending(path: "state")
            try FileManager.default.createDirectory(at: states, withIntermediateDirectories: true)
            let state = states.appending(path: "skep").path
            try Skep.copyQuietCluster(to: state)
            let skep = try Skep.start(in: home)
            try skep.see("node1")
            try skep.command("attach local")
            try skep.see("this cluster is already open")
            try skep.type("<esc>")
            // Deleting the lock file as if it were stale does not bypass the lock.
            try FileManager.default.removeItem(atPath: state + "/lock")
            let (text, ending) = try Skep.output([], in: home)
            #expect(ending == .exited(1))
            #expect(text.contains("in use by another skep"))
            try skep.command("scale gallery_accesslog 4")
            try skep.agree(to: "Scale")
            try skep.open("services")
            try skep.wait(for: "four replicas") { $0.desired("gallery_accesslog") == 4 }
            skep.terminal.send(signal: SIGKILL)
            _ = try skep.waitForEnd()
            let again = try Skep.start(in: home)
            try again.open("services")
            try again.wait(for: "what was confirmed") { $0.desired("gallery_accesslog") == 4 }
            try again.leave()
        }

        @Test func `no secret is readable in the state directory`() throws {
            let home = try Home()
            let file = try home.write(
                """
                version: "3.7"
                services:
                  web:
                    image: nginx:1.27
                    secrets: [password]
                secrets:
                  password:
                    file: password.txt
                """,
                to: "vault.yml"
            )
            try home.write("open-sesame-4711", to: "password.txt")
            let skep = try Skep.quietCluster(["--speed", "4"], in: home)
            try skep.command("deploy -d \(file) vault")
            try skep.see("vault_web")
            try skep.type("<enter>")
            try skep.agree(to: "Deploy")
            try skep.open("services")
            try skep.see("vault_web", "1/1")
            try skep.leave()
            for name in try FileManager.default.contentsOfDirectory(atPath: home.state) {
                let path = home.state + "/" + name
                let bytes = try Data(contentsOf: URL(filePath: path))
                #expect(bytes.range(of: Data("open-sesame-4711".utf8)) == nil, "in \(name)")
                let rights = try FileManager.default.attributesOfItem(atPath: path)[
                    .posixPermissions
                ]
                #expect((rights as? Int).map { $0 & 0o077 } == 0, "\(name) is open to others")
            }
        }
    }
}

/// A deterministic pseudorandom number generator.
private struct SeededChoice {
    private var state: UInt64

    init(seed: UInt64) { state = seed }

    mutating func next(below limit: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % limit
    }
}

/// The replica counts that the screen has confirmed, and any later unconfirmed request.
private struct Confirmed {
    private static let services = ["gallery_accesslog", "gallery_image-gallery", "gallery_iotd"]

    private var replicas = ["gallery_accesslog": 3, "gallery_image-gallery": 2, "gallery_iotd": 5]
    /// A request made just before the exit, which may or may not have been applied.
    private var open: (service: String, replicas: Int)?

    /// Waits until the services table shows every confirmed count.
    mutating func expect(on skep: TerminalSession) throws {
        for service in Self.services {
            let known = replicas[service] ?? 0
            let asked = open?.service == service ? open?.replicas : nil
            try skep.wait(for: "\(service) with \(known) replicas") { screen in
                screen.desired(service) == known || screen.desired(service) == asked
            }
            replicas[service] = skep.picture.desired(service)
        }
        open = nil
    }

    /// Scales a service and waits until the screen confirms it.
    mutating func change(on skep: TerminalSession, _ random: inout SeededChoice) throws {
        try beginChange(on: skep, &random)
        guard let asked = open else { return }
        try skep.wait(for: "\(asked.service) with \(asked.replicas) replicas") {
            $0.desired(asked.service) == asked.replicas
        }
        replicas[asked.service] = asked.replicas
        open = nil
    }

    /// Scales a service without waiting.
    mutating func beginChange(on skep: TerminalSession, _ random: inout SeededChoice) throws {
        let service = Self.services[random.next(below: Self.services.count)]
        let count = 1 + random.next(below: 9)
        guard replicas[service] != count else { return }
        try skep.command("scale \(service) \(count)")
        try skep.see("Scale service \(service)")
        open = (service, count)
        try skep.type("<enter>")
    }
}

extension TerminalPicture {
    /// Returns a service's desired replica count from the services table.
    fileprivate func desired(_ service: String) -> Int? {
        guard let row = row(with: ["│" + service + " "]),
            let match = text(ofRow: row).firstMatch(of: #/\d+\/(\d+) /#)
        else { return nil }
        return Int(match.1)
    }

    /// The running tasks and their nodes from the tasks table.
    ///
    /// They have no order, because a console lists a service first for a while after its update.
    fileprivate var taskRows: Set<String> {
        Set(
            tableLines.filter { $0.contains("● running") }.map { line in
                let fields = line.split { " │▌".contains($0) }
                let node = fields.dropFirst().first { $0.hasPrefix("node") } ?? "nowhere"
                return "\(fields.first ?? "") on \(node)"
            }
        )
    }

    /// The lines above the details of the selected row.
    fileprivate var tableLines: [String] { Array(lines.prefix { !$0.contains("─ row ") }) }
}
