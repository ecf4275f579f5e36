import Cells
import Localization

/// Key bindings for the rollout screen, in addition to the service's bindings.
enum RolloutActions {
    static let all: [Action] =
        CanaryCommands.actions + [
            ProbeFeature.action,
            Action(
                "rollout.follow",
                "Follow the slots in progress",
                hint: "follow",
                keys: [.character("f")],
                in: [.rollout]
            ) {
                $0.changeRollout { $0.follows.toggle() }
                return []
            },
        ]
}
