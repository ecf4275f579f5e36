import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

// Gives the action of any dialog its plan.
extension DialogBuilder {
    /// Returns a dialog's contents, with the operations and the data that its action would endanger.
    func admittedContents(of change: Change, input: String) -> DialogContent {
        var contents = contents(of: change, input: input)
        guard contents.rejection == nil, let action = contents.action?.byKey else {
            return contents
        }
        let plan = contents.plan ?? plan(of: action)
        let accepted = plan.refusals.map(\.override)
        contents.refusal = plan.refusals.first
        for warning in plan.warnings {
            contents.warn(warning.text, isWorst: warning.worstCase <= .dataLoss)
        }
        for refusal in plan.refusals where !contents.suggestions.contains(refusal.remedy) {
            contents.needsAcceptance = true
            contents.warn(refusal.reason, isWorst: refusal == plan.refusals.first)
            contents.suggestions.append(refusal.remedy)
        }
        switch action {
        case .command, .commands:
            contents.use(plan)
            for pin in plan.pins { contents.addLine(pin) }
        case .changeSpec where !plan.pins.isEmpty, .docker where !plan.pins.isEmpty:
            contents.warn(
                "skep sends this change as you wrote it, so a task can start without its data."
            )
            contents.needsAcceptance = true
        case .rotateData(var rotation):
            rotation.accepted = accepted
            contents.action = .rotateData(rotation)
            for pin in plan.pins { contents.addLine(pin) }
        case .safeDrain(let node, var options):
            options.accepted += accepted
            contents.action = .safeDrain(node, options)
        default: break
        }
        for stack in stacks(reverting: plan, of: change) {
            contents.addLine(
                "The next deployment of \(stack) reverts this, unless you edit its file."
            )
        }
        if contents.needsAcceptance { contents.verb = "\(contents.verb) anyway" }
        return contents
    }

    /// Returns the stacks whose files no longer describe a service after the change.
    private func stacks(reverting plan: ChangePlan, of change: Change) -> [String] {
        switch change.base {
        // These continue a release that may have come from the file.
        case .promote, .resumeUpdate, .holdUpdate: return []
        default: break
        }
        return plan.commands.compactMap { command -> String? in
            guard let service = command.service.flatMap({ store.service($0) }),
                let stack = service.stack,
                var spec = command.resultingSpec(in: store)?.withoutMarker
            else { return nil }
            // `docker stack deploy` stores the file's image in a label.
            let image = ImageMessages.short(spec.task.container.image)
            let isNewImage = image != ImageMessages.short(service.spec.task.container.image)
            if isNewImage, image == service.spec.labels[StackLabel.image] { return nil }
            spec.task.forceUpdate = service.spec.task.forceUpdate
            return spec == service.userSpec ? nil : stack
        }.uniqued()
    }

    private func plan(of action: ConfirmedAction) -> ChangePlan {
        var commands: [ClusterCommand] = []
        var resources: [ClaimedResource] = []
        switch action {
        case .command(let command): commands = [command]
        case .commands(let all): commands = all
        case .changeSpec(let reference, let version, let edit):
            commands = [edit.command(for: reference, version: version, in: cluster.store)]
                .compactMap(
                    \.self
                )
            return ChangePlan(commands, by: .verbatim(followsDocker: false), in: cluster.snapshot)
        case .docker(let change):
            return ChangePlan(
                change.commands,
                by: .verbatim(followsDocker: true),
                in: cluster.snapshot
            )
        case .removeStack(let name):
            commands = store.services(of: .stack(name)).map { .removeService($0.id) }
        case .rotateData(let rotation):
            // Any valid ID shows that the rotation changes the task template.
            let id = String(repeating: "0", count: 25)
            commands = rotation.users(in: store).map { rotation.update(of: $0, to: id) }
        case .safeDrain(let node, _): resources = [.node(node)]
        case .cleanup(let node?): resources = [.availability(node)]
        // These plan each of their steps, or change no existing object of the swarm.
        case .deployStack, .rollBackStack, .rebalance, .cleanup(nil), .storage, .subcommand,
            .answer, .createFromFile, .branch, .quit, .ask:
            break
        }
        return ChangePlan(commands, using: resources, in: cluster.snapshot)
    }

    func plan(_ kind: ServiceRequest.Kind, of service: Service) -> ChangePlan {
        ServiceRequest(kind, of: service.id, by: cluster.owner).plan(
            in: cluster.snapshot,
            inventories: cluster.inventories
        )
    }

    func plan(_ kind: NodeRequest.Kind, of node: Node) -> ChangePlan {
        NodeRequest(kind, of: node.id).plan(in: cluster.snapshot)
    }

    /// Returns the contents that describe a plan.
    func contents(_ title: LocalizedText, verb: LocalizedText, _ plan: ChangePlan) -> DialogContent
    {
        let steps = plan.commands.map { QuotedCommand(step: $0, in: store) }
        var contents = DialogContent(
            title: title,
            docker: .joining(steps, with: " && "),
            verb: verb
        )
        contents.use(plan)
        guard contents.rejection == nil else { return contents }
        for line in plan.draft.lines { contents.addLine(line) }
        let unpinned = hasRegistries ? plan.draft.rollbacks.compactMap(\.unpinnedWarning) : []
        for detail in plan.draft.details + unpinned { contents.addLine(detail, .dim) }
        return contents
    }
}

extension DialogContent {
    /// Makes the dialog send a plan.
    mutating func use(_ plan: ChangePlan) {
        self.plan = plan
        rejection = plan.draft.rejection
        action =
            plan.commands.count > 1 || plan.draft.joinsRollback
            ? .commands(plan.commands) : plan.commands.first.map { .command($0) }
    }
}
