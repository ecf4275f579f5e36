import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import Stacks
import SwarmModel

// The dialogs that start, promote and abort a canary.
extension DialogBuilder {
    /// The steps of a canary whose service does not declare any.
    private static let usualSteps = "1,100%"

    /// Whether the image dialog offers to release this image as a canary.
    ///
    /// A canary of the same tag could turn out to be the same release, with nothing to abort.
    func offersCanary(of service: Service, image: String) -> Bool {
        let (old, new) = (ImageReference(service.spec.task.container.image), ImageReference(image))
        return service.canaryRejection == nil
            && (old?.tagged != new?.tagged || new?.digest != nil && old?.digest != new?.digest)
    }

    /// Whether the service's labels ask for a canary, which an invalid label does too.
    func declaresCanary(_ service: Service) -> Bool {
        do { return try RolloutOptions().canaryPlan(labels: service.spec.labels) != nil } catch {
            return true
        }
    }

    func canaryContents(_ service: Service, _ options: RolloutOptions, input: String)
        -> DialogContent
    {
        var contents = DialogContent(
            title: "Start a canary of service \(service.name)",
            docker: "",
            verb: "Start canary"
        )
        contents.fieldLabel = "image"
        contents.options.resolvesImage = hasRegistries
        var options = options
        options.steps =
            options.steps ?? service.spec.labels[CanaryPlan.stepsLabel] ?? Self.usualSteps
        let plan: CanaryPlan?
        do { plan = try options.canaryPlan(labels: service.spec.labels) } catch {
            contents.rejection = LocalizedText(named: error.description)
            return contents
        }
        guard let plan, service.canaryRejection == nil else {
            contents.rejection = service.canaryRejection ?? "a canary needs a step below 100%"
            return contents
        }
        guard ImageReference(input) != nil, offersCanary(of: service, image: input) else {
            contents.fieldError = "enter an image other than the current one"
            return contents
        }
        let change = self.plan(.image(input, plan, with: [service.name]), of: service)
        contents.use(change)
        contents.docker = .joining(change.commands.map { QuotedCommand(step: $0, in: store) })
        let total = ReplicaCounts(of: service, in: store).slots
        if service.isGlobal {
            contents.warn(
                "Swarm cannot hold the update of a global service, so no task gets \(input) before the last step."
            )
        } else {
            contents.addLine(
                "\(plan.replicas(at: 0, of: total)) of \(total) tasks get \(input). The steps are \(plan.stepsText)."
            )
        }
        if !service.isGlobal, let count = plan.oversizedStep(for: total) {
            contents.warn(
                "The step \(count) is a number of replicas, and updates all of them. For a percentage, add a percent symbol."
            )
        }
        contents.addLine(
            plan.isManual
                ? "Each step waits until you promote or abort the canary."
                : "Each step passes after \(GoDuration.format(plan.bake)) without failures."
        )
        contents.addLine("While skep is running, it aborts the canary if a new task fails.", .dim)
        return contents
    }

    func promoteContents(_ subject: ObjectReference, isFull: Bool) -> DialogContent {
        let title: LocalizedText = "Promote the canary of \(cluster.name(of: subject))"
        return contents(
            title,
            verb: "Promote",
            CanaryRequest(.promote(isFull: isFull), of: subject).plan(in: cluster.snapshot)
        )
    }

    func abortContents(_ subject: ObjectReference) -> DialogContent {
        if case .stack(let name) = subject,
            let deployment = UnfinishedDeployment(of: name, in: store, now: cluster.snapshot.now),
            !deployment.hasLaterCanary
        {
            return rollbackContents(StackRollbackRequest(name, to: .beforeUnfinished))
        }
        let title: LocalizedText = "Abort the canary of \(cluster.name(of: subject))"
        return contents(
            title,
            verb: "Abort",
            CanaryRequest(.abort, of: subject).plan(in: cluster.snapshot)
        )
    }
}
