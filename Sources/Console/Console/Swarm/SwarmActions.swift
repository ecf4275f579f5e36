import Cells
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Key bindings for the swarm settings page.
enum SwarmActions {
    static let all: [Action] = [
        Action(
            "swarm.reveal",
            "Show or hide the tokens and the unlock key",
            hint: "reveal",
            keys: [.character("x")],
            in: [.swarm],
            docker: "docker swarm join-token worker"
        ) { model in
            guard case .text(var page) = model.pages.top.body,
                case .swarm(let reveals) = page.content
            else { return [] }
            page.content = .swarm(reveals: !reveals)
            model.pages.top.body = .text(page)
            model.refreshText()
            return []
        },
        Action(
            "swarm.json",
            "Raw JSON",
            hint: "raw",
            keys: [.character("y")],
            in: [.swarm],
            docker: "docker info --format json"
        ) { $0.switchText() },
        Action(
            "swarm.rotateWorker",
            "Rotate the worker join token",
            hint: "rotate worker",
            keys: [.character("r")],
            in: [.swarm],
            risk: .change,
            docker: "docker swarm join-token --rotate worker"
        ) { $0.ask(.rotateToken(.worker)) },
        Action(
            "swarm.rotateManager",
            "Rotate the manager join token",
            hint: "rotate manager",
            keys: [.character("M")],
            in: [.swarm],
            risk: .change,
            docker: "docker swarm join-token --rotate manager"
        ) { $0.ask(.rotateToken(.manager)) },
        Action(
            "swarm.lock",
            "Enable or disable autolock",
            hint: "lock",
            keys: [.character("L")],
            in: [.swarm],
            risk: .change,
            docker: "docker swarm update --autolock=true"
        ) { model in
            model.ask(.lock(model.cluster?.store.cluster.spec.locksManagers != true))
        },
    ]
}
