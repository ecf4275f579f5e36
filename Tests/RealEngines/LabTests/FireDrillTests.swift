import Foundation
import ProgramKit
import Testing

extension LabTests {
    @Test func `the fire drill predicts the loss of each node`() throws {
        try Lab.disposable(engine: .current) { lab in
            try lab.createWeakServices()
            for node in ["w1", "w2", "m3", "m2", "m1"] {
                let template =
                    "{{if eq .Name \"\(node)\"}}{{range .Weaknesses}}{{.Service}}={{.Kind}} {{end}}{{end}}"
                let predicted = try lab.shell("skep what-if --all --format '\(template)'").split(
                    whereSeparator: \.isWhitespace
                )
                let observed = try lab.damage(fromLosing: node)
                print("\(node): predicted \(predicted), observed \(observed)")
                #expect(predicted.map(String.init).sorted() == observed, "\(node)")
            }
        }
    }
}

extension Lab {
    private static let weakServices = [
        "agent": "--mode global",
        "cache": "--mount src=cache,dst=/data --constraint node.role==worker",
        "db": "--mount src=db,dst=/data --constraint node.hostname==w2",
        "edge": "--replicas 3 --replicas-max-per-node 1 --constraint node.role==manager",
        "web": "--replicas 5",
        "worker":
            "--restart-condition none --constraint node.role==worker",
    ]

    fileprivate func createWeakServices() throws {
        for (name, options) in Self.weakServices.sorted(by: { $0.key < $1.key }) {
            try shell(
                "docker service create -d --no-resolve-image --restart-delay 1s --name \(name) \(options) lab/web:1"
            )
        }
        try wait(for: "all tasks") { tasks(seenBy: "m1").count { $0.state == "Running" } == 16 }
    }

    /// Powers a node off and on again, and returns the damage that docker showed in between.
    fileprivate func damage(fromLosing node: String) throws -> [String] {
        let manager = node == "m1" ? "m2" : "m1"
        let before = tasks(seenBy: manager)
        try script("kill", node)
        var after = before
        try wait(for: "the replacements") {
            after = tasks(seenBy: manager)
            return !after.isEmpty
                && after.allSatisfy { $0.node != node && ($0.state == "Running" || $0.hasError) }
        }
        try script("start", node)
        try wait(for: "the node's return") {
            let all = tasks(seenBy: "m1")
            return all.allSatisfy { $0.state == "Running" }
                && all.count { $0.service == "agent" } == 5
                && !lines("m1", ["node", "ls", "--format", "{{.ManagerStatus}}"]).contains(
                    "Unreachable"
                )
        }
        return Self.weakServices.keys.sorted().filter { $0 != "agent" }.compactMap { name in
            let old = before.filter { $0.service == name }
            let new = after.filter { $0.service == name }
            let running = new.count { $0.state == "Running" }
            if new.count < old.count { return name + "=unreplaced" }
            if running < old.count { return name + (running == 0 ? "=down" : "=degraded") }
            let hasVolume = Self.weakServices[name]?.contains("--mount") == true
            return hasVolume && new.map(\.node) != old.map(\.node) ? name + "=data" : nil
        }
    }

    private func tasks(seenBy manager: String) -> [(
        service: String, node: String, state: String, hasError: Bool
    )] {
        let format = "{{.Name}}|{{.Node}}|{{.CurrentState}}|{{.Error}}|{{.DesiredState}}"
        return lines(manager, ["service", "ps", "--format", format] + Self.weakServices.keys).filter
        { !$0.hasSuffix("Shutdown") }.map { line in
            let fields = line.components(separatedBy: "|")
            return (
                String(fields[0].prefix { $0 != "." }), fields[1],
                String(fields[2].prefix { $0 != " " }), !fields[3].isEmpty
            )
        }
    }
}
