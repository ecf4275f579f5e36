import Operations
import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Commands that inject and remove machine and link faults in a simulated cluster.
enum FaultCommands {
    static let verbs =
        (["isolate", "kill", "latency", "loss", "partition", "reject", "start"]
        + OverlayFault.Kind.allCases.map(\.rawValue)).sorted()
    private static let usage =
        "fault kill|start|isolate NODE[,NODE …], fault partition A B, "
        + "fault latency A B 400ms [jitter 50ms], fault loss A B 20%, "
        + "fault gossip NODE, fault vxlan|mtu|offload NODE [NODE], fault stale NODE NODE, "
        + "fault reject NODE ERROR [SERVICE]"

    static let all: [Command] = [
        Command(
            "fault kill|start|isolate|partition|latency|loss …",
            "inject a simulated machine or link fault; run fault alone for usage",
            arguments: [.fault, .linkEnd, .linkEnd, .text, .arguments(["jitter"]), .text],
            counts: 0...6
        ) { model, call throws(PromptError) in
            guard !call.arguments.isEmpty else { throw PromptError("usage: \(usage)") }
            if !model.isTrial { try model.requireSimulation() }
            let plan = try FaultReader(try model.resolver(), call).plan()
            // Machine faults can be forecast for a live cluster, but link faults cannot.
            if plan.isAboutLinks { try model.requireSimulation() }
            return try model.ask(.fault(plan), call: call)
        },
        Command(
            "heal [A [B]]",
            "restore all links, an isolated node, or the links between A and B",
            arguments: [.linkEnd, .linkEnd],
            counts: 0...2
        ) { model, call throws(PromptError) in
            try model.requireSimulation()
            let reader = FaultReader(try model.resolver(), call)
            return try model.ask(.fault(try reader.mending()), call: call)
        },
        Command("zones", "show zones and the links between them", aliases: ["links"]) {
            model,
            _ throws(PromptError) in
            model.openText(.zones)
        },
    ]
}

/// Parses the arguments of `fault` and `heal`.
private struct FaultReader {
    let resolver: NameResolver
    let call: Command.Call

    init(_ resolver: NameResolver, _ call: Command.Call) {
        self.resolver = resolver
        self.call = call
    }

    func plan() throws(PromptError) -> FaultPlan {
        switch call.word(0) {
        case "kill": return .kill(try nodes("kill"))
        case "start": return .start(try nodes("start"))
        case "isolate": return .isolate(try nodes("isolate"))
        case "partition", "cut":
            let (left, right) = try sides("fault partition dc1 dc2", count: 3)
            return .links(left, right, .cut)
        case "latency": return try latency()
        case "loss": return try loss()
        case "reject" where !["on", "up", "off", "down"].contains(call.word(1)):
            return try rejection()
        case let word:
            // A node can have the name of a fault.
            guard let kind = OverlayFault.Kind(rawValue: word),
                !["on", "up", "off", "down"].contains(call.word(1))
            else { return try power() }
            return try overlay(kind)
        }
    }

    private func overlay(_ kind: OverlayFault.Kind) throws(PromptError) -> FaultPlan {
        // Gossip is relayed by other nodes, so blocking it between two nodes has no effect.
        let (counts, usage) =
            switch kind {
            case .gossip: (2...2, "fault gossip NODE")
            case .stale: (3...3, "fault stale NODE NODE")
            case .vxlan, .mtu, .offload: (2...3, "fault \(kind.rawValue) NODE [NODE]")
            }
        guard counts.contains(call.arguments.count) else {
            throw PromptError("usage: \(usage)")
        }
        let node = try resolver.node(call.word(1)).id
        let peer = call.arguments.count == 3 ? try resolver.node(call.word(2)).id : nil
        guard peer != node else { throw PromptError("usage: \(usage)") }
        guard kind == .stale, let peer else {
            return .overlay(OverlayFault(kind, node: node, peer: peer))
        }
        let tasks = resolver.cluster.store.tasks(on: peer).filter {
            $0.state == .running && !$0.spec.value.networks.isEmpty
        }
        guard let task = tasks.map(\.id).max() else {
            throw PromptError("\(call.word(2)) runs no task on an overlay network")
        }
        return .overlay(OverlayFault(kind, node: node, peer: peer, task: task))
    }

    private func rejection() throws(PromptError) -> FaultPlan {
        guard (3...4).contains(call.arguments.count) else {
            throw PromptError("usage: \("fault reject NODE ERROR [SERVICE]")")
        }
        guard let error = KnownTaskError.all.first(where: { $0.name == call.word(2) }) else {
            throw PromptError(
                "unknown task error \(call.word(2)); press Tab for the names, such as disk-full"
            )
        }
        let service = call.arguments.count == 4 ? try resolver.service(call.word(3)).name : nil
        return .reject(
            TaskFault(
                node: try resolver.node(call.word(1)).id,
                error: error.example,
                service: service
            )
        )
    }

    /// Parses the older syntax, `fault NODE on|off`.
    private func power() throws(PromptError) -> FaultPlan {
        let word = call.word(1)
        guard call.arguments.count == 2, ["on", "up", "off", "down"].contains(word) else {
            let known = Amount.list(FaultCommands.verbs)
            throw PromptError(
                "unknown fault \(call.word(0)); the choices are \(known), or NODE on|off"
            )
        }
        let node = try resolver.node(call.word(0)).id
        return word == "on" || word == "up" ? .start([node]) : .kill([node])
    }

