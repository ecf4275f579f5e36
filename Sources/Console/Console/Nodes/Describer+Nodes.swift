import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension Describer {
    private static let taskLimit = 200

    func lines(_ node: Node) -> [Line] {
        var text = Description()
        text.section("Node")
        text.field("Hostname", node.description.hostname)
        let status = RowReader.status(of: node)
        text.field("Status", status.text.string, status.role)
        text.field("", node.status.message)
        text.field("Availability", node.spec.availability.rawValue)
        text.field("Address", node.status.address)
        text.labels("Labels", node.spec.labels)
        if let manager = node.manager { describe(manager, of: node, into: &text) }
        text.section("Engine")
        text.field("Version", node.description.engineVersion)
        text.field(
            "Platform",
            "\(node.description.platform.os) \(node.description.platform.architecture)"
        )
        text.field("CPU", Amount.cores(node.description.resources.nanoCPUs))
        text.field("Memory", Amount.bytes(node.description.resources.memoryBytes))
        text.labels("Engine labels", node.description.engineLabels)
        describeTasks(on: node, into: &text)
        let volumes = cluster.volumes.filter { $0.node == node.id }.map(\.name)
        if !volumes.isEmpty {
            text.section("Volumes")
            text.list("", volumes)
        }
        meta(node.meta, id: node.id.description, into: &text)
        return text.lines
    }

    private func describe(_ manager: ManagerStatus, of node: Node, into text: inout Description) {
        text.section("Manager")
        text.field(
            "Role",
            manager.isLeader ? "leader" : "follower",
            manager.isLeader ? .leader : .manager
        )
        text.field("Reachability", manager.reachability.rawValue)
        text.field("Address", manager.address)
        let managers = cluster.snapshot.managers
        text.field("If demoted", managers.text + " → " + managers.demoting(node).text)
        text.field("", managers.rejection(ofDemoting: node)?.localized ?? "", .bad)
    }

    private func describeTasks(on node: Node, into text: inout Description) {
        let tasks = store.tasks(on: node.id).filter(\.isLive)
            .sorted { NaturalOrder.isLess($0.rowName, $1.rowName) }
        text.section("Tasks (\(tasks.count) active)")
        let reserved = tasks.reduce(into: (cpu: Int64(0), memory: Int64(0))) { sum, task in
            sum.cpu += task.spec.value.resources.reservations.nanoCPUs
            sum.memory += task.spec.value.resources.reservations.memoryBytes
        }
        if reserved.cpu > 0 || reserved.memory > 0 {
            text.field(
                "Reserved",
                "cpu \(Amount.cores(reserved.cpu)), memory \(Amount.bytes(reserved.memory))"
            )
        }
        for task in tasks.prefix(Self.taskLimit) {
            let state = TaskAppearance(task, in: cluster).cell
            text.line([
                Span("  " + cluster.slotName(of: task).spaced(toWidth: 24), .text),
                Span(state.text.spaced(toWidth: 14), state.role),
                Span(RowReader.shortImage(task.image), .dim),
            ])
        }
    }
}
