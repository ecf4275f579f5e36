import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

enum RebalanceCommands {
    static let all: [Command] = [
        Command(
            "rebalance [SERVICE]",
            "balance the nodes with the fewest moves, starting replacements first; or show progress",
            arguments: [.service],
            counts: 0...1
        ) { model, call throws(PromptError) in
            if model.rebalances.isRunning { return model.openText(.rebalance) }
            if let reason = model.situation.stallReason { throw PromptError(reason) }
            let resolver = try model.resolver()
            var service: ServiceID?
            if let name = call.arguments.first { service = try resolver.service(name).id }
            let plan = RebalancePlan(resolver.cluster.store, only: service)
            return try model.ask(.rebalance(plan), call: call)
        }
    ]
}

/// Key bindings for the rebalance page.
enum RebalanceActions {
    static let all: [Action] = [
        Action(
            "rebalance.cancel",
            "Cancel the rebalance and restore the current service",
            hint: "cancel",
            keys: [.character("x")],
            in: [.rebalance],
            risk: .change,
            docker: "docker service update --constraint-rm 'node.id != ID' SERVICE",
            rejection: { $0.isRebalancing ? nil : "the operation has already ended" }
        ) { $0.cancelRebalance() }
    ]
}
