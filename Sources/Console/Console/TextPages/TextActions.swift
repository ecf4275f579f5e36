import Cells
import Localization

/// Key bindings for text pages.
enum TextActions {
    static let all: [Action] = [
        Action("text.search", "Search", hint: "search", keys: [.character("/")], in: [.text]) {
            $0.openSearch()
            return []
        },
        Action("text.next", "Next match", keys: [.character("n")], in: [.text]) {
            $0.goToMatch(forward: true)
        },
        Action("text.previous", "Previous match", keys: [.character("N")], in: [.text]) {
            $0.goToMatch(forward: false)
        },
        Action("text.left", "Scroll left", keys: [.left], in: [.text]) { $0.shiftText(by: -10) },
        Action("text.right", "Scroll right", keys: [.right], in: [.text]) { $0.shiftText(by: 10) },
        Action(
            "text.json",
            "Raw JSON",
            hint: "raw",
            keys: [.character("y")],
            in: [.describe],
            docker: "docker inspect ID"
        ) { $0.switchText() },
        Action(
            "records.json",
            "Raw JSON",
            hint: "raw",
            keys: [.character("y")],
            in: [.records]
        ) { $0.switchText() },
        Action(
            "text.describe",
            "Show the description",
            hint: "describe",
            keys: [.character("y"), .character("d")],
            in: [.json],
            docker: "docker inspect ID"
        ) { $0.switchText() },
        Action(
            "output.stop",
            "Stop the plugin and its child processes",
            hint: "stop",
            keys: [.control("k")],
            in: [.output],
            rejection: { $0.isPluginAtWork ? nil : "the plugin is not running" },
            perform: { $0.stopPlugin() }
        ),
        Action(
            "work.stop",
            "Stop the operation after the current step",
            hint: "stop",
            keys: [.control("k")],
            in: [.atWork],
            rejection: { $0.stopRejection },
            perform: { $0.stopWork() }
        ),
        Action(
            "plan.deploy",
            "Deploy this plan",
            hint: "deploy",
            keys: [.enter],
            in: [.plan],
            risk: .change,
            docker: "docker stack deploy -c FILE STACK",
            rejection: { $0.plan?.rejection },
            perform: { $0.askToDeploy() }
        ),
        Action(
            "plan.again",
            "Plan again from the current files",
            hint: "plan again",
            keys: [.character("r")],
            in: [.plan, .deployed]
        ) { $0.planAgain() },
        Action(
            "plan.renew",
            "Plan with new versions of the changed configs and secrets",
            keys: [.character("v")],
            in: [.plan],
            rejection: { $0.plan?.renewalRejection },
            perform: { $0.planWithSuccessors() }
        ),
        Action(
            "plan.takeBack",
            "Revert the changes made before the deployment failed",
            keys: [.character("u")],
            in: [.deployed],
            risk: .destroy,
            docker: "docker stack rm STACK",
            rejection: { $0.plan?.undoRejection },
            perform: { $0.askToTakeBack() }
        ),
        Action(
            "plan.services",
            "Show the stack's services",
            hint: "services",
            keys: [.enter],
            in: [.deployed],
            docker: "docker stack services STACK"
        ) { $0.openPlannedServices() },
    ]
}
