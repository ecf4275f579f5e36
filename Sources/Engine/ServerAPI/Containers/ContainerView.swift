package import Basics
package import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

/// A task's container as its machine's engine reports it.
package struct ContainerView: TaskContainerView, Sendable {
    package let task: SwarmTask
    package let id: ContainerID
    package let info: ContainerInfo?
    let healthRecord: HealthRecord?
    let view: EngineView

    /// Returns `nil` if the task has no container.
    package init?(_ task: SwarmTask, _ machine: MachineInfo, _ view: EngineView) {
        guard let status = task.status.container else { return nil }
        self.task = task
        id = status.id
        info = machine.containers[task.id]
        healthRecord = machine.healthRecords[task.id]
        self.view = view
    }

    package var isListKnown: Bool { true }
    package var now: Moment { view.snapshot.now }
    package var isRunning: Bool { state == .running }

    /// The hostname inside the container: the service's hostname if set, otherwise the short ID.
    package var hostname: String {
        spec.hostname.isEmpty ? id.short : template.filled(in: spec.hostname)
    }

    var template: ContextTemplate { ContextTemplate(task, on: view.node) }

    /// The container's address on each network, including the ingress network.
    var networks: [(network: Network, address: String)] {
        task.networks.compactMap { attachment in
            guard let network = view.store.network(attachment.network),
                let address = attachment.addresses.first
            else { return nil }
            return (network, address)
        }
    }

    var imageID: String { ImageID.text(of: task.image) }

    /// Returns a container event as `GET /events` reports it.
    package func event(
        _ action: String,
        _ more: [String: String] = [:],
        at snapshot: ClusterSnapshot
    ) -> EngineEvent {
        EngineEvent(
            type: "container",
            action: action,
            id: id.description,
            attributes: labels.merging(["image": task.image, "name": task.name]) { $1 }
                .merging(more) { $1 },
            machine: view.machine,
            time: snapshot.wallTime(of: snapshot.now)
        )
    }
}

extension EngineView {
    /// Returns this machine's task containers, newest first.
    ///
    /// - Parameters:
    ///   - reading: the state of the machine's engine.
    ///   - removed: the containers that a user removed.
    /// - Returns: the remaining containers.
    package func containers(
        _ reading: MachineInfo,
        removed: Set<ContainerID> = []
    ) -> [ContainerView] {
        guard let node, reading.isPoweredOn else { return [] }
        let all = store.tasks(on: node.id)
            // Network attachment tasks for standalone containers have no container of their own.
            .filter { !$0.isServiceless }
            .compactMap { ContainerView($0, reading, self) }
            .filter { !removed.contains($0.id) }
        // A view is too large to move around in a sort.
        let keys = all.map { ($0.createdAt, $0.task.id) }
        return all.indices.sorted { keys[$0] > keys[$1] }.map { all[$0] }
    }

    /// Finds a container by ID, name or ID prefix.
    package static func find(
        _ reference: String,
        among containers: [ContainerView]
    ) throws(EngineError) -> ContainerView {
        let found = try ContainerID.find(reference, in: containers) { ($0.id, $0.task.name) }
        guard let found else { throw .noContainer(reference) }
        return found
    }
}
