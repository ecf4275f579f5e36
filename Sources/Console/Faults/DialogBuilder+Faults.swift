import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore

extension DialogBuilder {
    /// Describes a fault's effect on machines, managers and tasks in the current state.
    func faultContents(_ plan: FaultPlan) -> DialogContent {
        let links = LinkStatus(cluster.snapshot.topology)
        let faults = plan.faults(over: links)
        var contents = DialogContent(title: title(of: plan), docker: "", verb: verb(of: plan))
        contents.action = .commands(faults.map { .fault($0) })
        let before = ManagerContact(cluster, links: links)
        let after = ManagerContact(
            cluster,
            links: links.after(faults),
            without: plan.lost,
            with: plan.gained
        )
        describe(plan, links, into: &contents)
        tellManagers(before, after, plan, into: &contents)
        tellStrays(before, after, plan, into: &contents)
        tellTool(plan, into: &contents)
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
        case .mend(let ends, let others):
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
        case .links: "Degrade"
        case .mend: "Restore"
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
            contents.say(
                nodes.count == 1
                    ? "The machine loses power. Its engine and containers stop immediately."
                    : "The machines lose power. Their engines and containers stop immediately."
            )
            let count = tasks(on: nodes)
            let amount = Amount.count(count, "task")
            if count > 0 {
                contents.say(
                    count == 1 ? "\(amount) is running there." : "\(amount) are running there.",
                    .dim
                )
            }
        case .start(let nodes):
            contents.say(
                nodes.count == 1
                    ? "The machine boots and starts its engine, with no containers running."
                    : "The machines boot and start their engines, with no containers running."
            )
        case .isolate(let nodes):
            contents.say(
                nodes.count == 1
                    ? "The machine is disconnected from all others. Its containers keep running."
                    : "The machines are disconnected from all others. Their containers keep running."
            )
        case .links(let left, let right, let trouble):
            say(trouble, left, right, links, into: &contents)
        case .mend: contents.say("The faults on these links are removed.")
        case .heal:
            let topology = links.topology
            guard !topology.troubled.isEmpty || !topology.isolated.isEmpty else {
                contents.refusal = "no link has a fault"
                return
            }
            for link in topology.troubled {
                let ends = "\(cluster.name(of: link.one)) – \(cluster.name(of: link.other))"
                contents.say("\(ends): restored (was \(link.quality.words))")
            }
            if !topology.isolated.isEmpty {
                contents.say("reconnected: \(names(topology.isolated))")
            }
        }
    }

    private func say(
        _ trouble: FaultPlan.Trouble,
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
        switch trouble {
        case .cut: contents.say("All traffic between the two sides is blocked.")
        case .latency(let latency, let jitter):
            let more: LocalizedText =
                jitter > .zero ? " plus up to \(Age.milliseconds(jitter)) of jitter" : ""
            contents.say(
                "Latency is \(Age.milliseconds(latency)) one way\(more) "
                    + "(\(Age.milliseconds(latency * 2)) round trip)."
            )
            contents.say(
                "Calls time out after 2s between managers, and after 5s from agents.",
                .dim
            )
        case .loss(let loss):
            contents.say(
                "\(LinkQuality.percent(loss)) of packets are lost and retransmitted, which delays calls."
            )
            if loss >= 0.5 { contents.say("At 50% loss or more, calls fail.", .warn) }
        }
    }

    private func tasks(on nodes: [NodeID]) -> Int {
        nodes.reduce(0) { sum, node in sum + store.tasks(on: node).count { $0.isLive } }
    }

    // MARK: - Managers

    private func tellManagers(
        _ before: ManagerContact,
        _ after: ManagerContact,
        _ plan: FaultPlan,
        into contents: inout DialogContent
    ) {
        guard !before.managers.isEmpty else { return }
        let isSame = before.words == after.words
        contents.lines.append([
            Span(isSame ? "quorum unchanged: " : "quorum before: ", .dim),
            Span(before.words, .manager),
        ])
        if !isSame {
            let slot: StyleRole = after.hasQuorum ? .manager : .bad
            contents.lines.append([Span("quorum after:  ", .dim), Span(after.words, slot)])
        }
        if after.hasQuorum {
            tellElection(before, after, into: &contents)
        } else if before.hasQuorum {
            contents.warn(
                after.majority.count == 1
                    ? "quorum will be lost: \(after.quorum) of \(after.managers.count) "
                        + "managers are required, but only \(after.majority.count) remains"
                    : "quorum will be lost: \(after.quorum) of \(after.managers.count) "
                        + "managers are required, but only \(after.majority.count) remain"
            )
            contents.say("Without quorum, you cannot make changes and tasks are not replaced.")
            contents.say("Running tasks and published ports keep working.", .dim)
            if let leader = after.leader, after.up.contains(leader) {
                contents.say(
                    "\(cluster.nodeName(leader)) steps down as leader within about 20s.",
                    .dim
                )
            }
        } else {
            contents.warn(
                "still no quorum: \(after.quorum) managers must be able to reach each other"
            )
        }
    }

    private func tellElection(
        _ before: ManagerContact,
        _ after: ManagerContact,
        into contents: inout DialogContent
    ) {
        let share: LocalizedText =
            "\(after.majority.count) of \(after.managers.count) managers remain"
        guard before.hasQuorum, let leader = before.leader else {
            if !before.hasQuorum {
                contents.say("Quorum is restored. A leader is elected in 10-20s.", .ok)
            }
            return
        }
        guard !after.leaderStays else { return }
        let name = cluster.nodeName(leader)
        contents.warn("\(name) is the leader; \(share) and elect a new leader in 10-20s")
        contents.say("Changes are delayed until the election ends.", .dim)
        if after.up.contains(leader) {
            contents.say(
                "\(name) may briefly still act as leader, but cannot commit changes.",
                .dim
            )
        }
    }

    // MARK: - Machines

    private func tellStrays(
        _ before: ManagerContact,
        _ after: ManagerContact,
        _ plan: FaultPlan,
        into contents: inout DialogContent
    ) {
        if case .kill(let nodes) = plan, after.hasQuorum {
            contents.say(
                nodes.count == 1
                    ? "After about 15s, the managers mark the node down and replace its tasks."
                    : "After about 15s, the managers mark the nodes down and replace their tasks.",
                .dim
            )
            tellLoss(of: nodes, areRemoved: false, &contents)
        }
        let old = Set(before.strays)
        let lost = after.strays.filter { !old.contains($0) }
        if !lost.isEmpty, after.hasQuorum {
            let count = tasks(on: lost)
            contents.warn(
                lost.count == 1
                    ? "\(names(lost)) is marked down after about 15s"
                    : "\(names(lost)) are marked down after about 15s"
            )
            if count > 0 {
                contents.say(
                    "\(Amount.count(count, "task")) will keep running there. Swarm starts replacements where possible."
                )
            }
        }
        let still = Set(after.strays)
        let back = before.strays.filter { !still.contains($0) && !plan.gained.contains($0) }
        if !back.isEmpty, after.hasQuorum {
            contents.say("Reconnecting within seconds: \(names(back)).", .ok)
            contents.say("Old tasks that were already replaced are then stopped.")
        }
    }

    /// Adds the command that causes the same fault on real machines.
    private func tellTool(_ plan: FaultPlan, into contents: inout DialogContent) {
        switch plan {
        case .kill:
            contents.say(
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
            let words: [QuotedCommand] = times.map { "\(Age.milliseconds($0))" }
            contents.docker = .joining(["tc qdisc add dev eth0 root netem delay"] + words)
        case .links(_, _, .loss(let loss)):
            contents.docker = "tc qdisc add dev eth0 root netem loss \(LinkQuality.percent(loss))"
        // Show no command, because flushing all rules would also remove Docker's own rules.
        case .mend, .heal: contents.docker = ""
        }
    }
}

extension FaultPlan {
    /// The machines that are powered off.
    fileprivate var lost: Set<NodeID> {
        if case .kill(let nodes) = self { return Set(nodes) }
        return []
    }

    /// The machines that are powered on.
    fileprivate var gained: Set<NodeID> {
        if case .start(let nodes) = self { return Set(nodes) }
        return []
    }
}
