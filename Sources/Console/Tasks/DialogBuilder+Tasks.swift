import Basics
import Cells
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func killContents(_ id: TaskID) -> DialogContent {
        guard let task = store.task(id) else { return Self.gone("task") }
        let name = cluster.placeName(of: task).string
        let node = task.nodeID.map { cluster.nodeName($0).string } ?? localized("no node")
        let removal: QuotedCommand = "docker container rm -f \(task.name)"
        var contents = DialogContent(
            title: "Kill the container of \(name)",
            docker: removal.commented("on \(node)"),
            verb: "Kill"
        )
        contents.action = .command(.removeContainer(id))
        guard task.isLive, task.state >= .starting else {
            contents.refusal = "the task has no running container (state: \(task.state.word))"
            return contents
        }
        contents.say("The container on \(node) is killed immediately, without a graceful shutdown.")
        let policy = store.service(task.serviceID)?.spec.task.restart ?? RestartPolicy()
        if policy.condition == .none {
            contents.isDestructive = true
            contents.confirmName = name
            contents.warn("the restart condition is none, so the task will not be replaced")
        } else if case let unreplaced = UnreplacedTasks([task], in: store),
            !unreplaced.usedUp.isEmpty
        {
            unreplaced.warn(&contents)
        } else {
            let delay = GoDuration.format(policy.effectiveDelay)
            contents.say("A replacement task starts after the restart delay of \(delay).")
        }
        if store.service(task.serviceID)?.spec.mode.replicas == 1 {
            contents.warn("this is the only replica, so the service is down until it is replaced")
        }
        return contents
    }
}
