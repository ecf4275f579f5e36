import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func scaleContents(_ service: Service, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Scale service \(service.name)",
            docker: "docker service scale \(service.name)=\(input)",
            verb: "Scale"
        )
        guard let old = service.spec.mode.replicas else {
            contents.refusal = "a \(service.spec.mode.name) service has no number of replicas"
            return contents
        }
        contents.fieldLabel = "replicas"
        guard let new = UInt64(input), new <= 1_000_000 else {
            let wish: LocalizedText = "a whole number from 0 on"
            // Nothing is wrong before anything was typed.
            if input.isEmpty { contents.say(wish, .dim) } else { contents.fieldError = wish }
            return contents
        }
        guard new != old else {
            contents.say("It has \(old) already.", .dim)
            return contents
        }
        var spec = service.spec
        spec.mode = .replicated(replicas: new)
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        let change: LocalizedText = new > old ? "\(new - old) more" : "\(old - new) fewer"
        contents.say("\(old) → \(new) replicas: \(change)")
        if new == 0 { contents.warn("no replica is left: the service answers nobody") }
        tellLimits(service, new: new, &contents)
        tellUpdate(service, &contents)
        return contents
    }

    private func tellLimits(_ service: Service, new: UInt64, _ contents: inout DialogContent) {
        let most = service.spec.task.placement.maxReplicas
        guard most > 0 else { return }
        let rules = (try? Constraint.parse(service.spec.task.placement.constraints)) ?? []
        let nodes = cluster.nodeOrder.compactMap { store.node($0) }
            .count { $0.acceptsNewTasks && rules.allMatch($0) }
        let room = UInt64(nodes) * most
        if room < new { contents.warn("at most \(room) fit: \(most) per node on \(nodes) nodes") }
    }

    func imageContents(_ service: Service, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Image of service \(service.name)",
            docker: "docker service update --image \(input) \(service.name)",
            verb: "Update"
        )
        contents.fieldLabel = "image"
        guard ImageReference(input) != nil else {
            contents.fieldError = "not an image reference"
            return contents
        }
        let old = RowReader.shortImage(service.spec.task.container.image)
        // A registry may have another image under the same tag by now.
        contents.options.resolvesImage = hasRegistries
        guard input != old || hasRegistries else {
            contents.say("It has this image already; r replaces the tasks all the same.", .dim)
            return contents
        }
        var spec = service.spec
        spec.task.container.image = input
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        if input == old {
            contents.say("The registry is asked what \(input) is now.")
            let isPinned = service.spec.task.container.image.contains("@")
            contents.say(
                isPinned
                    ? "Tasks are replaced if it is another image than theirs."
                    : "Tasks are replaced, as the service has no digest yet.",
                .dim
            )
        } else {
            contents.say("\(old) → \(input)")
            tellPull(of: input, for: service, &contents)
        }
        tellRollout(service, config: service.spec.update ?? .standard, &contents)
        return contents
    }

    func environmentContents(_ service: Service, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Environment of service \(service.name)",
            docker:
                "docker service update --env-add \(input.isEmpty ? "KEY=VALUE" : input) \(service.name)",
            verb: "Update"
        )
        contents.fieldLabel = "KEY=VALUE, or KEY- to remove"
        let container = service.spec.task.container
        guard let edit = EnvironmentEdit(input) else {
            if !input.isEmpty { contents.fieldError = "KEY=VALUE, or KEY- to remove" }
            for entry in container.environment.prefix(12) { contents.say(entry, .dim) }
            return contents
        }
        var spec = service.spec
        spec.task.container.environment = edit.applied(to: container.environment)
        if edit.value == nil {
            contents.docker = "docker service update --env-rm \(edit.name) \(service.name)"
        }
        let changes = cluster.differences(from: service.spec, to: spec)
        guard !changes.isEmpty else {
            contents.say("It is so already.", .dim)
            return contents
        }
        for change in changes { contents.say(change.words) }
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        tellRollout(service, config: service.spec.update ?? .standard, &contents)
        return contents
    }

    func forceContents(_ service: Service) -> DialogContent {
        var contents = DialogContent(
            title: "Force update of service \(service.name)",
            docker: "docker service update --force \(service.name)",
            verb: "Update"
        )
        var spec = service.spec
        spec.task.forceUpdate += 1
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        if !service.spec.mode.isJob {
            contents.say("Every task is replaced, and placed anew; nothing else changes.")
        }
        tellRollout(service, config: service.spec.update ?? .standard, &contents)
        return contents
    }

    func removeContents(_ service: Service) -> DialogContent {
        var contents = DialogContent(
            title: "Remove service \(service.name)",
            docker: "docker service rm \(service.name)",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = service.name
        contents.action = .command(.removeService(service.id))
        let reading = ServiceHealth(service, in: store)
        let count = Amount.count(reading.tally.live, "task")
        contents.say(
            reading.tally.live == 1
                ? "\(count) stops; the history goes too." : "\(count) stop; the history goes too."
        )
        if let stack = service.stack {
            contents.warn("it belongs to stack \(stack), whose next deployment creates it again")
        }
        contents.say("Networks, configs, secrets and volumes stay.", .dim)
        contents.warn("there is no way back")
        return contents
    }

    /// How the tasks will be replaced.
    func tellRollout(
        _ service: Service,
        config: UpdateConfig,
        isRollback: Bool = false,
        _ contents: inout DialogContent
    ) {
        if service.spec.mode.isJob { return tellNextRun(of: service, &contents) }
        let count = ServiceHealth(service, in: store).places
        contents.say("\(Amount.count(count, "task")): \(config.words)")
        if config.order == .stopFirst, config.parallelism == 0 || Int(config.parallelism) >= count,
            count > 0
        {
            contents.warn(
                "all tasks stop before their successors run: the service is down meanwhile"
            )
        }
        tellUpdate(service, isRollback: isRollback, &contents)
    }

    private func tellUpdate(
        _ service: Service,
        isRollback: Bool = false,
        _ contents: inout DialogContent
    ) {
        if service.spec.isPausedByOperator, !isRollback {
            return contents.warn("The update stays paused, but Swarm replaces one more task.")
        }
        switch service.updateStatus?.state {
        case .updating where isRollback, .paused where isRollback:
            contents.say("The update that has not ended is given up.")
        case .updating, .rollbackStarted:
            contents.warn("an update is under way: it starts over with the new spec")
        case .paused, .rollbackPaused:
            contents.warn("a paused update goes on with this")
        case .completed, .rollbackCompleted, nil: break
        }
    }
}

/// A change of one environment variable: `KEY=VALUE`, or `KEY-` to remove it.
struct EnvironmentEdit: Hashable, Sendable {
    let name: String
    /// `nil` removes it.
    let value: String?

    init?(_ text: String) {
        if let equals = text.firstIndex(of: "=") {
            name = String(text[..<equals])
            value = String(text[text.index(after: equals)...])
        } else if text.hasSuffix("-") {
            name = String(text.dropLast())
            value = nil
        } else {
            return nil
        }
        if name.isEmpty || name.contains(" ") { return nil }
    }

    /// The list with the variable set, where it stood or at the end.
    func applied(to environment: [String]) -> [String] {
        var list = environment
        let first = list.firstIndex { $0.hasPrefix(name + "=") || $0 == name }
        list.removeAll { $0.hasPrefix(name + "=") || $0 == name }
        if let value { list.insert("\(name)=\(value)", at: first ?? list.count) }
        return list
    }
}
