import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The command and the keys that start and steer a maintenance.
enum MaintenanceCommands {
    static let command = Command(
        "maintenance [NODE … [-- COMMAND]]",
        "drain nodes in turn for a command or your own work; without nodes, show the board",
        arguments: [.node],
        counts: 0...2_000,
        takesOptions: true
    ) { model, call throws(PromptError) in
        if call.arguments.isEmpty { return model.openText(.maintenance) }
        let names = call.arguments.prefix { $0 != "--" }
        guard !names.contains(where: { $0.hasPrefix("-") }) else {
            return try model.runSubcommand(call, title: "Maintenance")
        }
        let nodes = try names.map(try model.resolver().node).map(\.id).uniqued()
        let command = call.arguments.dropFirst(names.count + 1).map(CommandArguments.quoted)
        return try model.ask(.maintenance(nodes), input: command.joined(separator: " "), call: call)
    }

    static let actions: [Action] = [
        Action(
            "node.maintenance",
            "Maintenance: drain the marked nodes in turn, and return each to service",
            hint: "maintenance",
            keys: [.character("W")],
            in: [.nodes],
            risk: .change,
            docker: "skep maintenance NODE … -- COMMAND"
        ) { model in
            let marked = model.table?.markedInOrder ?? []
            let nodes = (marked.isEmpty ? [model.selection].compactMap(\.self) : marked).compactMap(
                \.node
            )
            // With the leader last, there is only one election.
            let leader = model.cluster?.snapshot.managers.leader
            return model.ask(
                .maintenance(nodes.filter { $0 != leader } + nodes.filter { $0 == leader })
            )
        },
        Action(
            "maintenance.done",
            "Confirm that the work on the node is done",
            hint: "work done",
            keys: [.enter],
            in: [.maintenance],
            rejection: { situation in
                guard let maintenanceStatus = situation.maintenanceStatus,
                    maintenanceStatus.active?.run.question == nil
                else {
                    return nil
                }
                let hasFailed =
                    maintenanceStatus.isInterrupted
                    && [.running, .broken].contains(maintenanceStatus.current?.step)
                return hasFailed ? situation.stallReason : "no node is waiting for you"
            },
            perform: { $0.askWhetherNodeIsDone() }
        ),
        Action(
            "maintenance.pause",
            "Pause before the next node, or continue",
            hint: "pause",
            keys: [.character("p")],
            in: [.maintenance],
            rejection: {
                $0.maintenanceStatus?.active == nil
                    ? "this console is not running a maintenance" : nil
            },
            perform: { model in
                model.shownMaintenance?.active.map {
                    model.send(.pause(!$0.run.isPaused), to: $0.id)
                }
                    ?? []
            }
        ),
        change(
            "maintenance.skip",
            "Skip the current node",
            "skip",
            "s",
            "skep maintenance --resume --skip-node",
            rejection: { $0.skipRejection }
        ) { maintenanceStatus in
            var skip = RunMaintenance(.resume)
            skip.skipsNode = true
            var call = SubcommandCall(
                skip,
                title: "Skip node \(maintenanceStatus.current?.name ?? "")"
            )
            call.replaces = maintenanceStatus.active?.id
            return .subcommand(
                call,
                lines: [
                    "The node returns to service if it is ready, and the maintenance continues with the next node."
                ]
            )
        },
        change(
            "maintenance.retry",
            "Retry the current node",
            "retry",
            "r",
            "skep maintenance --resume",
            rejection: { $0.retryRejection }
        ) { maintenanceStatus in
            .subcommand(
                SubcommandCall(
                    RunMaintenance(.resume),
                    title: "Retry node \(maintenanceStatus.current?.name ?? "")"
                ),
                lines: ["skep checks the node again, and continues where the maintenance stopped."]
            )
        },
        change(
            "maintenance.accept",
            "Accept the risks that stopped the maintenance",
            "accept risk",
            "D",
            "skep maintenance --resume --accept RISK",
            rejection: { $0.risks.isEmpty ? "no risk has stopped the maintenance" : nil }
        ) { maintenanceStatus in
            var resume = RunMaintenance(.resume)
            resume.accepted = maintenanceStatus.risks
            let call = SubcommandCall(resume, title: "Accept the risks")
            return .subcommand(
                call,
                lines: (maintenanceStatus.runs.last?.run.risks ?? []).map {
                    LocalizedText(named: $0.text)
                },
                isRisky: true
            )
        },
        change(
            "maintenance.cancel",
            "Cancel the maintenance",
            "cancel",
            "x",
            "skep operations cancel maintenance",
            rejection: { $0.claim == nil && !$0.isRefused ? "no maintenance is in progress" : nil }
        ) { maintenanceStatus in
            maintenanceStatus.claim.map {
                .subcommand($0.cancellation, lines: [$0.summary, $0.effectOfCanceling])
            }
                ?? .subcommand(
                    SubcommandCall(RunMaintenance(.forget), title: "Cancel the maintenance")
                )
        },
        Action(
            "maintenance.output",
            "Show all the output",
            hint: "output",
            keys: [.character("o")],
            in: [.maintenance],
            rejection: {
                $0.maintenanceStatus?.runs.isEmpty == false
                    ? nil : "this console is not running a maintenance"
            },
            perform: { model in
                guard let maintenanceStatus = model.shownMaintenance,
                    let id = maintenanceStatus.active?.id ?? maintenanceStatus.runs.last?.id
                else { return [] }
                return model.openText(.subcommand(id))
            }
        ),
    ]

