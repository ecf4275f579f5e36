import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

// The dialogs that pause, resume and roll back an update.
extension DialogBuilder {
    private var now: Moment { cluster.snapshot.now }

    func pauseContents(_ service: Service) -> DialogContent {
        var contents = contents(
            "Pause the update of service \(service.name)",
            verb: "Pause",
            plan(.pause, of: service)
        )
        contents.addLine(
            "Swarm finishes the tasks in progress and replaces one more. Then it waits."
        )
        contents.addLine("You can resume the update or roll it back at any time.", .dim)
        return contents
    }

    func resumeContents(_ service: Service) -> DialogContent {
        let plan = plan(.resume, of: service)
        var contents = contents(
            "Resume the update of service \(service.name)",
            verb: "Resume",
            plan
        )
        guard plan.draft.rejection == nil else { return contents }
        if service.updateStatus?.state.isPaused == true {
            contents.lines.append(Line(cluster.updateText(of: service), .bad))
        }
        if plan.draft.rollbacks.isEmpty {
            contents.addLine(
                "The update continues: \((service.userSpec.update ?? .standard).arguments)"
            )
        } else {
            contents.verb = "Roll back"
        }
        return contents
    }

    /// Builds the dialog that rolls back to a numbered release in skep's history of the service, or
    /// to the previous good release.
    func rollbackContents(_ service: Service, to number: Int? = nil, allAtOnce: Bool = false)
        -> DialogContent
    {
        let plan = plan(.rollback(to: number, allAtOnce: allAtOnce), of: service)
        var contents = contents("Roll back service \(service.name)", verb: "Roll back", plan)
        if allAtOnce {
            contents.explanation =
                "All tasks are replaced together. The service's settings do not change."
        }
        if plan.draft.joinsRollback {
            if plan.commands.isEmpty { contents.verb = "Wait" }
            if !allAtOnce { offerAllAtOnce(service, to: number, in: &contents) }
            return contents
        }
        guard let rollback = plan.draft.rollbacks.first else {
            // Without a previous spec, use the `docker service rollback` dialog, so that what-if
            // shows that Docker fails too.
            if service.previousSpec == nil { contents = swarmRollbackContents(service) }
            contents.rejection = plan.draft.rejection
            return contents
        }
        contents.lines.insert(contentsOf: changes(from: service.userSpec, to: rollback.spec), at: 1)
        if rollback.needsSupervisor {
            contents.docker = contents.docker.noting("and the other changes shown above")
        }
        reportTasks(of: service, config: rollback.config, isRollback: true, &contents)
        let parallelism = rollback.config.parallelism
        if !allAtOnce, parallelism > 0, parallelism < ReplicaCounts(of: service, in: store).slots {
            offerAllAtOnce(service, to: number, in: &contents)
        }
        return contents
    }

    private func offerAllAtOnce(
        _ service: Service,
        to number: Int?,
        in contents: inout DialogContent
    ) {
        // The pin of a service with data on several nodes allows only one task at a time.
        let faster = plan(.rollback(to: number, allAtOnce: true), of: service)
        guard faster.commands.first?.spec?.update?.parallelism == 0 else { return }
        let target: [QuotedCommand] = number.map { ["--to \($0)"] } ?? []
        contents.alternative = .allAtOnce(
            .rollback(service.id, to: number, allAtOnce: true),
            command: .joining(["skep rollout undo \(service.name) --all-at-once"] + target)
        )
    }

    /// Describes `docker service rollback`, which does not always return to the previous release.
    func swarmRollbackContents(_ service: Service) -> DialogContent {
        var contents = DialogContent(
            title: "Roll back service \(service.name)",
            docker: "docker service rollback \(service.name)",
            verb: "Roll back"
        )
        contents.use(plan(typed: [.rollbackService(service.id, version: service.meta.version)]))
        guard let previous = service.previousSpec else {
            contents.rejection =
                "no previous spec: the service was never updated, or was rolled back automatically"
            return contents
        }
        contents.addLine(
            previous == service.spec
                ? "The previous spec is the same." : "The service returns to the previous spec:"
        )
        contents.lines += changes(from: service.spec, to: previous)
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

    private func changes(from old: ServiceSpec, to new: ServiceSpec) -> [Line] {
        var changes = cluster.differences(from: old, to: new)
        // The label of `docker stack deploy` only repeats the image.
        changes.removeAll { $0.field.hasSuffix(StackLabel.image) }
        return changes.map { $0.line() }
    }
}
