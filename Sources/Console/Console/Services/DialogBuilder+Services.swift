import Cells
import ClusterSession
import Localization
import Operations
import Reports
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
            contents.rejection = change(.scale(0), of: service).rejection
            return contents
        }
        contents.fieldLabel = "replicas"
        guard let new = UInt64(input), new <= ServiceChange.maximumReplicas else {
            let request: LocalizedText = "enter a whole number, 0 or greater"
            // An empty field is not an error.
            if input.isEmpty {
                contents.addLine(request, .dim)
            } else {
                contents.fieldError = request
            }
            return contents
        }
        let scale = change(.scale(new), of: service)
        guard let command = scale.command else {
            contents.addLine("The replica count is already \(old).", .dim)
            return contents
        }
        contents.action = .command(command)
        let difference: LocalizedText = new > old ? "\(new - old) more" : "\(old - new) fewer"
        contents.addLine("\(old) → \(new) replicas: \(difference)")
        for warning in scale.warnings { contents.warn(warning) }
        return contents
    }

    func imageContents(_ service: Service, input: String) -> DialogContent {
        var contents = DialogContent(
            title: "Change the image of service \(service.name)",
            docker: "docker service update --image \(input) \(service.name)",
            verb: "Update"
        )
        contents.fieldLabel = "image"
        guard ImageReference(input) != nil else {
            contents.fieldError = "invalid image reference"
            return contents
        }
        let old = RowReader.shortImage(service.spec.task.container.image)
        if cluster.snapshot.source == .simulated(name: "demo"), input == old,
            old.hasPrefix("diamol/numbers-api:")
        {
            contents.addLine(
                "To try a canary of a bad release, use the tag v5-errors and choose Canary.",
                .accent
            )
        }
        // The tag may point to a different image in the registry by now.
        contents.options.resolvesImage = hasRegistries
        guard input != old || hasRegistries else {
            contents.addLine(
                "The service already uses this image. To replace its tasks anyway, use a force update (r).",
                .dim
            )
            return contents
        }
        var spec = service.spec
        spec.task.container.image = input
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        if input == old {
            contents.dependsOnRegistry = true
            contents.addLine("The current digest of \(input) is resolved from the registry.")
            let isPinned = service.spec.task.container.image.contains("@")
            contents.addLine(
                isPinned
                    ? "Tasks are replaced if the digest has changed."
                    : "Tasks are replaced because the service has no pinned digest yet.",
                .dim
            )
        } else {
            contents.addLine("\(old) → \(input)")
            reportPull(of: input, for: service, &contents)
            contents.offersCanary = offersCanary(of: service, image: input)
        }
        reportRollout(service, config: service.spec.update ?? .standard, &contents)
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
            for entry in container.environment.prefix(12) { contents.addLine(entry, .dim) }
            return contents
        }
        var spec = service.spec
        spec.task.container.environment = edit.applied(to: container.environment)
        if edit.value == nil {
            contents.docker = "docker service update --env-rm \(edit.name) \(service.name)"
        }
        let changes = cluster.differences(from: service.spec, to: spec)
        guard !changes.isEmpty else {
            contents.addLine("The environment is unchanged.", .dim)
            return contents
        }
        for change in changes { contents.addLine(change.summary) }
        contents.action = .command(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        reportRollout(service, config: service.spec.update ?? .standard, &contents)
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
            contents.addLine(
                "Every task is replaced and rescheduled. The service's settings do not change."
            )
        }
        reportRollout(service, config: service.spec.update ?? .standard, &contents)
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
        let reading = ReplicaCounts(of: service, in: store)
        let count = Amount.count(reading.tally.live, "task")
        contents.addLine(
            reading.tally.live == 1
                ? "\(count) stops, and the task history is deleted."
                : "\(count) stop, and the task history is deleted."
        )
        if let stack = service.stack {
            contents.warn(
                "the service belongs to stack \(stack), so the next deployment recreates it"
            )
        }
        contents.addLine("Networks, configs, secrets and volumes are kept.", .dim)
        contents.warn("this cannot be undone")
        return contents
    }

    /// Describes how the tasks will be replaced, and warns about an unfinished update.
    func reportRollout(
        _ service: Service,
        config: UpdateConfig,
        isRollback: Bool = false,
        _ contents: inout DialogContent
    ) {
        reportTasks(of: service, config: config, isRollback: isRollback, &contents)
        if let warning = ServiceChange.updateWarning(for: service, isRollback: isRollback) {
            contents.warn(warning)
        }
    }

    func reportTasks(
        of service: Service,
        config: UpdateConfig,
        isRollback: Bool,
        _ contents: inout DialogContent
    ) {
        if service.spec.mode.isJob { return reportNextRun(of: service, &contents) }
        let count = ReplicaCounts(of: service, in: store).slots
        contents.addLine("\(Amount.count(count, "task")): \(config.arguments)")
        if isRollback, [.updating, .paused].contains(service.updateStatus?.state) {
            contents.addLine("The unfinished update is canceled.")
        }
    }
}

/// A change to one environment variable: `KEY=VALUE` sets it and `KEY-` removes it.
struct EnvironmentEdit: Hashable, Sendable {
    let name: String
    /// The new value, or `nil` to remove the variable.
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

    /// Returns the environment with this edit applied.
    ///
    /// An existing variable keeps its position, and a new one is appended.
    func applied(to environment: [String]) -> [String] {
        var list = environment
        let first = list.firstIndex { $0.hasPrefix(name + "=") || $0 == name }
        list.removeAll { $0.hasPrefix(name + "=") || $0 == name }
        if let value { list.insert("\(name)=\(value)", at: first ?? list.count) }
        return list
    }
}
