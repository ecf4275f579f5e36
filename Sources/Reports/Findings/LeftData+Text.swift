import Basics
import Localization
package import Operations
package import SwarmModel
package import SwarmStore

extension LeftData {
    package var maintenanceFixes: [Fix] {
        let pins = homes.map { ServiceEdit.addConstraint("node.id==\($0.id)") }
        return [
            Fix("return to the data", .update(service: service, pins, isInStack: false)),
            Fix(
                "keep it on \(Amount.list(nodes.map(\.displayName)))",
                .shell("skep maintenance --resume --accept \("data:" + service)")
            ),
        ]
    }

    /// The way back to the data, and the way to continue without it.
    func fixes(for service: Service, in store: Store) -> [Fix] {
        let running = Amount.list(nodes.map(\.displayName))
        let keep = Self.keeping(service, on: usedNodes, in: store)
        if hasReturned {
            return [Fix("compare the two copies, and keep the data on \(running)", keep)]
        }
        return [wayBack(of: service, in: store), Fix("keep the data on \(running)", keep)]
    }

    /// Accepts the volumes on these nodes as the service's data.
    package static func keeping(_ service: Service, on nodes: [Node], in store: Store) -> Fix.Step {
        let names = nodes.map { store.argument(for: $0.id) }.joined(separator: ",")
        return .change(service, .label(KeyEdit(name: DataMount.label, value: names)))
    }

    private func wayBack(of service: Service, in store: Store) -> Fix {
        guard isClear, !service.spec.hasVolumePerSlot || usedNodes.count == 1 else {
            return Fix(
                "check which of these nodes has the data that you need, and add a constraint for it"
            )
        }
        let targets = usedNodes.filter { !nodes.contains($0) } + homes
        let steps = [Fix.Step].pinning(service, to: targets, in: store)
        let unavailable = homes.filter { !$0.acceptsNewTasks }.map(\.displayName)
        if unavailable.isEmpty { return Fix("return to that data without the newer writes", steps) }
        // The constraint would stop the service while the node takes no task.
        return Fix(
            "return to that data without the newer writes once \(Amount.list(unavailable)) is ready and active",
            steps
        ).needingInput()
    }
}
