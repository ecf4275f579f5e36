import Basics
package import Localization
package import SwarmModel

/// One way to remove a problem or to avoid a risk.
///
/// Its command line, its lines for the stack file and its dialog all derive from its steps.
package struct Fix: Hashable, Sendable {
    /// What to do, in the imperative.
    package let title: LocalizedText
    /// The steps in order, or none if only a person can carry out the fix.
    package let steps: [Step]
    /// Whether the user must first replace a placeholder, such as `SIZE`, or meet a condition in the title.
    package private(set) var needsInput = false
    /// The harm that the fix itself can do.
    package internal(set) var risks: [Risk] = []

    package init(_ title: LocalizedText, _ steps: Step...) { self.init(title, steps) }

    package init(_ title: LocalizedText, _ steps: [Step]) {
        self.title = title
        self.steps = steps
    }

    package func needingInput(_ needsInput: Bool = true) -> Fix {
        var fix = self
        fix.needsInput = needsInput
        return fix
    }

    /// The command to paste, with skep's own verb where it has one.
    ///
    /// Several steps use docker's verbs, because the console can preview only such a line as a whole.
    package var command: QuotedCommand? {
        let commands = steps.compactMap(\.command)
        return commands.count > 1 ? dockerCommand : commands.first
    }

    /// The same command with docker's verb where it has one.
    package var dockerCommand: QuotedCommand? {
        let commands = steps.compactMap { $0.dockerCommand ?? $0.command }
        return commands.isEmpty ? nil : .joining(commands, with: " && ")
    }

    /// Whether the console can open a dialog for the fix.
    package var opensDialog: Bool { !needsInput && steps.contains(where: \.changesCluster) }

    /// The same change for the file of the service's stack, whose next deployment would revert the fix.
    package var stackFileLines: String? {
        let lines = steps.flatMap { step -> [String] in
            guard case .update(_, let edits, isInStack: true) = step else { return [] }
            return edits.compactMap(\.stackFileLine)
        }
        return lines.isEmpty ? nil : lines.joined(separator: "; ")
    }

    /// The title with the risks.
    package var summary: LocalizedText { risks.reduce(title) { "\($0) (\($1.text))" } }

    /// The summary and the command.
    package var text: LocalizedText { command.map { "\(summary): \($0.text)" } ?? summary }

    /// The text with the lines for the stack file, for output that has a single field for a fix.
    ///
    /// The command comes last, because interactive zsh runs a trailing comment.
    package var completeText: LocalizedText {
        guard let command, let stackFileLines else { return text }
        return "\(summary) (in the stack file: \(stackFileLines)): \(command.text)"
    }
}

extension [Fix] {
    /// All alternatives in one sentence, for output that has a single field for them.
    package var text: LocalizedText {
        guard let last else { return "" }
        return dropLast().reversed().reduce(last.completeText) { "\($1.text); or \($0)" }
    }
}

extension Fix {
    package enum Step: Hashable, Sendable {
        case update(service: String, [ServiceEdit], isInStack: Bool)
        case restart(service: String)
        case rollout(RolloutAction, of: String)
        case activate(node: String)
        case promote(nodes: [String])
        case demote(node: String)
        case remove(node: String)
        case label(node: String, [KeyEdit])
        case resume(operation: String)
        case cancel(operation: String)
        case cleanUp
        case scale(service: String, to: UInt64)
        case start(stack: String)
        case rebalance
        case pull(image: String)
        case prune(node: String)
        case resumeMaintenance, forgetMaintenance
        /// A change for which skep has no verb.
        case docker(QuotedCommand)
        /// A command that the user runs in a shell, because it only reads, belongs on a node or needs a decision.
        case shell(QuotedCommand)
        case readLogs(service: String)
        case askWhy(service: String)
        case explain(node: String)
        /// The user makes another node eligible for a service, for which there is no command.
        case addNode

        package static let readDockerLog = Step.shell("journalctl -u docker")

        package static func change(_ service: Service, _ edits: ServiceEdit...) -> Step {
            change(service, edits)
        }

        package static func change(_ service: Service, _ edits: [ServiceEdit]) -> Step {
            let named = edits.map { edit -> ServiceEdit in
                guard case .removeConstraint(let rule) = edit, rule == service.spec.pin?.constraint
                else { return edit }
                return .removePin(rule)
            }
            return .update(
                service: service.name,
                named.keepingOtherSettings(of: service.spec),
                isInStack: service.stack != nil
            )
        }
    }

    /// The raw values are the subcommands of `skep rollout`.
    package enum RolloutAction: String, Sendable {
        case undo, resume, promote, abort
    }
}

extension Fix.Step {
    fileprivate var changesCluster: Bool {
        switch self {
        case .shell, .readLogs, .askWhy, .explain, .addNode: false
        default: true
        }
    }

    package var command: QuotedCommand? {
        switch self {
        case .update(let service, let edits, _):
            edits.count == 1 ? edits[0].skepCommand(for: service) ?? dockerCommand : dockerCommand
        case .restart(let service): "skep restart \(service)"
        case .rollout(let action, let name): "skep rollout \(action.rawValue) \(name)"
        case .activate(let node): "skep activate \(node)"
        case .promote(let nodes): .joining(["skep promote"] + nodes.map { "\($0)" })
        case .demote(let node): "skep demote \(node)"
        case .remove: dockerCommand
        case .label(let node, let edits):
            .joining(["skep label node \(node)"] + edits.map { "\($0.argument)" })
        case .resume(let operation): "skep operations resume \(operation)"
        case .cancel(let operation): "skep operations cancel \(operation)"
        case .cleanUp: "skep cleanup"
        case .scale(let service, let count): "skep scale \("\(service)=\(count)")"
        case .start(let stack): "skep stack start \(stack)"
        case .rebalance: "skep rebalance"
        case .pull(let image): "skep pull \(image)"
        case .prune(let node): "skep prune --node \(node)"
        case .resumeMaintenance: "skep maintenance --resume"
        case .forgetMaintenance: "skep maintenance --forget"
        case .docker(let command), .shell(let command): command
        case .readLogs(let service): "skep logs \(service)"
        case .askWhy(let name), .explain(let name): "skep why \(name)"
        case .addNode: nil
        }
    }

    fileprivate var dockerCommand: QuotedCommand? {
        switch self {
        case .update(let service, let edits, _):
            .joining(["docker service update"] + edits.map(\.option) + ["\(service)"])
        case .restart(let service): "docker service update --force \(service)"
        case .activate(let node): "docker node update --availability active \(node)"
        case .promote(let nodes): .joining(["docker node promote"] + nodes.map { "\($0)" })
        case .demote(let node): "docker node demote \(node)"
        case .remove(let node): "docker node rm \(node)"
        case .label(let node, let edits):
            .joining(["docker node update"] + edits.map(\.labelOption) + ["\(node)"])
        default: nil
        }
    }
}
