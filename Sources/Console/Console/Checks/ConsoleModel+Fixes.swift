import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

extension ConsoleModel {
    /// Opens the dialog or the page of a fix, as the key for the same change does.
    mutating func run(_ fix: Fix) throws(PromptError) -> [ConsoleEffect] {
        let names = try resolver()
        switch fix.steps.count == 1 ? fix.steps.first : nil {
        case .restart(let name): return ask(.forceUpdate(try names.service(name).id))
        case .rollout(.undo, let name):
            return rollBack(try names.serviceOrStack(name), to: nil, origin: origin)
        case .rollout(.promote, let name):
            return ask(.promote(try names.serviceOrStack(name), isFull: false))
        case .rollout(.abort, let name): return ask(.abort(try names.serviceOrStack(name)))
        case .activate(let name): return ask(.availability(try names.node(name).id, .active))
        case .promote(let nodes):
            return ask(try nodes.map(names.node).map { .role($0.id, .manager) }, origin: nil)
        case .demote(let name): return ask(.role(try names.node(name).id, .worker))
        case .remove(let name): return ask(.removeNode(try names.node(name).id))
        case .resume(let name): return resume(try claim(named: name), origin: origin)
        case .cancel(let name): return cancel(try claim(named: name), origin: origin)
        case .cleanUp: return ask(.cleanup)
        case .readLogs(let name):
            return LogTarget([.service(try names.service(name).id)]).map { openLogs($0) } ?? []
        default:
            // The other steps are command lines, which a user's alias must not redefine.
            let aliases = settings.aliases
            defer { settings.aliases = aliases }
            settings.aliases = []
            return try run(line: String((fix.command?.text ?? "").trimmingPrefix("skep ")))
        }
    }
}
