import Cells
import Localization

/// Key bindings that freeze or copy the display.
enum ViewStateActions {
    static let all: [Action] = [
        Action(
            "freeze",
            "Freeze or unfreeze the display",
            keys: [.character("F")],
            in: [.table, .dashboard, .rollout, .text, .logs]
        ) {
            $0.toggleFreeze()
            return []
        },
        Action(
            "copy",
            "Copy the marked or selected names, or the text (OSC 52)",
            keys: [.control("y")],
            in: [.table, .text, .logs]
        ) { $0.copyEffect() },
        Action(
            "copy.name",
            "Copy the name",
            keys: [.character("c")],
            in: [
                .services, .tasks, .stacks, .networks, .configs, .secrets, .volumes, .images,
            ]
        ) { $0.copyEffect() },
        Action(
            "copy.text",
            "Copy the text",
            keys: [.character("c"), .character("C")],
            in: [.text, .logs]
        ) {
            $0.copyEffect()
        },
    ]
}
