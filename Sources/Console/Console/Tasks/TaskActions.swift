import Basics
import Cells
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Key bindings for tasks.
enum TaskActions {
    static let all: [Action] = [
        Action(
            "task.describe",
            "Describe",
            hint: "describe",
            keys: [.enter],
            in: [.tasks],
            docker: "docker inspect TASK"
        ) { $0.describeSelection() },
        Action(
            "task.logs",
            "Show the task's logs",
            hint: "logs",
            keys: [.character("l")],
            in: [.tasks],
            docker: "docker service logs -f TASK",
            rejection: { $0.whyNoTask },
            perform: { model in
                // The log of a task that waits for its restart is empty.
                guard let task = model.situation.task, task.state < .starting,
                    model.table?.marks.isEmpty == true, model.cluster?.failure(before: task) != nil
                else { return model.openLogsOfSelection() }
                return model.openPreviousLogs()
            }
        ),
        Action(
            "task.previousLogs",
            "Show the logs of the slot's previous task",
            hint: "previous",
            keys: [.character("p")],
            in: [.tasks],
            docker: "docker service logs TASK",
            rejection: { situation in
                guard let task = situation.task else { return situation.whyNoTask }
                return situation.cluster?.predecessor(of: task) == nil
                    ? "this slot has no previous task" : nil
            },
            perform: { $0.openPreviousLogs() }
        ),
        Action(
            "task.node",
            "Go to the task's node",
            hint: "node",
            keys: [.character("o")],
            in: [.tasks],
            docker: "docker node ps NODE",
            rejection: {
                $0.whyNoTask
                    ?? ($0.task?.nodeID == nil ? "the task is not assigned to a node yet" : nil)
            },
            perform: { $0.openNodeOfTask() }
        ),
        Action(
            "task.service",
            "Go to the task's service",
            hint: "service",
            keys: [.character("J")],
            in: [.tasks],
            docker: "docker service ps SERVICE",
            rejection: { $0.whyNoTask },
            perform: { $0.openServiceOfTask() }
        ),
        Action(
            "task.history",
            "Show or hide finished tasks",
            hint: "finished",
            keys: [.character("t")],
            in: [.tasks],
            docker: "docker service ps -f desired-state=running SERVICE",
            isAboutSelection: false
        ) {
            $0.changeTable { $0.showsFinished.toggle() }
            return []
        },
        Action(
            "task.kill",
            "Kill the task's container",
            hint: "kill",
            keys: [.control("d")],
            in: [.tasks],
            risk: .destroy,
            docker: "docker container rm -f CONTAINER",
            rejection: { $0.whyNoTask },
            perform: { model in
                model.askAboutMarked { $0.task.map { .killContainer($0) } }
            }
        ),
    ]
}
