import Basics
import SwarmModel

/// The changes to a service that wait for the last step of its canary.
///
/// More replicas or other constraints would add new tasks. Ports and labels route all traffic at
/// once. Both specs omit the unchanged labels and most of the task template.
struct DeferredChanges: Hashable, Codable, Sendable {
    private var held: ServiceSpec
    private var desired: ServiceSpec
    /// Whether ``desired`` has the whole task template.
    private var hasTemplate = false

    /// Takes the changes out of `spec`, or returns `nil` if it has none that must wait.
    init?(takenFrom spec: inout ServiceSpec, running: ServiceSpec, role: CanaryState.Role?) {
        let original = spec
        if let replicas = running.mode.replicas, let desired = spec.mode.replicas {
            // A service without replicas needs one to test the release.
            spec.mode = .replicated(
                replicas: role == nil && desired > 0 ? max(1, replicas) : replicas
            )
        }
        // A single replica has no old tasks to protect, and its new release may need the changes.
        let keepsOldTasks = role != nil || (spec.mode.replicas ?? 0) > 1
        if keepsOldTasks { spec.endpoint = running.endpoint }
        // The new constraints may be the ones that lead a new task to its data.
        if role != nil || (keepsOldTasks && spec.task.container.mounts.isEmpty) {
            spec.task.placement.constraints = running.task.placement.constraints
        }
        let keys = Set(spec.labels.keys).union(running.labels.keys).filter { key in
            let describesTasks = key == StackLabel.image || key.hasPrefix("skep.")
            return spec.labels[key] != running.labels[key]
                && (role != nil || (keepsOldTasks && !describesTasks))
        }
        for key in keys { spec.labels[key] = running.labels[key] }
        if role != nil {
            spec.task = running.task
            spec.update = running.update
            spec.rollback = running.rollback
        }
        guard spec != original else { return nil }
        held = Self.summary(of: spec, labels: keys)
        desired = Self.summary(of: original, labels: keys)
        if role != nil, !spec.task.equals(original.task) {
            desired.task = original.task
            hasTemplate = true
        }
    }

    private static func summary(of spec: ServiceSpec, labels: Set<String>) -> ServiceSpec {
        var summary = spec
        summary.labels = spec.labels.filter { labels.contains($0.key) }
        summary.task = TaskSpec(container: ContainerSpec(image: spec.task.container.image))
        summary.task.placement.constraints = spec.task.placement.constraints
        return summary
    }

    /// Whether skep could have written these changes, because any client can edit a label.
    var isValid: Bool {
        [held, desired].allSatisfy {
            ($0.update ?? .standard).isValid && ($0.mode.replicas ?? 0) <= Int32.max
        }
    }

    /// Makes the changes, except in the fields that another client has changed since.
    func apply(to spec: inout ServiceSpec) {
        if hasTemplate, spec.task.container.image == held.task.container.image {
            let constraints = spec.task.placement.constraints
            let forceUpdate = spec.task.forceUpdate
            spec.task = desired.task
            spec.task.placement.constraints = constraints
            spec.task.forceUpdate = forceUpdate
        }
        Self.merge(&spec, from: held, to: desired)
    }

    /// Undoes the changes outside of the task template.
    func revert(_ spec: inout ServiceSpec) { Self.merge(&spec, from: desired, to: held) }

    private static func merge(_ spec: inout ServiceSpec, from old: ServiceSpec, to new: ServiceSpec)
    {
        guard spec.mode.isSameKind(as: new.mode) else { return }
        ServiceSettings(old).revert(&spec, to: new)
        if spec.endpoint == old.endpoint { spec.endpoint = new.endpoint }
        if spec.task.placement.constraints == old.task.placement.constraints {
            spec.task.placement.constraints = new.task.placement.constraints
        }
    }
}
