import Basics
import Cells
import Localization
import NodeCalls
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// Opens the dialog or the page of a fix, as the key for the same change does.
    mutating func run(_ fix: Fix) throws(PromptError) -> [ConsoleEffect] {
        let names = try resolver()
        let store = names.cluster.store
        switch fix.steps.count == 1 ? fix.steps.first : nil {
        case .restart(let name): return ask(.forceUpdate(try names.service(name).id))
        case .rollout(.undo, let name):
            return rollBack(try names.serviceOrStack(name), to: nil, origin: origin)
        case .rollout(.resume, let name): return ask(.resumeUpdate(try names.service(name).id))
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
        case .scale(let name, let count):
            return ask(.scale(try names.service(name).id), input: "\(count)")
        case .label(let name, let edits):
            let node = try names.node(name)
            return ask(.nodeLabels(node.id), input: LabelText.write(node.spec.labels, edits))
        case .rebalance:
            if rebalances.isRunning { return openText(.rebalance) }
            return ask(.rebalance(RebalancePlan(store, only: nil)))
        case .pull(let image):
            if storage.memory.isPulling { return openText(.storage(.pull)) }
            return ask(.storage(.pull(try ImagePullRequest(image, for: nil, in: store))))
        case .start(let stack): return confirm(.start(stack: stack), origin: origin)
        case .prune(let node): return confirm(PruneNodes(node, volumes: []))
        case .resumeMaintenance: return confirm(RunMaintenance(.resume))
        case .forgetMaintenance: return confirm(RunMaintenance(.forget))
        case .update(let name, let edits, _) where edits.count == 1:
            let service = try names.service(name)
            switch edits[0] {
            case .image(let image): return ask(.image(service.id), input: image)
            case .label(let edit) where !InternalLabel.contains(edit.name):
                let labels = LabelText.write(service.spec.labels, [edit])
                return ask(.serviceLabels(service.id), input: labels)
            default: break
            }
        default: break
        }
        // skep has no verb for the other changes, so the fix is docker's command.
        return try runDocker(fix.dockerCommand?.text ?? "")
    }

    private mutating func confirm(_ procedure: some SubcommandProcedure) -> [ConsoleEffect] {
        confirm(SubcommandCall(procedure), origin: origin)
    }
}
