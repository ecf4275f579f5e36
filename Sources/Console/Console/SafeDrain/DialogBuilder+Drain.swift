import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func availabilityContents(
        _ node: Node,
        _ availability: NodeAvailability
    ) -> DialogContent {
        let verb: LocalizedText =
            switch availability {
            case .active: "Activate"
            case .pause: "Pause"
            case .drain: "Drain"
            }
        var contents = DialogContent(
            title: "\(verb) node \(node.displayName)",
            docker: docker(setting: availability, of: node),
            verb: verb
        )
        contents.use(plan(.availability(availability), of: node))
        if availability == .active, node.marker != nil {
            addCleanup(activating: node, to: &contents)
        } else if node.spec.availability == availability {
            contents.rejection = "the node's availability is already \(availability.rawValue)"
            return contents
        }
        switch availability {
        case .active:
            contents.addLine("The node can receive new tasks again.")
            contents.addLine(
                "Existing tasks do not move back. Use rebalance to spread them evenly.",
                .dim
            )
        case .pause:
            contents.addLine("Running tasks stay, but the node receives no new tasks (cordon).")
        case .drain:
            contents.addLine(
                "A drain stops tasks without waiting for their replacements to start.",
                .dim
            )
            addRole(of: node, to: &contents)
            addBoundServices(of: node, to: &contents)
            addVolumeMoves(from: node, to: &contents)
        }
        return contents
    }

    private func addRole(of node: Node, to contents: inout DialogContent) {
        guard let manager = node.manager else { return }
        let role: LocalizedText = manager.isLeader ? "leader" : "manager"
        contents.addLine("The node keeps its \(role) role and its vote.", .dim)
    }

    /// `leaving` has the nodes that are drained together.
    func drainContents(_ node: Node, _ options: SafeDrain.Options, with leaving: Set<NodeID>)
        -> DialogContent
    {
        let name = node.displayName
        var contents = DialogContent(
            title: options.isStrict
                ? "Safe drain of node \(name)" : "\("Drain" as LocalizedText) node \(name)",
            docker: safeDrainDocker(node),
            verb: options.isStrict ? "Safe drain" : "Drain"
        )
        contents.addLine(
            "Replacements start first, \(options.parallelism) at a time per service, except for services that write data.",
            .dim
        )
        contents.addLine("skep pauses the node and changes each service's spec temporarily.", .dim)
        var options = options
        options.asksUser = true
        if options.isStrict {
            contents.risks = { [cluster] in
                Risk.all(
                    draining: node,
                    in: cluster.snapshot,
                    forecast: $0,
                    inventories: cluster.inventories
                )
            }
            options.accepted = contents.risks(nil).filter { $0.kind == .data }.map {
                $0.acceptance()
            }
        } else {
            options.accepted = addLosses(on: node, with: leaving, to: &contents)
            addRole(of: node, to: &contents)
            let jobs = SafeDrain(node, options, in: store).jobs
            if !jobs.isEmpty {
                contents.addLine("The drain waits for \(Amount.list(jobs, limit: 3)) to exit.")
            }
            contents.alternative = .drainNow(node.id, docker: docker(setting: .drain, of: node))
        }
        addVolumeMoves(from: node, to: &contents)
        let paused = Risk.replicatedServices(on: node, in: store).first {
            $0.updateStatus?.state == .paused || MoveObstacle(pausing: $0) != nil
        }
        contents.offers += offers(endingReleaseOf: paused?.name, namesService: true)
        if !options.isStrict { contents.offers.append(retirement(of: node)) }
        contents.needsAcceptance = !options.accepted.isEmpty || !servicesWithData(on: node).isEmpty
        contents.action = action(draining: node.id, with: leaving, options)
        if node.spec.availability == .drain {
            contents.rejection =
                "the node's availability is already \(NodeAvailability.drain.rawValue)"
        }
        return contents
    }

    private func retirement(of node: Node) -> DialogOffer {
        var call = SubcommandCall(
            RetireNode(store.argument(for: node.id)),
            title: "Retire node \(node.displayName)"
        )
        call.needsConfirmation = true
        return DialogOffer(
            verb: "Retire",
            explanation: "The node's volumes and tasks move away, and it leaves the swarm.",
            change: .subcommand(call)
        )
    }

    /// Warns of the services that lose their last task or their data, and returns those risks.
    private func addLosses(
        on node: Node,
        with leaving: Set<NodeID>,
        to contents: inout DialogContent
    ) -> [RiskAcceptance] {
        addBoundServices(of: node, to: &contents)
        let data = plan(.availability(.drain), of: node).refusals.map(\.risk).filter {
            $0.kind == .data
        }
        let losses = Risk.losses(on: node, draining: leaving, in: store)
        // A service that waits for the node has its own warning.
        let shown = (data + losses).filter { contents.awaitedNodes[$0.service ?? ""] == nil }
        let spread = Risk.spreadReleases(from: node, besides: losses, in: cluster.snapshot)
        contents.risks = { _ in shown + spread }
        return (data + losses).map { $0.acceptance() }.uniqued()
    }

    func action(
        draining node: NodeID,
        with leaving: Set<NodeID>,
        _ options: SafeDrain.Options
    ) -> DialogAction {
        let plan = ChangePlan(using: [.node(node)], in: cluster.snapshot)
        var options = options
        options.accepted += plan.refusals.map(\.override)
        var rehearsed = options
        // The dialog asks about data and other operations, and cannot know how long a job runs.
        rehearsed.accepted += ([.data, .operation] + (options.isStrict ? [] : [.job])).map {
            RiskAcceptance($0)
        }
        rehearsed.asksUser = leaving.count <= 1
        if !rehearsed.asksUser { rehearsed.accepted = RiskKind.allCases.map { RiskAcceptance($0) } }
        let scripts = leaving.union([node]).sorted().map { SafeDrain.dryRun(of: $0, rehearsed) }
        return DialogAction(plan: plan, forecast: .script(JointDryRun(scripts))) { [options] in
            $0.beginDrain(node, options, $1)
        }
    }

    /// Names the services that any drain takes down, because they can run on no other node.
    private func addBoundServices(of node: Node, to contents: inout DialogContent) {
        // The services that wait for a node that is down have no task there.
        let candidates =
            node.status.state == .ready
            ? Risk.replicatedServices(on: node, in: store)
            : store.services { $0.spec.mode.replicas != 0 }
        let bound = candidates.filter {
            $0.spec.pin == nil && $0.isBound(to: node.id, in: store)
        }
        guard let first = bound.first else { return }
        let name = node.displayName
        for service in bound { contents.awaitedNodes[service.name] = name }
        defer {
            let users = ServiceUsers(in: store)
            for service in bound {
                if let text = users.text(for: service.name) {
                    contents.dangers.append(
                        Line("  └ ".safe, .dim) + Line("\(service.name) is \(text).", .text)
                    )
                }
            }
        }
        if bound.count > 1 {
            contents.warn(
                "\(Amount.list(bound.map(\.name), limit: bound.count)) can run only on \(name), so they will be down until the node returns."
            )
        } else if location(of: first).dataOnNode.isEmpty {
            contents.warn(
                "\(first.name) can run only on \(name), so it will be down until the node returns."
            )
        } else {
            contents.warn(
                "\(first.name) keeps its data on \(name), so it will be down until the node returns."
            )
        }
    }

    /// Offers the ways to keep the data of the node's services.
    private func addVolumeMoves(from node: Node, to contents: inout DialogContent) {
        let services = servicesWithData(on: node)
        guard !services.isEmpty else { return }
        contents.offers = [
            DialogOffer(
                verb: "Stop in place",
                explanation: "Services with data stop, and start again when the node is back.",
                change: .maintenance([node.id])
            )
        ]
        for service in services {
            guard let volume = location(of: service).volumes.first,
                VolumeMovePlan.isPossible(for: volume, of: service, on: node.id, in: store)
            else { continue }
            contents.offers.append(
                DialogOffer(
                    verb: "Move volume",
                    explanation:
                        "\(service.name) is down while skep copies its data to another node.",
                    change: .moveVolume(volume, from: nil)
                )
            )
            return
        }
    }

    /// Names the services that a maintenance takes down although they have no local volume.
    ///
    /// - Returns: The replicated services among them that can run only on the node.
    func addOutages(
        duringMaintenanceOf node: Node,
        stopping stopped: [Service],
        to contents: inout DialogContent
    )
        -> [Service]
    {
        var bound: [Service] = []
        for service in stopped {
            contents.warn("\(service.name) stays with its data, and is down until its node is back")
        }
        let ids = store.tasks(on: node.id).filter(\.isServing).map(\.serviceID).uniqued()
        for service in ids.compactMap({ store.service($0) }).sorted(by: { $0.name < $1.name })
        where !stopped.contains(where: { $0.id == service.id }) && !service.spec.mode.isJob {
            let isOnlyTask = store.tally(of: service.id).desired == 1
            if service.isGlobal ? isOnlyTask : service.isBound(to: node.id, in: store) {
                contents.warn(
                    "\(service.name) can run only on \(node.displayName), so it will be down until the node returns."
                )
                if !service.isGlobal { bound.append(service) }
            } else if isOnlyTask, !DataUse(of: service, on: node.id, in: store).allowsOverlap {
                contents.warn("\(service.name) will be down until its replacement starts.")
            }
        }
        return bound
    }

    func servicesWithData(on node: Node) -> [Service] {
        Risk.replicatedServices(on: node, in: store).filter {
            !location(of: $0).endangeredData(on: node.id).isEmpty
        }
    }

    private func location(of service: Service) -> DataLocation {
        DataLocation(of: service, in: store, now: cluster.snapshot.now)
    }

    private func docker(setting availability: NodeAvailability, of node: Node) -> QuotedCommand {
        "docker node update --availability \(availability.rawValue) \(store.argument(for: node.id))"
    }

    private func safeDrainDocker(_ node: Node) -> QuotedCommand {
        let constraint = ServiceMarker.constraint(avoiding: node.id)
        return .joining([
            "docker node update --availability pause \(store.argument(for: node.id));",
            "docker service update --constraint-add \(constraint) SERVICE …",
        ])
    }
}
