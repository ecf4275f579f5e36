import Cells
import Localization
import Operations
import Procedures

/// Key bindings for the safe drain page.
enum DrainActions {
    static let all: [Action] = [
        Action(
            "drain.cancel",
            "Cancel the safe drain and restore the specs",
            hint: "cancel",
            keys: [.character("x")],
            in: [.safeDrain],
            risk: .change,
            docker: "docker service update --constraint-rm 'node.id != ID' SERVICE",
            rejection: {
                $0.drainPhase.flatMap { $0.isOver ? "the operation has already ended" : nil }
            }
        ) { $0.steerDrain(.cancel) },
        Action(
            "drain.resume",
            "Retry the services that could not move",
            hint: "retry",
            keys: [.character("r")],
            in: [.safeDrain],
            risk: .change,
            docker: "docker service update --constraint-add 'node.id != ID' SERVICE",
            rejection: pauseRejection
        ) { $0.steerDrain(.retry) },
        Action(
            "drain.anyway",
            "Drain even though some services could not move",
            hint: "drain anyway",
            keys: [.character("D")],
            in: [.safeDrain],
            risk: .change,
            docker: "docker node update --availability drain NODE",
            rejection: pauseRejection
        ) { $0.steerDrain(.proceed) },
    ]

    /// Returns the reason that retrying and forcing are unavailable.
    ///
    /// Both require a paused drain.
    private static func pauseRejection(_ situation: ActionContext) -> LocalizedText? {
        guard let phase = situation.drainPhase, phase != .held else { return nil }
        return phase.isOver
            ? "the operation has already ended" : "the drain is in progress and is not blocked"
    }
}
