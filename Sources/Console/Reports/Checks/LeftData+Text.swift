import Basics
import Localization
package import Operations
package import SwarmModel
package import SwarmStore

extension LeftData {
    package var maintenanceFix: String {
        let constraints = homes.map { "--constraint-add node.id==\($0.id)" }.joined(separator: " ")
        return
            "another client removed its pin; to return to the data, run docker service update \(constraints) \(service); "
            + "to keep it on \(Amount.list(nodes.map(\.displayName))), run skep maintenance --resume --accept data:\(service)"
    }

    /// The way back to the data, and the way to continue without it.
    func fix(for service: Service, in store: Store) -> String {
        let running = Amount.list(nodes.map(\.displayName))
        let keep = Self.keeping(service, on: usedNodes, in: store)
        let file =
            service.stack == nil ? "" : "; also put that constraint or label in the stack file"
        if hasReturned {
            return "compare the two copies; to keep the data on \(running), run \(keep.text)\(file)"
        }
        return
            "\(wayBack(of: service, in: store)); to keep the data on \(running) instead, run \(keep.text)\(file)"
    }

    /// The command that accepts the volumes on these nodes as the service's data.
    package static func keeping(_ service: Service, on nodes: [Node], in store: Store)
        -> QuotedCommand
    {
        let names = nodes.map { store.argument(for: $0.id) }.joined(separator: ",")
        return "docker service update --label-add \(DataMount.label + "=" + names) \(service.name)"
    }

    private func wayBack(of service: Service, in store: Store) -> String {
        guard isClear, !service.spec.hasVolumePerSlot || usedNodes.count == 1 else {
            return
                "check which of these nodes has the data that you need, and add a constraint for it"
        }
        let targets = usedNodes.filter { !nodes.contains($0) } + homes
        let command = QuotedCommand(pinning: service, to: targets, in: store)
        let unavailable = homes.filter { !$0.acceptsNewTasks }.map(\.displayName)
        // The constraint would stop the service while the node takes no task.
        let condition =
            unavailable.isEmpty ? "" : " once \(Amount.list(unavailable)) is ready and active"
        return "to return to that data without the newer writes\(condition), run \(command.text)"
    }
}

extension QuotedCommand {
    /// The command that restricts a service to some nodes, without the constraints that exclude them.
    init(pinning service: Service, to nodes: [Node], in store: Store) {
        let excluding = service.userSpec.task.placement.constraints.filter { text in
            guard let constraint = try? Constraint(parsing: text) else { return false }
            return !nodes.allSatisfy([constraint].allMatch)
        }
        func constrain(_ rule: String) -> QuotedCommand {
            let removals: [QuotedCommand] = excluding.map { "--constraint-rm \($0)" }
            return .joining(
                ["docker service update"] + removals + ["--constraint-add \(rule) \(service.name)"]
            )
        }
        if nodes.count == 1, let node = nodes.first {
            let argument = store.argument(for: node.id)
            let key = argument == node.id.description ? "node.id" : "node.hostname"
            self = constrain("\(key)==\(argument)")
            return
        }
        let label = "\(service.name).data"
        let labeling = nodes.map { node -> QuotedCommand in
            "docker node update --label-add \(label + "=true") \(store.argument(for: node.id))"
        }
        self = .joining(labeling + [constrain("node.labels.\(label)==true")], with: " && ")
    }
}
