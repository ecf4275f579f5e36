import DockerCommands
package import SwarmModel
import YAMLText

/// Parses a lesson's initial cluster.
struct StartReader {
    let contents: LessonFile.Reading

    func start(_ field: LessonField) -> LessonStart {
        let keys = field.table([
            "nodes", "managers", "machines", "images", "files", "do", "speed", "seed",
        ])
        var start = LessonStart()
        start.lineInFile = (keys["do"] ?? field).line
        let managers = keys["managers"]?.number(1...7)
        if let nodes = keys["nodes"] {
            if nodes.node.items != nil {
                start.nodes = nodes.items.enumerated().map {
                    node($0.element, number: $0.offset + 1)
                }
                if !start.nodes.contains(where: { $0.role == .manager }) {
                    nodes.complain("at least one node must have role: manager")
                }
                keys["managers"]?.complain(
                    "cannot be used with a list of nodes: set role: manager on the nodes instead"
                )
            } else {
                start.nodes = NewNode.row(of: nodes.number(1...50), managers: managers)
            }
        }
        if let machines = keys["machines"] {
            if machines.node.items != nil {
                start.machines = machines.items.map(\.text)
            } else {
                let first = start.nodes.count + 1
                start.machines = (0..<machines.number(1...20)).map { "node\(first + $0)" }
            }
        }
        if start.nodes.isEmpty, start.machines.isEmpty {
            field.complain(
                """
                no machines are defined: add nodes: 3, or machines: 1 for a machine outside a \
                swarm
                """
            )
        }
        if let images = keys["images"] { start.images = text(images) }
        start.files =
            keys["files"]?.members().map { path, field in
                let parts = path.split(separator: "/")
                if path.hasPrefix("/") || parts.isEmpty || parts.contains("..") {
                    field.complain("the path \"\(path)\" must be inside the lesson's directory")
                }
                return LessonFileText(path: path, text: text(field))
            } ?? []
        start.lines = LessonFile.lines(keys["do"])
        if let speed = keys["speed"] {
            start.speed = Double(speed.text) ?? 0
            if !(0.1...1_000).contains(start.speed) {
                speed.complain("must be a number from 0.1 to 1000")
                start.speed = 1
            }
        }
        if let seed = keys["seed"] { start.seed = UInt64(seed.number(0...Int.max)) }
        return start
    }

    /// Returns an inline text, or the contents of the file in `{from: FILE}`.
    private func text(_ field: LessonField) -> String {
        guard field.node.members != nil else { return field.text }
        guard let from = field.table(["from"], needed: ["from"])["from"] else { return "" }
        do throws(UnreadableLessonFile) {
            return try contents(from.text)
        } catch {
            from.complain(error.reason)
            return ""
        }
    }

    private func node(_ field: LessonField, number: Int) -> NewNode {
        let keys = field.table(["name", "role", "zone", "labels", "availability", "cpus", "memory"])
        var node = NewNode(
            hostname: keys["name"]?.text ?? "node\(number)",
            role: keys["role"].flatMap { NodeRole(rawValue: $0.word(["worker", "manager"])) }
                ?? .worker
        )
        if let zone = keys["zone"] { node.zone = zone.text }
        for (key, value) in keys["labels"]?.members() ?? [] { node.labels[key] = value.text }
        if let word = keys["availability"]?.word(["active", "pause", "drain"]) {
            node.availability = NodeAvailability(rawValue: word) ?? .active
        }
        if let cpus = keys["cpus"] {
            node.nanoCPUs = (try? CPUShare.nanoCPUs(cpus.text)) ?? 0
            if node.nanoCPUs <= 0 { cpus.complain("must be a number of CPUs, such as 2") }
        }
        if let memory = keys["memory"] {
            node.memoryBytes = (try? ByteSize.parse(memory.text)) ?? 0
            if node.memoryBytes <= 0 { memory.complain("must be an amount of memory, such as 4G") }
        }
        return node
    }
}

extension NewNode {
    /// Returns nodes named `node1`, `node2` and so on, with the managers first.
    ///
    /// The default is three managers, or one if there are fewer than three nodes.
    ///
    /// The managers share one data center, and the workers alternate between two others.
    package static func row(of count: Int, managers: Int? = nil) -> [NewNode] {
        let managers = managers ?? (count >= 3 ? 3 : 1)
        return (1...max(1, count)).map { number in
            NewNode(
                hostname: "node\(number)",
                role: number <= managers ? .manager : .worker,
                zone: number <= managers ? "dc1" : "dc\(2 + (number - managers - 1) % 2)"
            )
        }
    }
}
