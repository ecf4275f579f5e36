import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension Describer {
    func lines(_ stack: StackSummary) -> [Line] {
        var text = Description()
        text.section("Stack")
        text.field("Name", stack.name)
        text.field(
            "Tasks",
            "\(stack.running) of \(stack.desired) running",
            stack.isMissing ? .warn : .ok
        )
        text.section("Resources")
        text.list("Services", stack.members.services.compactMap { store.service($0)?.name })
        text.list("Networks", stack.members.networks.compactMap { store.network($0)?.name })
        text.list("Configs", stack.members.configs.compactMap { store.config($0)?.name })
        text.list("Secrets", stack.members.secrets.compactMap { store.secret($0)?.name })
        return text.lines
    }
}
