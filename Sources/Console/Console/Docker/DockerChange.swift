import ClusterSession
import Operations
import Basics
import Cells
package import DockerCommands
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The changes that a docker command line needs the user to confirm.
package enum DockerQuestion: Hashable, Sendable {
    case changes(CommandPlan)
    /// A stack deployment and its plan.
    case deployStack(StackCall, StackPlanText)
    case removeStack(String)
}

/// A change from a docker command line that awaits confirmation.
struct DockerChange: Hashable, Sendable {
    let run: OperationID
    /// The command line as typed.
    let line: String
    let question: DockerQuestion
    /// The indices of the planned commands that this change covers.
    ///
    /// A stack change uses index 0.
    let indices: [Int]

    /// The cluster commands to send.
    ///
    /// Stack changes are handled separately and have none.
    var commands: [ClusterCommand] {
        guard case .changes(let plan) = question else { return [] }
        return indices.map { plan.commands[$0] }
    }

    /// Returns the change that the equivalent console key would request, or `nil` if there is no
    /// such key.
    func byKey(in store: Store) -> Change? {
        switch question {
        case .deployStack(let call, let plan): .deployStack(run, call, risks: plan.risks)
        case .removeStack(let name): .removeStack(name)
        case .changes: commands.count == 1 ? Change(sameAs: commands[0], in: store) : nil
        }
    }

    /// The object that is checked for changes by other clients, or `nil` if there is no single
    /// target.
    var subject: ObjectReference? {
        if case .removeStack(let name) = question { return .stack(name) }
        guard commands.count == 1 else { return nil }
        return switch commands[0] {
        case .removeService(let id), .updateService(let id, _, _), .rollbackService(let id, _):
            .service(id)
        case .removeNode(let id, _), .updateNode(let id, _, _), .leaveSwarm(let id, _): .node(id)
        case .removeNetwork(let id): .network(id)
        case .removeConfig(let id): .config(id)
        case .removeSecret(let id): .secret(id)
        case .removeVolume(let name, let node, _): .volume(name: name, node: node)
        case .removeContainer(let id), .stopContainer(let id, _), .signalContainer(let id, _),
            .changeFiles(let id, _):
            .task(id)
        default: nil
        }
    }

    /// Whether any of the commands needs a manager quorum.
    var needsQuorum: Bool {
        guard case .changes = question else { return true }
        return !commands.allSatisfy { command in
            switch command {
            case .removeContainer, .stopContainer, .signalContainer, .leaveSwarm, .unlockSwarm,
                .forceNewCluster, .addNode:
                true
            default: false
            }
        }
    }
}

extension Change {
    /// Creates the change that a console key would request for the same command, or returns `nil`
    /// if there is none.
    init?(sameAs command: ClusterCommand, in store: Store) {
        switch command {
        case .removeService(let id): self = .removeService(id)
        case .removeNode(let id, _): self = .removeNode(id)
        case .removeNetwork(let id): self = .removeObject(.network(id))
        case .removeConfig(let id): self = .removeObject(.config(id))
        case .removeSecret(let id): self = .removeObject(.secret(id))
        case .removeVolume(let name, let node, _):
            self = .removeObject(.volume(name: name, node: node))
        case .removeContainer(let id): self = .killContainer(id)
        case .rollbackService(let id, _): self = .swarmRollback(id)
        case .rotateJoinToken(let role): self = .rotateToken(role)
        case .rotateUnlockKey: self = .rotateUnlockKey
        case .leaveSwarm(let id, _): self = .leave(id)
        case .updateNode(let id, _, let spec):
            guard let old = store.node(id)?.spec else { return nil }
            var other = old
            other.availability = spec.availability
            if other == spec, old != spec {
                self = .availability(id, spec.availability)
                return
            }
            other = old
            other.role = spec.role
            guard other == spec, old != spec else { return nil }
            self = .role(id, spec.role)
        default: return nil
        }
    }
}

extension DialogBuilder {
    /// Builds the dialog that the equivalent console key would open, but shows the typed command
    /// line.
    ///
    /// Without an equivalent key, the dialog lists the planned changes.
    func dockerContents(_ change: DockerChange) -> DialogContent {
        var contents: DialogContent
        if change.commands.count == 1, case .removeNode(let id, _) = change.commands[0],
            let node = store.node(id)
        {
            contents = removeContents(node, typed: change.commands[0])
        } else if let same = change.byKey(in: store) {
            contents = ownContents(of: same, input: "")
            if case .deployStack(_, let plan) = change.question {
                contents.lines = plan.lines.map(PlanText.line)
            }
        } else if case .changes(let plan) = change.question {
            contents = plannedContents(plan)
        } else {
            return Self.gone("object")
        }
        contents.docker = QuotedCommand(verbatim: change.line)
        if case .changes = change.question, let action = contents.action {
            // Only a key's request has a subject, and it has already checked the same change.
            let request = action.plan.flatMap { $0.draft.subject.isEmpty ? nil : $0 }
            // The command line sends its own commands, once `agree(to:)` has confirmed them.
            contents.action = DialogAction(
                plan: request ?? plan(typed: change.commands),
                forecast: ForecastPlan(change.commands),
                isVerbatim: true
            ) { _, _ in [] }
        }
        return contents
    }

    private func plannedContents(_ plan: CommandPlan) -> DialogContent {
        let first = plan.changes.first
        let verb = first?.kind.verb ?? "Change"
        let several: LocalizedText = "\(verb) \(Amount.count(plan.changes.count, "object"))"
        var contents = DialogContent(
            title: plan.changes.count == 1 ? first?.title ?? several : several,
            docker: "",
            verb: verb
        )
        for change in plan.changes {
            if plan.changes.count > 1 {
                contents.addLine("\(change.object) \(change.name)", .accent)
            }
            for field in change.differences {
                contents.addLine(
                    field.old.isEmpty
                        ? "\(field.field): \(field.new)"
                        : "\(field.field): \(field.old) → \(field.new)"
                )
            }
        }
        for case .updateService(let id, _, _) in plan.commands {
            if let service = store.service(id) { reportNextRun(of: service, &contents) }
        }
        for case .removeObject(let object)? in plan.commands.map({ Change(sameAs: $0, in: store) })
        {
            for warning in ObjectNeeds(of: object, in: cluster).warnings {
                contents.warn("\(cluster.name(of: object)): \(warning)")
            }
        }
        contents.isDestructive = plan.isDestructive
        if plan.isDestructive {
            contents.warn("this cannot be undone")
            contents.confirmName = first?.name
        }
        if plan.awaitsServices {
            contents.addLine("Press z on the service to watch the rollout.", .dim)
        }
        contents.use(self.plan(typed: Array(plan.commands.prefix(1))))
        return contents
    }
}

extension PlannedChange {
    /// The action and its object as one translatable text, because word order varies by language.
    fileprivate var title: LocalizedText {
        switch kind {
        case .create: "Create \(word: object) \(name)"
        case .update: "Update \(word: object) \(name)"
        case .rollback: "Roll back \(word: object) \(name)"
        case .remove: "Remove \(word: object) \(name)"
        case .stop: "Stop \(word: object) \(name)"
        case .signal: "Signal \(word: object) \(name)"
        case .rotate: "Rotate \(object) \(name)"
        }
    }
}

extension PlannedChange.Kind {
    fileprivate var verb: LocalizedText {
        switch self {
        case .create: "Create"
        case .update: "Update"
        case .rollback: "Roll back"
        case .remove: "Remove"
        case .stop: "Stop"
        case .signal: "Signal"
        case .rotate: "Rotate"
        }
    }
}
