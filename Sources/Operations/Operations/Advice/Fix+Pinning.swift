import Basics
package import SwarmModel
package import SwarmStore

extension [Fix.Step] {
    /// Restricts a service to some nodes, without the constraints that exclude them.
    package static func pinning(_ service: Service, to nodes: [Node], in store: Store) -> Self {
        let excluding = service.spec.lasting.task.placement.constraints.filter { text in
            guard let constraint = try? Constraint(parsing: text) else { return false }
            return !nodes.allSatisfy([constraint].allMatch)
        }
        func constrain(_ rule: String) -> Fix.Step {
            .change(service, excluding.map { .removeConstraint($0) } + [.addConstraint(rule)])
        }
        if nodes.count == 1, let node = nodes.first {
            let argument = store.argument(for: node.id)
            let key = argument == node.id.description ? "node.id" : "node.hostname"
            return [constrain("\(key)==\(argument)")]
        }
        let label = KeyEdit(name: "\(service.name).data", value: "true")
        return nodes.map { .label(node: store.argument(for: $0.id), [label]) }
            + [constrain("node.labels.\(label.name)==true")]
    }
}
