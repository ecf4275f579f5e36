import Basics
import GoTemplate
import SwarmModel
import SwarmStore

// Delivery of secrets and configs to the nodes that need them.
extension Agents {
    /// Returns the start error for a missing secret or config, or an empty string.
    ///
    /// A secret or config is missing if it was removed before the task reached the node, and no
    /// other task on the node uses it (DIS-34, DIS-35).
    func missingFile(_ spec: ContainerSpec, on session: Int32, _ store: Store) -> String {
        let text = "starting container failed: unable to get"
        for secret in spec.secrets where store.secret(secret.id) == nil {
            let isHeld = users(on: session, store).contains { user in
                user.secrets.contains { $0.id == secret.id }
            }
            if !isHeld { return "\(text) secret from secret store: secret \(secret.id) not found" }
        }
        for config in spec.configs where store.config(config.id) == nil {
            let isHeld = users(on: session, store).contains { user in
                user.configs.contains { $0.id == config.id }
            }
            if !isHeld { return "\(text) config from config store: config \(config.id) not found" }
        }
        return ""
    }

    /// Returns the start error for a config with an invalid template, or an empty string.
    ///
    /// The agents cannot decrypt secrets, so a template that references a secret gets placeholder
    /// text.
    ///
    /// - Source: LIF-52.
    func faultyFile(_ task: SwarmTask, _ store: Store) -> String {
        let spec = task.spec.value.container
        let files = spec.configs.compactMap { store.config($0.id) }
            .filter { $0.spec.templating != nil }
        if files.isEmpty { return "" }
        let node = task.nodeID.flatMap { store.node($0)?.description }
        let template = PayloadTemplate(
            context: TaskContext(task, on: node),
            container: spec,
            secret: { store.secret($0) == nil ? nil : Array("sealed".utf8) },
            config: { store.config($0)?.spec.data }
        )
        for file in files {
            do throws(TemplateError) {
                _ = try template.expand(file.spec.data, templating: file.spec.templating)
            } catch {
                return "starting container failed: unable to get config from config store: "
                    + "failed to expand templated config \(file.id): \(error)"
            }
        }
        return ""
    }

    /// The container specs of a node's live tasks, excluding tasks that have a start error.
    func users(on session: Int32?, _ store: Store) -> [ContainerSpec] {
        guard let session = session.flatMap({ sessions[$0] }) else { return [] }
        return session.containers.compactMap { slot in
            guard let container = containers[slot], container.startFailure.isEmpty,
                let task = store.task(container.task), task.isLive
            else { return nil }
            return task.spec.value.container
        }
    }
}
