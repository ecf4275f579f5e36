import Basics
import Operations
import SwarmModel
import Reports
import Cells
import Localization

/// Key bindings for the log screen.
enum LogActions {
    static let all: [Action] =
        [
            Action(
                "logs.filter",
                "Filter: word, a|b, !word, key=value, -r PATTERN, node:NAME, task:N",
                hint: "filter",
                keys: [.character("f")],
                in: [.logs]
            ) {
                $0.openLogFilter()
                return []
            },
            Action(
                "logs.level",
                "Show only warnings and errors",
                hint: "warn+error",
                keys: [.character("!")],
                in: [.logs]
            ) { $0.toggleLogLevel() },
            Action(
                "logs.nextError",
                "Next error",
                hint: "next error",
                keys: [.character("e")],
                in: [.logs]
            ) { $0.goToLogError(forward: true) },
            Action("logs.previousError", "Previous error", keys: [.character("E")], in: [.logs]) {
                $0.goToLogError(forward: false)
            },
            Action(
                "logs.raw",
                "Show raw or formatted lines",
                hint: "raw",
                keys: [.character("r")],
                in: [.logs]
            ) {
                $0.changeLogs { $1.json = $1.json == .raw ? .formatted : .raw }
            },
            Action(
                "logs.follow",
                "Follow new lines",
                hint: "follow",
                keys: [.character("s")],
                in: [.logs]
            ) {
                $0.toggleLogFollowing()
            },
            Action(
                "logs.pause",
                "Freeze or unfreeze the log",
                hint: "freeze",
                keys: [.character(" ")],
                in: [.logs]
            ) {
                $0.changeLogs { $1.togglePause(in: $0) }
            },
            Action(
                "logs.wrap",
                "Wrap long lines",
                hint: "wrap",
                keys: [.character("w")],
                in: [.logs]
            ) {
                $0.changeLogs {
                    $1.wraps.toggle(); $1.left = 0
                }
            },
            Action(
                "logs.times",
                "Timestamps: local, UTC, relative, none",
                hint: "times",
                keys: [.character("t")],
                in: [.logs]
            ) {
                $0.changeLogs { $1.times = $1.times.next }
            },
            Action(
                "logs.node",
                "Filter by the next node",
                hint: "node",
                keys: [.character("o")],
                in: [.logs]
            ) { $0.turnLogNode() },
            Action(
                "logs.json",
                "JSON format: pretty, selected fields, one line",
                hint: "JSON",
                keys: [.character("x")],
                in: [.logs]
            ) { $0.turnLogJSON() },
            Action(
                "logs.search",
                "Search; -r PATTERN for a regular expression",
                hint: "search",
                keys: [.character("/")],
                in: [.logs]
            ) {
                $0.openSearch()
                return []
            },
            Action("logs.next", "Next match", keys: [.character("n")], in: [.logs]) {
                $0.goToMatch(forward: true)
            },
            Action("logs.previous", "Previous match", keys: [.character("N")], in: [.logs]) {
                $0.goToMatch(forward: false)
            },
            Action("logs.left", "Scroll left", keys: [.left, .character("h")], in: [.logs]) {
                $0.changeLogs { $1.left = max(0, $1.left - 10) }
            },
            Action("logs.right", "Scroll right", keys: [.right], in: [.logs]) {
                $0.changeLogs { $1.left += 10 }
            },
            Action(
                "logs.task",
                "Logs of the slot's previous task",
                keys: [.character("p")],
                in: [.logs],
                docker: "docker service logs TASK"
            ) { $0.openPreviousLogs() },
            Action(
                "logs.why",
                "Explain the state of the service",
                hint: "why",
                keys: [.character("W")],
                in: [.logs],
                docker: "skep why SERVICE",
                rejection: withoutService,
                perform: { model in
                    guard let cluster = model.cluster, let id = model.loggedService else {
                        return []
                    }
                    return model.openWhy(cluster.openQuestion(about: id))
                }
            ),
            Action(
                "logs.rollback",
                "Roll back to the previous good release",
                hint: "rollback",
                keys: [.control("l")],
                in: [.logs],
                risk: .change,
                docker: "skep rollout undo SERVICE",
                rejection: withoutService,
                perform: { model in model.loggedService.map { model.ask(.rollback($0)) } ?? [] }
            ),
        ] + spans

    @Sendable private static func withoutService(_ context: ActionContext) -> LocalizedText? {
        context.loggedService == nil ? "open the log of one service first" : nil
    }

    private static let spans = LogSpan.allCases.map { span in
        Action(
            "logs.since.\(span)",
            "Show \(span.text)",
            keys: [.character(span.key)],
            in: [.logs],
            docker: span.duration == nil ? "" : "docker service logs --since TIME SERVICE"
        ) { $0.openLogs(from: span) }
    }
}
