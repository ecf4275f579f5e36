import Cells
import ClusterSession
import Grammar
import Localization
import Operations
import Procedures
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
            contents.rejection = plan(.scale(0), of: service).draft.rejection
            return contents
        }
        contents.fieldLabel = "replicas"
        guard let new = UInt64(input), new <= ServiceMode.maximumReplicas else {
            let request: LocalizedText = "enter a whole number, 0 or greater"
            // An empty field is not an error.
            if input.isEmpty {
                contents.addLine(request, .dim)
            } else {
                contents.fieldError = request
            }
            return contents
        }
        contents.use(plan(.scale(new), of: service))
        guard new != old else {
            contents.addLine("The replica count is already \(old).", .dim)
            return contents
        }
        let difference: LocalizedText = new > old ? "\(new - old) more" : "\(old - new) fewer"
        contents.addLine("\(old) → \(new) replicas: \(difference)")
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
        if declaresCanary(service), offersCanary(of: service, image: input) {
            return canaryContents(service, RolloutOptions(), input: input)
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
                "The service already uses this image. To replace its tasks anyway, restart it (r).",
                .dim
            )
            return contents
        }
        if declaresCanary(service) {
            // Only the registry knows whether the same tag is a new release.
            var call = SubcommandCall(
                SetImages([Assignment(input, to: service.name)]),
                title: contents.title
            )
            call.needsConfirmation = true
            contents.addLine("The current digest of \(input) is resolved from the registry.")
            contents.action = DialogAction(running: call)
            contents.docker = call.commandLine
            return contents
        }
        contents.use(plan(.unresolvedImage(input), of: service))
        if input == old {
            contents.action?.forecast = .without(.registry)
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
        reportTasks(of: service, &contents)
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
        guard let edit = KeyEdit(input) else {
            if !input.isEmpty { contents.fieldError = "KEY=VALUE, or KEY- to remove" }
            for entry in container.environment.prefix(12) {
                contents.addLine(MaskedText(entry: entry).string, .dim)
            }
            return contents
        }
        let log = cluster.crashes[service.id]?.lines ?? []
        let specs = plan(.environment([edit]), of: service).commands.compactMap(\.spec)
        let accepted = specs.flatMap { service.consent(toFix: $0, failingWith: log) }
        contents.use(plan(.environment([edit]), of: service, accepting: accepted))
        if edit.value == nil {
            contents.docker = "docker service update --env-rm \(edit.name) \(service.name)"
        }
        let changes = cluster.differences(
            from: service.spec.withoutMarker,
            to: (contents.action?.plan?.commands.first?.spec ?? service.spec).withoutMarker
        )
        guard !changes.isEmpty else {
            contents.addLine("The environment is unchanged.", .dim)
            return contents
        }
        for change in changes { contents.addLine(change.summary) }
        reportTasks(of: service, &contents)
        return contents
    }

    func forceContents(_ service: Service) -> DialogContent {
        var contents = DialogContent(
            title: "Restart service \(service.name)",
            docker: "docker service update --force \(service.name)",
            verb: "Restart"
        )
        contents.use(plan(.restart, of: service))
        if !service.spec.mode.isJob {
            contents.addLine(
                "Every task is replaced and rescheduled. The service's settings do not change."
            )
        }
        reportTasks(of: service, &contents)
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
        contents.use(plan(.remove(.service(service.id))))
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
        if let warning = ServiceRequest.updateWarning(for: service, isRollback: isRollback) {
            contents.warn(warning)
        }
    }

    func reportTasks(
        of service: Service,
        config: UpdateConfig? = nil,
        isRollback: Bool = false,
        _ contents: inout DialogContent
    ) {
        if service.spec.mode.isJob { return reportNextRun(of: service, &contents) }
        let count = ReplicaCounts(of: service, in: store).slots
        let spec = contents.action?.plan?.commands.first?.spec ?? service.spec
        let config = config ?? spec.withoutMarker.update ?? .standard
        contents.addLine("\(Amount.count(count, "task")): \(config.arguments)", .dim)
        if isRollback, [.updating, .paused].contains(service.updateStatus?.state) {
            contents.addLine("The unfinished update is canceled.")
        }
    }
}
