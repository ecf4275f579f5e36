import Cells
import Localization
import Reports
import SwarmModel

/// Key bindings for nodes.
enum NodeActions {
    static let all: [Action] = [
        Action(
            "node.tasks",
            "Tasks of the node",
            hint: "tasks",
            keys: [.enter],
            in: [.nodes],
            docker: "docker node ps NODE"
        ) { $0.openTasksOfNode() },
        availability(
            "node.drain",
            "Drain: move tasks to other nodes",
            "drain",
            "r",
            .drain
        ),
        availability(
            "node.pause",
            "Pause (cordon): no new tasks",
            "pause",
            "c",
            .pause
        ),
        availability(
            "node.activate",
            "Activate (uncordon): accept new tasks",
            "activate",
            "u",
            .active
        ),
        Action(
            "node.role",
            "Promote or demote, with a quorum preview",
            hint: "promote",
            keys: [.character("M")],
            in: [.nodes],
            risk: .change,
            docker: "docker node promote|demote NODE",
            isForOne: true
        ) { model in
            guard let node = model.situation.node else { return [] }
            return model.ask(.role(node.id, node.spec.role == .manager ? .worker : .manager))
        },
        Action(
            "node.labels",
            "Labels",
            hint: "labels",
            keys: [.character("L")],
            in: [.nodes],
            risk: .change,
            docker: "docker node update --label-add KEY=VALUE NODE",
            isForOne: true
        ) { model in
            guard let node = model.situation.node else { return [] }
            return model.ask(.nodeLabels(node.id))
        },
        Action(
            "node.remove",
            "Remove from the swarm",
            hint: "remove",
            keys: [.control("d")],
            in: [.nodes],
            risk: .destroy,
            docker: "docker node rm NODE"
        ) { model in
            model.askAboutMarked { $0.node.map { .removeNode($0) } }
        },
        Action(
            "node.logs",
            "Merged logs of all tasks on the node",
            hint: "logs",
            keys: [.character("l")],
            in: [.nodes],
            docker: "docker service logs -f TASK"
        ) { $0.openLogsOfSelection() },
    ]

    private static func availability(
        _ id: String,
        _ title: LocalizedText,
        _ hint: LocalizedText,
        _ letter: Character,
        _ availability: NodeAvailability
    ) -> Action {
        Action(
            id,
            title,
            hint: hint,
            keys: [.character(letter)],
            in: [.nodes],
            risk: .change,
            docker: "docker node update --availability \(availability.rawValue) NODE",
            rejection: { situation in
                guard !situation.isAboutMarks, situation.node?.spec.availability == availability
                else {
                    return nil
                }
                return "the node's availability is already \(availability.rawValue)"
            },
            perform: { model in
                model.askAboutMarked {
                    $0.node.map {
                        availability == .drain ? .safeDrain($0) : .availability($0, availability)
                    }
                }
            }
        )
    }
}