    private static func change(
        _ id: String,
        _ title: LocalizedText,
        _ hint: LocalizedText,
        _ key: Character,
        _ command: String,
        rejection: @escaping @Sendable (MaintenanceStatus) -> LocalizedText?,
        _ change: @escaping @Sendable (MaintenanceStatus) -> Change
    ) -> Action {
        Action(
            id,
            title,
            hint: hint,
            keys: [.character(key)],
            in: [.maintenance],
            risk: .change,
            docker: command,
            rejection: { $0.maintenanceStatus.flatMap(rejection) },
            perform: { model in model.shownMaintenance.map { model.ask(change($0)) } ?? [] }
        )
    }
}

extension ConsoleModel {
    fileprivate mutating func askWhetherNodeIsDone() -> [ConsoleEffect] {
        guard let maintenanceStatus = shownMaintenance, let name = maintenanceStatus.current?.name
        else { return [] }
        let title: LocalizedText = "The work on \(name) is done"
        if let (id, run) = maintenanceStatus.active, let question = run.question {
            return ask(.answer(id, question, title: title, output: []))
        }
        var resume = RunMaintenance(.resume)
        resume.skipsCommand = true
        let call = SubcommandCall(resume, title: title)
        return ask(.subcommand(call, lines: ["The command does not run again for this node."]))
    }
}

extension DialogBuilder {
    /// Warns of what a typed maintenance or the rest of an interrupted one stops, in the cluster as it is now.
    func addOutages(of call: SubcommandCall, to contents: inout DialogContent) {
        guard call.isMaintenance else { return }
        let words = call.arguments.prefix { $0 != "--" }.flatMap { $0.split(separator: "=") }.map(
            String.init
        )
        var stops: [(node: Node, stopped: [Service])] = []
        // Only a resumed maintenance continues as far as its consent allows.
        var accepted: [RiskAcceptance]?
        if words.contains(where: ["--resume", "resume"].contains) {
            guard var plan = MaintenanceRecord(in: store)?.plan else { return }
            if words.contains("--skip-node") { plan.skipNode() }
            plan.resume(isCommandDone: words.contains("--skip-command"))
            accepted = plan.acceptances
            stops = plan.stopsToDrain.compactMap { NodeID($0.id).flatMap(store.node) }.map {
                ($0, plan.servicesToStop(on: $0.id, in: store))
            }
        } else {
            let names = NameResolver(cluster: cluster)
            let stopped = zip(words, words.dropFirst()).filter { $0.0 == "--stop-in-place" }
                .compactMap { try? names.service($0.1).id }
            stops = store.nodes { words.contains($0.displayName) }.map { node in
                (
                    node,
                    Risk.replicatedServices(on: node, in: store).filter { stopped.contains($0.id) }
                )
            }
        }
        for (node, stopped) in stops {
            _ = addOutages(duringMaintenanceOf: node, stopping: stopped, to: &contents)
            let risks = Risk.abandonedData(on: node, in: store).filter { risk in
                !stopped.contains { $0.name == risk.service }
            }
            for risk in risks { contents.warn(risk.text) }
            guard let accepted, !words.contains("--accept"),
                risks.contains(where: { !accepted.accepts($0, on: node.displayName) })
            else { continue }
            contents.addLine(
                "The maintenance stops before \(node.displayName), until you accept that risk."
            )
        }
        if words.contains("--plain-drain"), stops.count == 1, contents.dangers.isEmpty {
            contents.action?.forecast = ForecastPlan(
                plan(.availability(.drain), of: stops[0].node).simulatedWrites
            )
        } else if !words.contains(where: ["--resume", "resume", "--accept"].contains) {
            addForecast(maintaining: stops.map(\.node), to: &contents)
        }
    }

