import Basics
import Cells
import Operations
import SwarmModel

/// The command that levels a cluster.
enum RebalanceCommands {
    static let all: [Command] = [
        Command(
            "rebalance [SERVICE]",
            "move the fewest tasks that level the nodes, each replacement first; shows one begun",
            arguments: [.service],
            counts: 0...1
        ) { model, call throws(CommandRefusal) in
            if model.rebalance?.phase.isOver == false { return model.openText(.rebalance) }
            if let reason = model.situation.standstill { throw CommandRefusal(reason) }
            let resolver = try model.resolver()
            var service: ServiceID?
            if let name = call.words.first { service = try resolver.service(name).id }
            let plan = RebalancePlan(resolver.cluster.store, only: service)
            return try model.ask(.rebalance(plan), call: call)
        }
    ]
}

/// Keys of a rebalance's page.
enum RebalanceActions {
    static let all: [Action] = [
        Action(
            "rebalance.cancel",
            "Cancel the rebalance and restore the current service",
            hint: "give up",
            keys: [.character("x")],
            in: [.rebalance],
            risk: .change,
            docker: "docker service update --constraint-rm 'node.id != ID' SERVICE",
            refusal: { $0.isRebalancing ? nil : "it is over" }
        ) { $0.cancelRebalance() }
    ]
}
