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
            contents.refusal = "its state is \(task.state.word): there is no running container"
            return contents
        }
        contents.say("The container on \(node) ends at once, without a chance to finish.")
        let policy = store.service(task.serviceID)?.spec.task.restart ?? RestartPolicy()
        if policy.condition == .none {
            contents.isDestructive = true
            contents.confirmName = name
            contents.warn("restart condition is none: the slot stays empty")
        } else if case let unreplaced = UnreplacedTasks([task], in: store),
            !unreplaced.usedUp.isEmpty
        {
            unreplaced.warn(&contents)
        } else {
            let delay = GoDuration.format(policy.effectiveDelay)
            contents.say("Another task takes its place after the restart delay of \(delay).")
        }
        if store.service(task.serviceID)?.spec.mode.replicas == 1 {
            contents.warn("it is the only replica: the service is down until then")
        }
        return contents
    }
}
