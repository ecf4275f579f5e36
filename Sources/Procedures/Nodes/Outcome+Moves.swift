import Basics
import Localization
package import Operations

extension Outcome {
    /// Creates the outcome of a drain that has emptied its node, or that the user has canceled.
    package init(of drain: SafeDrain) {
        self.init(drain.phase == .done ? .done : .interrupted)
        let name = drain.name
        if drain.phase != .done {
            summary = .warning("drain of \(name) canceled")
        } else if drain.isLost {
            summary = .warning("node \(name) went down before the drain finished")
        } else if !drain.blocked.isEmpty {
            let names = Amount.list(drain.blocked.map(\.name))
            summary = .warning("node \(name) is drained; could not safely move \(names)")
        } else if !drain.bound.isEmpty {
            let names = Amount.list(drain.bound)
            summary = .warning("node \(name) is drained; down until it returns: \(names)")
        } else {
            summary = .success("node \(name) was drained safely")
        }
    }

    /// Creates the outcome of a rebalance that has ended.
    package init(of rebalance: Rebalance) {
        self.init(rebalance.moved == rebalance.plan.moves.count ? .done : .failed)
        switch rebalance.phase {
        case .done where !rebalance.blocked.isEmpty:
            let names = Amount.list(rebalance.blocked.map(\.name).uniqued())
            summary = .warning("rebalanced, except for \(names)")
        case .done: summary = .success("rebalanced: \(Amount.count(rebalance.moved, "task")) moved")
        case .canceled:
            code = .failed
            summary = .warning("rebalance canceled")
        case .stopped(let reason): error = "\(reason)"
        case .moving, .canceling: break
        }
    }
}
