import Basics
import Operations
import Reports
import SwarmModel
import SwarmStore

extension QuotedCommand {
    /// The docker command for one step of an operation, without the label that records the step.
    init(step command: ClusterCommand, in store: Store) {
        switch command {
        case .updateNode(let id, _, let spec):
            let name = store.argument(for: id)
            self = "docker node update --availability \(spec.availability.rawValue) \(name)"
        case .rollbackService(let id, _):
            self = "docker service rollback \(store.service(id)?.name ?? id.description)"
        case .updateService(let id, _, let spec):
            let flags = Self.flags(from: store.service(id)?.spec ?? spec, to: spec)
            self = .joining(["docker service update"] + flags + ["\(spec.name)"])
        default: self = ""
        }
    }

    private static func flags(from old: ServiceSpec, to new: ServiceSpec) -> [QuotedCommand] {
        var flags: [QuotedCommand] = []
        func compare(_ flag: String, _ value: (ServiceSpec, UpdateConfig) -> String) {
            let after = value(new, new.update ?? .standard)
            if value(old, old.update ?? .standard) != after { flags.append("\(flag) \(after)") }
        }
        compare("--image") { spec, _ in spec.task.container.image }
        compare("--replicas") { spec, _ in "\(spec.mode.replicas ?? 0)" }
        compare("--update-delay") { GoDuration.format($1.delay) }
        compare("--update-parallelism") { "\($1.parallelism)" }
        compare("--update-order") { $1.order.rawValue }
        compare("--update-failure-action") { $1.failureAction.rawValue }
        let (before, after) = (old.task.placement.constraints, new.task.placement.constraints)
        flags += after.filter { !before.contains($0) }.map { "--constraint-add \($0)" }
        flags += before.filter { !after.contains($0) }.map { "--constraint-rm \($0)" }
        return flags
    }
}
