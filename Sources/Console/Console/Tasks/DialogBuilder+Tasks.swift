import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func killContents(_ id: TaskID) -> DialogContent {
        guard let task = store.task(id) else { return Self.gone("task") }
        let name = cluster.slotName(of: task).string
        let node = task.nodeID.map { cluster.nodeName($0).string } ?? localized("no node")
        let removal: QuotedCommand = "docker container rm -f \(task.name)"
        var contents = DialogContent(
            title: "Kill the container of \(name)",
            docker: removal.noting("on \(node)"),
            verb: "Kill"
        )
        contents.use(plan(.remove(.task(id))))
        guard contents.rejection == nil else { return contents }
        contents.warn(
            "The container on \(node) is killed immediately, without a graceful shutdown."
        )
        let policy = store.service(task.serviceID)?.spec.task.restart ?? RestartPolicy()
        // The confirmation must not depend on a forecast, which may be late.
        if policy.condition == .none {
            contents.isDestructive = true
            contents.confirmName = name
        }
        return contents
    }
}
