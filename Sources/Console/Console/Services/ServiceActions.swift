import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

/// Key bindings for services.
enum ServiceActions {
    static let all: [Action] = [
        Action(
            "service.tasks",
            "Show the service's tasks",
            hint: "tasks",
            keys: [.enter],
            in: [.services, .service],
            docker: "docker service ps SERVICE"
        ) { $0.openTasksOfService() },
        Action(
            "service.rollout",
            "Show the rollout by slot",
            hint: "rollout",
            keys: [.character("z")],
            in: [.services],
            docker: "docker service inspect --pretty SERVICE",
            rejection: { context in
                context.service?.spec.mode.isJob == true
                    ? "jobs have no rollout; press enter to show the tasks" : nil
            },
            perform: { $0.openRolloutOfSelection() }
        ),
        Action(
            "service.logs",
            "Show the logs of all replicas in time order",
            hint: "logs",
            keys: [.character("l")],
            in: [.service],
            docker: "docker service logs -f SERVICE"
        ) { $0.openLogsOfSelection() },
        change(
            "service.scale",
            "Scale",
            "scale",
            .character("s"),
            "docker service scale SERVICE=N",
            rejection: {
                !$0.isAboutMarks && $0.service?.isReplicated == false
                    ? "only replicated services can be scaled" : nil
            },
            { .scale($0) }
        ),
        change(
            "service.image",
            "Change the image",
            "image",
            .character("i"),
            "docker service update --image IMAGE SERVICE"
        ) { .image($0) },
        change(
            "service.environment",
            "Set an environment variable",
            nil,
            .character("e"),
            "docker service update --env-add KEY=VALUE SERVICE"
        ) { .environment($0) },
        change(
            "service.labels",
            "Labels",
            nil,
            .character("L"),
            "docker service update --label-add KEY=VALUE SERVICE",
            isForOne: true
        ) { .serviceLabels($0) },
        change(
            "service.force",
            "Restart: replace every task",
            "restart",
            .character("r"),
            "docker service update --force SERVICE"
        ) { .forceUpdate($0) },
        change(
            "service.rollback",
            "Roll back to the previous good release",
            "rollback",
            .control("l"),
            "skep rollout undo SERVICE"
        ) { .rollback($0) },
        change(
            "service.pause",
            "Pause the update",
            "pause",
            .character("p"),
            "skep rollout pause SERVICE",
            isForOne: true,
            rejection: { $0.service.flatMap(ServiceRequest.rejection(ofPausing:)) },
            { .holdUpdate($0) }
        ),
        change(
            "service.resume",
            "Resume a paused update",
            "resume",
            .character("Z"),
            "skep rollout resume SERVICE",
            isForOne: true,
            rejection: {
                guard let service = $0.service else { return nil }
                if service.spec.canary != nil { return ServiceRequest.canaryRejection }
                return UpdatePause.isPaused(service) ? nil : "the service has no paused update"
            },
            { .resumeUpdate($0) }
        ),
        Action(
            "service.remove",
            "Remove",
            hint: "remove",
            keys: [.control("d")],
            in: [.service],
            risk: .destroy,
            docker: "docker service rm SERVICE"
        ) { model in
            model.askAboutMarked { $0.service.map { .removeService($0) } }
        },
    ]

    /// Creates an action for the selected service, or for all marked ones with a single confirmation.
    private static func change(
        _ id: String,
        _ title: LocalizedText,
        _ hint: LocalizedText?,
        _ key: Key,
        _ docker: String,
        isForOne: Bool = false,
        rejection: @escaping @Sendable (ActionContext) -> LocalizedText? = { _ in nil },
        _ change: @escaping @Sendable (ServiceID) -> Change
    ) -> Action {
        Action(
            id,
            title,
            hint: hint,
            keys: [key],
            in: [.service],
            risk: .change,
            docker: docker,
            isForOne: isForOne,
            rejection: rejection,
            perform: { model in
                guard isForOne else { return model.askAboutMarked { $0.service.map(change) } }
                return model.situation.service.map { model.ask(change($0.id)) } ?? []
            }
        )
    }
}
