import Basics
package import ClusterSession
import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

/// The job with which `skep run` runs one command in the setting of a service.
package struct OneOffJob: Sendable {
    /// The label of such a job, whose value is the name of the service.
    package static let label = "skep.run"
    /// Swarm allows 63 characters in a name.
    private static let longestPrefix = 50

    package private(set) var spec: ServiceSpec
    /// Why the job cannot run at all.
    package private(set) var rejection: String?
    /// The risks that need the user's consent.
    package private(set) var refusals: [Refusal] = []

    /// `tag` tells the job from the other runs of the service.
    package init(
        _ command: [String],
        in service: Service,
        tag: String,
        inventories: NodeInventories = [:],
        in snapshot: ClusterSnapshot
    ) {
        let store = snapshot.store
        spec = Self.spec(running: command, like: service.userSpec, tag: tag)
        let location = DataLocation(
            of: service,
            inventories: inventories,
            in: store,
            now: snapshot.now
        )
        if !location.localData.isEmpty {
            place(withDataAt: location)
            refusals += [Self.refusal(ofWritingTo: location)].compactMap(\.self)
        }
        refusals += ChangePlan(using: [.service(service.id)], in: snapshot).refusals
        if let limit = TaskFit(Service(planned: spec), in: store).room(for: 1).limit {
            rejection = "no node can run it: \(limit.explanation(nodes: store.nodeCount))"
        }
    }

    /// Leaves out everything through which requests find a service: ports, labels and aliases.
    private static func spec(running command: [String], like original: ServiceSpec, tag: String)
        -> ServiceSpec
    {
        var task = original.task
        task.container.args = command
        task.container.labels = [:]
        task.container.hostname = ""
        for index in task.networks.indices { task.networks[index].aliases = [] }
        // The image's check tests a server, and would stop the command.
        task.container.healthCheck = HealthConfig(test: ["NONE"])
        task.container.tty = false
        task.container.openStdin = false
        task.logDriver = nil
        task.restart = RestartPolicy(condition: .none)
        return ServiceSpec(
            name: "\(original.name.prefix(longestPrefix))-run-\(tag)",
            // The data belongs to the service, so the job needs no pin and no record.
            labels: [label: original.name, Workload.label: "one-shot", DataMount.label: "any"],
            task: task,
            // Engine 20.10 does not stop the task of a removed service in job mode.
            mode: .replicated(replicas: 1)
        )
    }

    /// Keeps the job on a node with the service's data, because it would find empty volumes elsewhere.
    private mutating func place(withDataAt location: DataLocation) {
        let name = location.service.name
        guard let homes = location.nodes else {
            refusals.append(
                Refusal(
                    .data,
                    "skep does not know which node has the data of \(name).",
                    service: name,
                    remedy: "Start the service first."
                )
            )
            return
        }
        let available = homes.first { location.store.node($0)?.acceptsNewTasks == true }
        if let home = available ?? homes.first {
            spec.task.placement.constraints.append("node.id==\(home)")
        }
    }

    private static func refusal(ofWritingTo location: DataLocation) -> Refusal? {
        let (service, spec) = (location.service, location.service.userSpec)
        let volumes = DataUse.exclusiveVolumes(of: spec)
        let isRunning = location.store.tasks(of: service.id).contains(where: \.isLive)
        let hasOtherRun = writer(to: service, in: location.store) != nil
        let addsWriter = isRunning && spec.update?.order != .startFirst || hasOtherRun
        guard !volumes.isEmpty, location.isDatabase || addsWriter else { return nil }
        return Refusal(
            .secondWriter,
            "The command could write to volume \(Amount.list(volumes)), which has the data of \(service.name).",
            service: service.name,
            remedy: hasOtherRun
                ? "Wait until the other skep run has ended."
                : isRunning
                    ? "To run it in the service's own container, use skep exec \(service.name)."
                    : "Back up the volume first."
        )
    }

    /// Returns the job that is using a service's volumes, if they allow only one writer.
    static func writer(to service: Service, in store: Store) -> Service? {
        guard !DataUse.exclusiveVolumes(of: service.spec).isEmpty else { return nil }
        return all(in: store).first { job in
            job.spec.labels[label] == service.name
                && store.tasks(of: job.id).contains(where: \.isLive)
        }
    }

    /// Returns the jobs of all runs, including those whose skep was killed.
    package static func all(in store: Store) -> [Service] {
        store.services.filter { job in
            guard let name = job.spec.labels[label] else { return false }
            return job.name.hasPrefix("\(name.prefix(longestPrefix))-run-")
        }
    }
}
