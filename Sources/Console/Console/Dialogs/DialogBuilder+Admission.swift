import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

// Describes the plan of any dialog.
extension DialogBuilder {
    /// Returns a dialog's contents, with the operations and the data that its action would endanger.
    func admittedContents(of change: Change, input: String) -> DialogContent {
        var contents = contents(of: change, input: input)
        if contents.rejection != nil, let service = service(gettingNewTasksFrom: change),
            service.spec.canary != nil
        {
            contents.offers = offers(endingReleaseOf: service.name)
        }
        guard contents.rejection == nil, let action = contents.action else { return contents }
        let plan = action.plan ?? ChangePlan(in: cluster.snapshot)
        contents.refusal = plan.refusals.first
        // The refusal of a release already says what happens to the update.
        let refused = contents.refusedRelease.flatMap { store.service(named: $0) }
        let implied = refused.flatMap { ServiceRequest.updateWarning(for: $0) }
        for warning in plan.warnings where warning.text != implied {
            contents.warn(warning.text, isWorst: warning.worstCase <= .dataLoss)
        }
        for refusal in plan.refusals {
            contents.needsAcceptance = true
            if !contents.dangers.contains([DialogContent.warning(refusal.reason)]) {
                contents.warn(refusal.reason, isWorst: refusal == plan.refusals.first)
            }
            if refusal.risk.cause == .release, contents.offers.isEmpty {
                contents.offers = offers(endingReleaseOf: refusal.risk.service)
            }
            let isOffered =
                [.data, .release].contains(refusal.risk.cause) && !contents.offers.isEmpty
            if !isOffered, !contents.suggestions.contains(refusal.remedy) {
                contents.suggestions.append(refusal.remedy)
            }
        }
        if contents.offers.isEmpty { contents.offers = offers(repairingCauseOf: change) }
        if action.isVerbatim, plan.needsPreparation {
            contents.warn(
                "skep sends this change as you wrote it, so a task can start without its data."
            )
            contents.needsAcceptance = true
        } else if !action.isVerbatim {
            for pin in plan.pins { contents.addLine(pin) }
        }
        for stack in stacks(reverting: plan, of: change) {
            contents.addLine(
                "The next deployment of \(stack) reverts this, unless you edit its file."
            )
        }
        return contents
    }

    /// Returns the buttons that end a service's unfinished release.
    ///
    /// Pass `namesService` if the dialog is about another object.
    func offers(endingReleaseOf name: String?, namesService: Bool = false) -> [DialogOffer] {
        guard let service = name.flatMap({ store.service(named: $0) }) else { return [] }
        let isCanary = service.spec.canary != nil
        guard isCanary || plan(.rollback(to: nil), of: service).draft.rejection == nil else {
            return []
        }
        let verb: LocalizedText = isCanary ? "Abort" : "Roll back"
        return [
            DialogOffer(
                verb: namesService
                    ? LocalizedText(named: verb.localized + " " + service.name) : verb,
                explanation:
                    "\(service.name) returns to its last good release. Repeat your change afterward.",
                change: isCanary ? .abort(.service(service.id)) : .rollback(service.id)
            )
        ]
    }

    private func service(gettingNewTasksFrom change: Change) -> Service? {
        switch change.base {
        case .scale(let id), .image(let id), .environment(let id), .forceUpdate(let id):
            store.service(id)
        default: nil
        }
    }

    /// Returns the button that ends the failed release of a service that the changed one needs.
    private func offers(repairingCauseOf change: Change) -> [DialogOffer] {
        guard let service = service(gettingNewTasksFrom: change), FindingsFeature.isSmall(cluster),
            cluster.diagnosis(of: service).hasProblem,
            let root = FindingList(cluster, trackers: RolloutTrackers()).listed.first(where: {
                $0.service == service.id
            })?.origin?.root,
            root.kind == .rollout, root.service != service.id
        else { return [] }
        return offers(endingReleaseOf: root.name, namesService: true)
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
            let inFile = service.spec.labels[StackLabel.image] ?? ""
            if isNewImage, [inFile, inFile + ":latest"].contains(image) { return nil }
            spec.task.forceUpdate = service.spec.task.forceUpdate
            return spec == service.userSpec ? nil : stack
        }.uniqued()
    }

    func plan(
        _ kind: ServiceRequest.Kind,
        of service: Service,
        accepting accepted: [RiskAcceptance] = []
    ) -> ChangePlan {
        ServiceRequest(kind, of: service.id, by: cluster.owner).plan(
            in: cluster.snapshot,
            accepting: accepted,
            inventories: cluster.inventories
        )
    }

    func plan(_ kind: NodeRequest.Kind, of node: Node) -> ChangePlan {
        NodeRequest(kind, of: node.id).plan(in: cluster.snapshot, inventories: cluster.inventories)
    }

    func plan(_ request: DirectRequest) -> ChangePlan { request.plan(in: cluster.snapshot) }

    /// Plans commands as the user has written them.
    func plan(typed commands: [ClusterCommand]) -> ChangePlan {
        ChangePlan(commands, by: .verbatim, in: cluster.snapshot)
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
    /// The service whose unfinished release is the main reason to refuse the change.
    var refusedRelease: String? { refusal?.risk.cause == .release ? refusal?.risk.service : nil }

    /// Makes the dialog send a plan.
    mutating func use(_ plan: ChangePlan) {
        rejection = plan.draft.rejection
        action = DialogAction(sending: plan)
    }
}
