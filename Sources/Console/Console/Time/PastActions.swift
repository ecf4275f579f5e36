import Cells
import ClusterSession
import Localization
import Reports

/// Key bindings for browsing the history.
enum PastActions {
    static let all: [Action] = [
        Action(
            "past",
            "Rewind, or return to the present; play or pause a recording",
            keys: [.function(8)],
            in: [.global]
        ) {
            $0.togglePast()
        },
        Action("past.older", "Previous snapshot", keys: [.character("<")], in: [.global]) {
            $0.stepInPast(by: -1)
        },
        Action(
            "past.newer",
            "Next snapshot",
            keys: [.character(">")],
            in: [.global],
            rejection: isThere
        ) {
            $0.stepInPast(by: 1)
        },
        Action("past.event", "Previous event", keys: [.character("{")], in: [.global]) {
            $0.stepToEvent(forward: false)
        },
        Action(
            "past.nextEvent",
            "Next event",
            keys: [.character("}")],
            in: [.global],
            rejection: isThere
        ) {
            $0.stepToEvent(forward: true)
        },
        seek("replay.back", "Go back 10 seconds in a recording", ",", by: -10),
        seek("replay.forward", "Go forward 10 seconds in a recording", ".", by: 10),
        Action(
            "past.branch",
            "Continue the simulation from the displayed time",
            keys: [.character("B")],
            in: [.global]
        ) { model in
            if let reason = model.whyNoBranch {
                model.toast("cannot continue from here: \(reason)".safe, .warning)
                return []
            }
            return model.askToBranch()
        },
    ]

    private static func seek(
        _ id: String,
        _ title: LocalizedText,
        _ key: Character,
        by seconds: Int
    ) -> Action {
        Action(id, title, keys: [.character(key)], in: [.global]) { model in
            model.replay == nil ? [] : [.seek(.by(.seconds(seconds)))]
        }
    }

    private static let isThere: @Sendable (ActionContext) -> LocalizedText? = {
        $0.isPast ? nil : "you are already viewing the present"
    }
}
