import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

// The dialogs that pause, resume and roll back an update.
extension DialogBuilder {
    private var now: Moment { cluster.snapshot.now }

    private func contents(
        _ title: LocalizedText,
        verb: LocalizedText,
        _ command: ClusterCommand
    ) -> DialogContent {
        var contents = DialogContent(
            title: title,
            docker: QuotedCommand(step: command, in: store),
            verb: verb
        )
        contents.action = .command(command)
        return contents
    }

    /// Returns the contents for a change that a subcommand can make too.
    func contents(_ title: LocalizedText, verb: LocalizedText, _ change: ServiceChange)
        -> DialogContent
    {
        var contents =
            change.command.map { self.contents(title, verb: verb, $0) }
            ?? DialogContent(title: title, docker: "", verb: verb)
        contents.rejection = change.rejection
        for warning in change.warnings { contents.warn(warning) }
        return contents
    }

    func change(_ kind: ServiceChange.Kind, of service: Service) -> ServiceChange {
        ServiceChange(kind, of: service, by: cluster.owner, in: cluster.snapshot)
    }

    func pauseContents(_ service: Service) -> DialogContent {
        var contents = contents(
            "Pause the update of service \(service.name)",
            verb: "Pause",
            change(.pause, of: service)
        )
        contents.addLine(
            "Swarm finishes the tasks in progress and replaces one more. Then it waits."
        )
        contents.addLine("You can resume the update or roll it back at any time.", .dim)
        return contents
    }

    func resumeContents(_ service: Service) -> DialogContent {
        let change = change(.resume, of: service)
        var contents = contents(
            "Resume the update of service \(service.name)",
            verb: "Resume",
            change
        )
        guard change.rejection == nil else { return contents }
        if service.updateStatus?.state.isPaused == true {
            contents.lines.append(Line(cluster.updateText(of: service), .bad))
        }
        if change.rollback == nil {
            contents.addLine(
                "The update continues: \((service.userSpec.update ?? .standard).arguments)"
            )
        } else {
            contents.verb = "Roll back"
        }
        return contents
    }

    func superviseIfUpdating(_ contents: inout DialogContent) {
        guard case .command(let command)? = contents.action,
            let supervised = ServiceChange.supervised(command, in: cluster.snapshot)
        else { return }
        contents.action = .command(supervised)
        contents.warn(ServiceChange.supervision)
    }

    /// Builds the dialog that rolls back to a numbered release in skep's history of the service, or
    /// to the previous good release.
    func rollbackContents(_ service: Service, to number: Int? = nil) -> DialogContent {
        let change = change(.rollback(to: number), of: service)
        var contents = contents("Roll back service \(service.name)", verb: "Roll back", change)
        guard let rollback = change.rollback else {
            // Without a previous spec, use the `docker service rollback` dialog, so that what-if
            // shows that Docker fails too.
            if service.previousSpec == nil { contents = swarmRollbackContents(service) }
            contents.rejection = change.rejection
            return contents
        }
        contents.checksBuild = hasRegistries
        if let warning = cluster.snapshot.hiddenRecordsWarning { contents.warn(warning) }
        contents.addLine(rollback.headline)
        reportChanges(from: service.userSpec, to: rollback.spec, &contents)
        if number == nil, let skipped = rollback.skippedText { contents.addLine(skipped, .dim) }
        if hasRegistries, let warning = rollback.unpinnedWarning { contents.addLine(warning, .dim) }
        if rollback.needsSupervisor {
            contents.docker = contents.docker.commented("and the other changes shown above")
        }
        reportTasks(of: service, config: rollback.config, isRollback: true, &contents)
        return contents
    }

    /// Describes `docker service rollback`, which does not always return to the previous release.
    func swarmRollbackContents(_ service: Service) -> DialogContent {
        var contents = contents(
            "Roll back service \(service.name)",
            verb: "Roll back",
            .rollbackService(service.id, version: service.meta.version)
        )
        guard let previous = service.previousSpec else {
            contents.rejection =
                "no previous spec: the service was never updated, or was rolled back automatically"
            return contents
        }
        contents.addLine(
            previous == service.spec
                ? "The previous spec is the same." : "The service returns to the previous spec:"
        )
        reportChanges(from: service.spec, to: previous, &contents)
        if let good = ReleaseHistory(of: service, in: store, now: now).previousGood,
            !good.spec.isSameRelease(as: previous)
        {
            contents.warn(
                "This is not the previous good release. The command rollback \(service.name) returns to \(good.name)."
            )
        }
        if previous.marker != nil {
            contents.warn("That spec contains a temporary change by skep.")
        }
        reportRollout(service, config: previous.rollback ?? .standard, isRollback: true, &contents)
        contents.addLine(
            "Swarm keeps one previous spec, so a second rollback undoes this one.",
            .dim
        )
        return contents
    }

    private func reportChanges(
        from old: ServiceSpec,
        to new: ServiceSpec,
        _ contents: inout DialogContent
    ) {
        contents.lines += cluster.differences(from: old, to: new).map {
            $0.withoutCredentials.line()
        }
    }
}