    func mending() throws(PromptError) -> FaultPlan {
        switch call.arguments.count {
        case 0: return .heal
        case 1:
            let ends = try ends(call.word(0))
            for end in ends {
                guard case .node = end else {
                    throw PromptError(
                        "\(call.word(0)) includes a zone, so name the other side: heal \(call.word(0)) B, or heal for all links"
                    )
                }
            }
            let links = LinkStatus(resolver.cluster.snapshot.topology)
            if let end = ends.first(where: {
                !links.isIsolated($0) && !links.hasOverlayFault($0, $0) && !links.rejectsTasks($0)
            }) {
                throw PromptError(
                    "\(resolver.cluster.name(of: end)) is not isolated; run heal without arguments to restore all links"
                )
            }
            return .restore(ends, [])
        default:
            let left = try ends(call.word(0))
            let right = try ends(call.word(1))
            let links = LinkStatus(resolver.cluster.snapshot.topology)
            let isDegraded = left.contains { one in
                right.contains {
                    links.problem(between: one, and: $0) != nil || links.hasOverlayFault(one, $0)
                }
            }
            guard isDegraded else {
                throw PromptError(
                    "the link between \(call.word(0)) and \(call.word(1)) has no fault; "
                        + "see :zones for the active faults"
                )
            }
            return .restore(left, right)
        }
    }

    // MARK: - Arguments

    private func nodes(_ verb: String) throws(PromptError) -> [NodeID] {
        guard call.arguments.count >= 2 else {
            throw PromptError("missing node; usage: fault \(verb) NODE[,NODE …]")
        }
        var nodes: [NodeID] = []
        for word in call.arguments.dropFirst().flatMap({ $0.split(separator: ",") }) {
            let node = try resolver.node(String(word)).id
            if !nodes.contains(node) { nodes.append(node) }
        }
        return nodes
    }

    private func sides(
        _ example: String,
        count: Int
    ) throws(PromptError) -> ([LinkEnd], [LinkEnd]) {
        guard call.arguments.count >= count else {
            throw PromptError("two sides are required, for example: \(example)")
        }
        if call.arguments.count > count, count == 3 {
            throw PromptError("separate the nodes on one side with commas: node1,node2")
        }
        let left = try ends(call.word(1))
        let right = try ends(call.word(2))
        let links = LinkStatus(resolver.cluster.snapshot.topology)
        let both = Set(left.flatMap { links.nodes(of: $0) })
        if let shared = right.flatMap({ links.nodes(of: $0) }).first(where: { both.contains($0) }) {
            throw PromptError(
                "\(resolver.cluster.nodeName(shared)) is on both sides of \(call.word(1)) and "
                    + "\(call.word(2))"
            )
        }
        return (left, right)
    }

    private func ends(_ word: String) throws(PromptError) -> [LinkEnd] {
        let zones = resolver.cluster.snapshot.topology.zones.map(\.name)
        var ends: [LinkEnd] = []
        for part in word.split(separator: ",").map(String.init) {
            if zones.contains(part) {
                ends.append(.zone(part))
            } else if let node = try resolver.nodeIfAny(part) {
                ends.append(.node(node.id))
            } else {
                throw PromptError(
                    "no such node or zone: \(part); the zones are \(Amount.list(zones))"
                )
            }
        }
        return ends
    }

    private func latency() throws(PromptError) -> FaultPlan {
        let example = "fault latency dc1 dc2 400ms [jitter 50ms]"
        let (left, right) = try sides(example, count: 4)
        let latency = try time(call.word(3))
        var jitter = Duration.zero
        if call.arguments.count > 4 {
            guard call.word(4) == "jitter", call.arguments.count == 6 else {
                throw PromptError("usage: \(example)")
            }
            jitter = try time(call.word(5))
        }
        return .links(left, right, .latency(latency, jitter: jitter))
    }

    private func time(_ word: String) throws(PromptError) -> Duration {
        guard let time = GoDuration.parse(word), time >= .zero, time <= .seconds(600) else {
            throw PromptError("invalid duration \(word); use up to 10m, such as 400ms or 1.5s")
        }
        return time
    }

    private func loss() throws(PromptError) -> FaultPlan {
        let (left, right) = try sides("fault loss dc1 dc2 20%", count: 4)
        let word = call.word(3)
        let number = word.hasSuffix("%") ? Double(word.dropLast()).map { $0 / 100 } : Double(word)
        guard call.arguments.count == 4, let share = number, (0...1).contains(share) else {
            throw PromptError("invalid loss rate \(word); use 0% to 100%")
        }
        return .links(left, right, .loss(share))
    }
}

extension LinkStatus {
    /// Whether exactly this pair has an overlay fault, where one node twice means all of its links.
    fileprivate func hasOverlayFault(_ one: LinkEnd, _ other: LinkEnd) -> Bool {
        topology.overlayFaults.contains {
            Set<LinkEnd>([.node($0.node), .node($0.peer ?? $0.node)]) == [one, other]
        }
    }

    fileprivate func rejectsTasks(_ end: LinkEnd) -> Bool {
        topology.taskFaults.contains { end == .node($0.node) }
    }

    fileprivate func isIsolated(_ end: LinkEnd) -> Bool {
        if case .node(let node) = end { return topology.isolated.contains(node) }
        return false
    }
}
