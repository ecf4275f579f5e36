import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Sends the steps of a ``StackRollback``, and remembers what it has restored.
package struct RollbackSender: Sendable {
    var target: StackRollback
    package internal(set) var failure: String?
    /// Whether nothing is left to roll back.
    package internal(set) var isComplete = false
    /// The steps that were sent, by service name.
    package private(set) var sent: [String: RollbackSteps.Step] = [:]

    init(_ target: StackRollback) { self.target = target }

    package var scope: RollbackScope { target.scope }

    /// Whether later releases have left the rollback nothing that it may restore.
    package var isSuperseded: Bool { sent.isEmpty && scope.kept.values.contains { $0 != .job } }

    /// Whether the undo has rolled a service back, or has joined its rollback.
    package func covers(_ service: String) -> Bool {
        sent[service] != nil || target.joined.contains(service)
    }

    func steps(in snapshot: ClusterSnapshot) -> RollbackSteps {
        RollbackSteps(scope, allAtOnce: target.allAtOnce, in: snapshot.store, now: snapshot.now)
    }

    /// Returns the commands to send now, and the progress lines of those that are not retries.
    mutating func send(_ steps: RollbackSteps, in store: Store) -> (
        commands: [ClusterCommand], lines: [String]
    ) {
        let pending = steps.all.filter { isDue($0, in: store) }
        let due = pending.allSatisfy(\.comesLast) ? pending : pending.filter { !$0.comesLast }
        let lines = due.filter { sent[$0.name] == nil }.map(\.progressLine)
        for step in due { sent[step.name] = step }
        return (due.map(\.command), lines)
    }

    private func isDue(_ step: RollbackSteps.Step, in store: Store) -> Bool {
        switch step.action {
        case .remove, .restore, .create: return true
        case .resume: return sent[step.name] == nil
        case .clearStatus:
            // After an automatic undo, `skep status` reports the failed release from this status.
            let isFinal = store.service(named: step.name)?.updateStatus?.state == .rollbackCompleted
            return sent[step.name] == nil && !(target.takesLock && isFinal)
                && !target.joined.contains(step.name)
        }
    }

    /// Makes a step due again whose effect the cluster does not show.
    mutating func noteFailure(of command: ClusterCommand) {
        guard let name = command.spec?.name, sent[name]?.action == .resume else { return }
        sent[name] = nil
    }
}

extension RollbackSteps.Step {
    fileprivate var progressLine: String {
        switch action {
        case .remove: "Removing service \(name)"
        case .create: "Creating service \(name)"
        case .restore, .resume: "Restoring service \(name)"
        case .clearStatus: "Swarm has already rolled back service \(name)"
        }
    }
}