    /// A drain's forecast knows neither the stops in place nor the return of an earlier node.
    private func addForecast(maintaining nodes: [Node], to contents: inout DialogContent) {
        guard nodes.count == 1, contents.dangers.isEmpty else { return }
        contents.action?.forecast = action(draining: nodes[0].id, with: [], .init()).forecast
    }

    func maintenanceContents(_ ids: [NodeID], input: String) -> DialogContent {
        let nodes = ids.compactMap { store.node($0) }
        guard !nodes.isEmpty else { return Self.gone("node") }
        let subject =
            nodes.count == 1
            ? LocalizedText(named: nodes[0].displayName) : "\(Amount.count(nodes.count, "node"))"
        var contents = DialogContent(title: "Maintenance of \(subject)", docker: "", verb: "Start")
        contents.fieldLabel = "command (optional)"
        let command = CommandArguments.split(input)
        if CommandArguments.hasUnclosedQuote(input) {
            contents.fieldError = "a quote is not closed"
        }
        if MaintenanceRecord(in: store) != nil {
            contents.rejection = "another maintenance is unfinished; see :maintenance"
        }
        if nodes.count > 1 {
            contents.addLine("One node at a time: \(Amount.list(nodes.map(\.displayName)))")
        }
        if !command.isEmpty, cluster.snapshot.origin == nil {
            contents.addLine(
                "skep drains the node, runs the command on this machine, and returns the node to service."
            )
        } else if cluster.snapshot.source.isEmbedded {
            contents.addLine(
                "skep drains the node, reboots the simulated machine, and returns the node to service."
            )
        } else {
            contents.addLine(
                "skep drains the node, and waits until you confirm that your work on it is done."
            )
        }
        contents.addLine("In a command, {} is the hostname: ssh {} sudo reboot")
        var maintenance = RunMaintenance(.start(nodes.map { store.argument(for: $0.id) }))
        maintenance.command = command
        maintenance.stoppedInPlace = nodes.flatMap(servicesWithData).map(\.name).uniqued()
        for node in nodes {
            let bound = addOutages(
                duringMaintenanceOf: node,
                stopping: servicesWithData(on: node),
                to: &contents
            )
            for service in bound {
                // A pin also marks the outage as planned, and protects the waiting task.
                if (try? StopInPlace.mark(service, on: node.id, in: store)) != nil {
                    maintenance.stoppedInPlace.append(service.name)
                } else {
                    maintenance.accepted.append(RiskAcceptance(.constraint, name: service.name))
                }
            }
        }
        for node in nodes {
            for risk in Risk.quorum(without: node, cluster.snapshot.managers) {
                contents.warn(risk.text)
                contents.needsAcceptance = true
                maintenance.accepted.append(risk.acceptance(on: node.displayName))
            }
        }
        let call = SubcommandCall(maintenance, title: contents.title)
        (contents.action, contents.docker) = (
            DialogAction(running: call), command.isEmpty ? "" : call.commandLine
        )
        addForecast(maintaining: nodes, to: &contents)
        return contents
    }
}
