import Basics
import ContainerShell
import GoTemplate
import Replicas
import SwarmModel
import SwarmStore

/// Converts a task into a replica for the runtime, with templates expanded and secrets and configs
/// in plaintext.
struct ReplicaBuilder: Sendable {
    let store: Store
    /// The plaintext of the task's secrets.
    let secrets: [SecretID: [UInt8]]

    static func secrets(of task: SwarmTask) -> [SecretID] {
        task.spec.value.container.secrets.map(\.id)
    }

    /// Returns a minimal replica that is sufficient for stopping the task.
    static func bare(_ task: SwarmTask, _ store: Store) -> Replica {
        Replica(
            task: task.id,
            name: task.name,
            node: task.nodeID.flatMap { store.node($0) }?.description.hostname ?? "",
            container: task.spec.value.container
        )
    }

    /// - Throws: a template error, which prevents the node from starting the task (LIF-52).
    func replica(of task: SwarmTask) throws(TemplateError) -> Replica {
        let node = task.nodeID.flatMap { store.node($0) }?.description
        let container = try task.container(on: node)
        let ports = Self.ports(of: task)
        var seen: Set<UInt32> = []
        var replica = Replica(
            task: task.id,
            name: task.name,
            node: node?.hostname ?? "",
            container: container,
            resources: task.spec.value.resources,
            files: try files(of: task, container, on: node),
            ports: ports.map(\.targetPort).filter { seen.insert($0).inserted },
            networks: networks(of: task)
        )
        replica.datagramPorts = Set(ports.filter { $0.transport == .udp }.map(\.targetPort))
        replica.logDriver = task.spec.value.logDriver
        return replica
    }

    private static func ports(of task: SwarmTask) -> [PortConfig] {
        let endpoint = task.endpoint
        return (endpoint?.ports.isEmpty == false ? endpoint?.ports : endpoint?.spec.ports) ?? []
    }

    /// Returns the task's networks.
    ///
    /// The ingress network is excluded, because it has no DNS names.
    private func networks(of task: SwarmTask) -> [ReplicaNetwork] {
        task.spec.value.networks.compactMap { attachment in
            guard let network = store.network(attachment.target) else { return nil }
            let own = [task.serviceName] + attachment.aliases
            let names = own + own.map { "tasks.\($0)" } + [task.name]
            return ReplicaNetwork(id: network.id, spec: network.spec, names: names)
        }
    }

    private func files(
        of task: SwarmTask,
        _ container: ContainerSpec,
        on node: NodeDescription?
    ) throws(TemplateError) -> [ReplicaFile] {
        let template = PayloadTemplate(
            context: TaskContext(task, on: node),
            container: task.spec.value.container,
            secret: { [secrets] in secrets[$0] },
            config: { [store] in store.config($0)?.spec.data }
        )
        var files: [ReplicaFile] = []
        for reference in container.secrets {
            guard let target = reference.file, let data = secrets[reference.id] else { continue }
            files.append(
                ReplicaFile(
                    path: ContainerPath.absolute(target.name, from: "/run/secrets"),
                    target: target,
                    isSecret: true,
                    data: try template.expand(
                        data,
                        templating: store.secret(reference.id)?.spec.templating
                    )
                )
            )
        }
        for reference in container.configs {
            guard let target = reference.file, let spec = store.config(reference.id)?.spec
            else { continue }
            files.append(
                ReplicaFile(
                    path: ContainerPath.absolute(target.name, from: "/"),
                    target: target,
                    // A template may have inserted a secret.
                    isSecret: spec.templating != nil,
                    data: try template.expand(spec.data, templating: spec.templating)
                )
            )
        }
        return files
    }
}
