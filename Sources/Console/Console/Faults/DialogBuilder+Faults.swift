import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// Describes a fault, whose effect on managers and tasks comes from the forecast.
    func faultContents(_ plan: FaultPlan) -> DialogContent {
        let links = LinkStatus(cluster.snapshot.topology)
        let faults = plan.faults(over: links)
        var contents = DialogContent(title: title(of: plan), docker: "", verb: verb(of: plan))
        contents.use(self.plan(.faults(faults)))
        describe(plan, links, into: &contents)
        reportTool(plan, into: &contents)
        return contents
    }

    // MARK: - Names

    private func title(of plan: FaultPlan) -> LocalizedText {
        switch plan {
        case .kill(let nodes): "Power off \(names(nodes))"
        case .start(let nodes): "Power on \(names(nodes))"
        case .isolate(let nodes): "Isolate \(names(nodes))"
        case .links(let left, let right, .cut): "Partition \(names(left)) from \(names(right))"
        case .links(let left, let right, _):
            "Degrade the links between \(names(left)) and \(names(right))"
        case .overlay(let fault): "Break the overlay networks of \(names([fault.node]))"
        case .reject(let fault): "Make \(names([fault.node])) reject tasks"
        case .restore(let ends, let others):
            others.isEmpty
                ? "Reconnect \(names(ends))"
                : "Restore the links between \(names(ends)) and \(names(others))"
        case .heal: "Restore all links"
        }
    }

    private func verb(of plan: FaultPlan) -> LocalizedText {
        switch plan {
        case .kill: "Power off"
        case .start: "Power on"
        case .isolate: "Isolate"
        case .links(_, _, .cut): "Partition"
        case .links, .overlay, .reject: "Degrade"
        case .restore: "Restore"
        case .heal: "Restore"
        }
    }

    private func names(_ nodes: [NodeID]) -> String {
        Amount.list(nodes.map { cluster.nodeName($0).string })
    }

    private func names(_ ends: [LinkEnd]) -> String {
        Amount.list(ends.map { cluster.name(of: $0) })
    }

    // MARK: - Effects

    private func describe(
        _ plan: FaultPlan,
        _ links: LinkStatus,
        into contents: inout DialogContent
    ) {
        switch plan {
        case .kill(let nodes):
            contents.addLine(
                nodes.count == 1
                    ? "The machine loses power. Its engine and containers stop immediately."
                    : "The machines lose power. Their engines and containers stop immediately."
            )
            let count = tasks(on: nodes)
            let amount = Amount.count(count, "task")
            if count > 0 {
                contents.addLine(
                    count == 1 ? "\(amount) is running there." : "\(amount) are running there.",
                    .dim
                )
            }
        case .start(let nodes):
            contents.addLine(
                nodes.count == 1
                    ? "The machine boots and starts its engine, with no containers running."
                    : "The machines boot and start their engines, with no containers running."
            )
        case .isolate(let nodes):
            contents.addLine(
                nodes.count == 1
                    ? "The machine is disconnected from all others. Its containers keep running."
                    : "The machines are disconnected from all others. Their containers keep running."
            )
        case .links(let left, let right, let problem):
            addLine(problem, left, right, links, into: &contents)
        case .overlay(let fault):
            contents.addLine(cluster.text(of: fault))
            contents.addLine(
                "Nodes stay ready and tasks keep running. :netcheck --probe finds the cause.",
                .dim
            )
        case .reject(let fault):
            contents.addLine(cluster.text(of: fault))
            contents.addLine("Running tasks are not affected. :heal removes the fault.")
        case .restore(_, []): contents.addLine("The faults of these nodes are removed.")
        case .restore: contents.addLine("The faults on these links are removed.")
        case .heal:
            let topology = links.topology
            guard topology.faultCount > 0 else {
                contents.rejection = "no link has a fault"
                return
            }
            for link in topology.troubled {
                let ends = "\(cluster.name(of: link.one)) – \(cluster.name(of: link.other))"
                contents.addLine("\(ends): restored (was \(link.quality.text))")
            }
            for fault in topology.overlayFaults { contents.addLine(cluster.text(of: fault)) }
            for fault in topology.taskFaults { contents.addLine(cluster.text(of: fault)) }
            if !topology.isolated.isEmpty {
                contents.addLine("reconnected: \(names(topology.isolated))")
            }
            contents.addLine("Old tasks that were already replaced are then stopped.", .dim)
        }
    }

    private func addLine(
        _ problem: FaultPlan.Problem,
        _ left: [LinkEnd],
        _ right: [LinkEnd],
        _ links: LinkStatus,
        into contents: inout DialogContent
    ) {
        for (number, side) in [left, right].enumerated() {
            let nodes = side.flatMap { links.nodes(of: $0) }.uniqued()
            contents.lines.append([
                Span(number == 0 ? "between " : "    and ", .dim), Span(names(side), .accent),
                Span(" (\(names(nodes)))", .dim),
            ])
        }
        switch problem {
        case .cut:
            contents.addLine("All traffic between the two sides is blocked.")
            contents.addLine(
                "Containers keep running on both sides, even if Swarm replaces them.",
                .dim
            )
        case .latency(let latency, let jitter):
            let more: LocalizedText =
                jitter > .zero ? " plus up to \(Age.milliseconds(jitter)) of jitter" : ""
            contents.addLine(
                "Latency is \(Age.milliseconds(latency)) one way\(more) "
                    + "(\(Age.milliseconds(latency * 2)) round trip)."
            )
            contents.addLine(
                "Calls time out after 2s between managers, and after 5s from agents.",
                .dim
            )
        case .loss(let loss):
            contents.addLine(
                "\(LinkQuality.percent(loss)) of packets are lost and retransmitted, which delays calls."
            )
            if loss >= 0.5 { contents.addLine("At 50% loss or more, calls fail.", .warn) }
        }
    }

    private func tasks(on nodes: [NodeID]) -> Int {
        nodes.reduce(0) { sum, node in sum + store.tasks(on: node).count { $0.isLive } }
    }

    /// Adds the command that causes the same fault on real machines.
    private func reportTool(_ plan: FaultPlan, into contents: inout DialogContent) {
        switch plan {
        case .kill:
            contents.addLine(
                "There is no docker equivalent. This is like pulling the power cable.",
                .dim
            )
        case .start: break
        case .isolate: contents.docker = "ip link set eth0 down"
        case .links(_, let right, .cut):
            let names = right.map { cluster.name(of: $0) }.joined(separator: ",")
            contents.docker = "iptables -A INPUT -s \(names) -j DROP"
        case .links(_, _, .latency(let latency, let jitter)):
            let times = jitter > .zero ? [latency, jitter] : [latency]
            let arguments: [QuotedCommand] = times.map { "\(Age.milliseconds($0))" }
            contents.docker = .joining(["tc qdisc add dev eth0 root netem delay"] + arguments)
        case .links(_, _, .loss(let loss)):
            contents.docker = "tc qdisc add dev eth0 root netem loss \(LinkQuality.percent(loss))"
        case .overlay(let fault) where fault.kind == .vxlan && fault.peer == nil:
            contents.docker = "iptables -I INPUT -p udp --dport 4789 -j DROP"
        case .overlay, .reject: break
        // Show no command, because flushing all rules would also remove Docker's own rules.
        case .restore, .heal: contents.docker = ""
        }
    }
}

extension ClusterState {
    func text(of fault: TaskFault) -> LocalizedText {
        let node = nodeName(fault.node)
        guard let service = fault.service else {
            return "\(node) rejects new tasks: \(fault.error)"
        }
        return "\(node) rejects new tasks of \(service): \(fault.error)"
    }
}
