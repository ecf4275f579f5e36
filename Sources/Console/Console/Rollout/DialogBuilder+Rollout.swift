import Basics
import Cells
import ClusterSession
import Localization
import Operations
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

    func pauseContents(_ service: Service) -> DialogContent {
        var contents = contents(
            "Pause the update of service \(service.name)",
            verb: "Pause",
            UpdatePause.pause(service, by: cluster.owner)
        )
        contents.rejection = Self.rejection(ofPausing: service)
        contents.addLine(
            "Swarm finishes the tasks in progress and replaces one more. Then it waits."
        )
        contents.addLine("You can resume the update or roll it back at any time.", .dim)
        if service.userSpec.update?.failureAction == .rollback { contents.warn(Self.supervision) }
        return contents
    }

    static func rejection(ofPausing service: Service) -> LocalizedText? {
        if UpdatePause.canPause(service) { return nil }
        if service.spec.canary != nil { return canaryRejection }
        if UpdatePause.isPaused(service) { return "the update is already paused" }
        if service.spec.marker?.kind.isRollout == false { return MoveObstacle.otherOperation.text }
        return service.updateStatus?.state.isActive == true
            ? "a rollback cannot be paused" : "the service has no update in progress"
    }

    static let canaryRejection: LocalizedText =
        "the service is in a canary release; promote or abort it instead"

    private static let supervision: LocalizedText =
        "Swarm's automatic rollback is off until this update ends. skep rolls back instead, but only while a console, skep wait or skep rollout resume is running."

    func resumeContents(_ service: Service) -> DialogContent {
        var contents = contents(
            "Resume the update of service \(service.name)",
            verb: "Resume",
            UpdatePause.resume(service, in: store, now: now)
        )
        guard UpdatePause.isPaused(service), service.spec.canary == nil else {
            contents.rejection =
                service.spec.canary == nil
                ? "the service has no paused update" : Self.canaryRejection
            return contents
        }
        if service.updateStatus?.state.isPaused == true {
            contents.lines.append(Line(cluster.updateText(of: service), .bad))
        }
        if let rollback = RolloutSupervisor.automaticRollback(of: service, in: store, now: now) {
            contents.verb = "Roll back"
            contents.warn(
                "New tasks have failed and the failure action is rollback, so skep rolls back to \(Self.name(of: rollback.target))."
            )
            return contents
        }
        contents.addLine(
            "The update continues: \((service.userSpec.update ?? .standard).arguments)"
        )
        if case .command(.updateService(_, _, let spec))? = contents.action,
            spec.marker?.kind == .supervise
        {
            contents.warn(Self.supervision)
        }
        return contents
    }

    /// Makes skep take over the automatic rollback if the service is updating.
    ///
    /// Any change during an update overwrites the spec that Swarm would roll back to.
    func superviseIfUpdating(_ contents: inout DialogContent) {
        guard case .command(.updateService(let id, _, let spec))? = contents.action,
            let service = store.service(id), service.updateStatus?.state == .updating
        else { return }
        let supervised = UpdatePause.supervised(spec, of: service, in: store, now: now)
        guard supervised != spec else { return }
        contents.action = .command(service.updating(to: supervised))
        contents.warn(Self.supervision)
    }

    /// Builds the dialog that rolls back to a numbered release in skep's history of the service, or
    /// to the previous good release.
    func rollbackContents(_ service: Service, to number: Int? = nil) -> DialogContent {
        let title: LocalizedText = "Roll back service \(service.name)"
        let rollback: Rollback
        do {
            rollback = try Rollback(of: service, to: number, in: store, now: now)
        } catch {
            // Without a previous spec, use the `docker service rollback` dialog, so that what-if
            // shows that Docker fails too.
            var contents =
                service.previousSpec == nil
                ? swarmRollbackContents(service)
                : DialogContent(title: title, docker: "", verb: "Roll back")
            contents.rejection = error.text(service: service.name)
            return contents
        }
        var contents = contents(title, verb: "Roll back", rollback.command)
        let target = rollback.target
        if target.number == rollback.history.current.number {
            contents.addLine(
                "The service has only one release. This reverts its last settings change:"
            )
        } else {
            contents.addLine("The service returns to \(Self.name(of: target)):")
        }
        reportChanges(from: service.userSpec, to: rollback.spec, &contents)
        if !target.outcome.isGood, target.number != rollback.history.current.number {
            contents.warn("Release \(target.number) did not succeed when it was deployed.")
        }
        let skipped = rollback.history.releases.dropLast()
            .filter { $0.number > target.number && !$0.outcome.isGood }
        if number == nil, !skipped.isEmpty {
            let names = Amount.list(skipped.map { localized(Self.name(of: $0)) })
            contents.addLine("Skipped because it did not succeed: \(names)", .dim)
        }
        if rollback.needsSupervisor {
            contents.docker = contents.docker.commented("and the other changes shown above")
        }
        reportRollout(service, config: rollback.config, isRollback: true, &contents)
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
                "This is not the previous good release. The command rollback \(service.name) returns to \(Self.name(of: good))."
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
        contents.lines += cluster.differences(from: old, to: new).map { change in
            [
                Span("  \(change.field) ", .dim), Span(change.oldText, .removed),
                Span(" → ", .dim), Span(change.newText, .added),
            ]
        }
    }

    static func name(of release: Release) -> LocalizedText {
        "release \(release.number) (\(ImageMessages.short(release.spec.task.container.image)))"
    }
}

extension Rollback.Rejection {
    func text(service: String) -> LocalizedText {
        switch self {
        case .neverUpdated: "the service has no earlier release to roll back to"
        case .noGoodRelease(let number):
            "the service has no earlier good release; to choose release \(number) anyway, run skep rollout undo \(service) --to \(number)"
        case .unknownRelease(let number, let known):
            "release \(number) not found; available releases: \(Amount.list(known.map { "\($0)" }, limit: 12))"
        case .alreadyCurrent(let number): "the service already has the spec of release \(number)"
        }
    }
}
