package import Stacks
package import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Removes the objects that have a stack's label, in this order: services, secrets, configs,
/// networks.
///
/// Named volumes are kept, because they are local to the nodes and have no owner in the swarm.
package struct StackRemoval: Sendable {
    private static let attempts = 8

    private let session: any ClusterSession

    package init(session: any ClusterSession) { self.session = session }

    /// Removes a stack.
    ///
    /// A missing stack is reported but is not an error.
    ///
    /// - Parameters:
    ///   - name: the stack's name.
    ///   - isStopped: checked between steps, and returns true to stop.
    ///   - report: receives each step before it runs, and each error.
    /// - Throws: `incompleteRemoval` after all steps were attempted, or `stopped`.
    package func remove(
        _ name: String,
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) {
        let contents = StackContents(of: name, in: await session.snapshot().store)
        if contents.isEmpty { return report(.nothingFound(name)) }
        var isComplete = true
        let removals = removals(of: contents)
        for (index, removal) in removals.enumerated() {
            if isStopped() {
                throw .stopped(left: removals[index...].map(\.line), unanswered: nil)
            }
            report(.removing(removal.kind, removal.name))
            do {
                try await send(removal.command)
            } catch {
                if error == .canceled {
                    let left = removals[(index + 1)...].map(\.line)
                    throw .stopped(left: left, unanswered: removal.line)
                }
                isComplete = false
                report(.notRemoved(removal.kind, id: removal.id, error))
            }
        }
        if !isComplete { throw .incompleteRemoval(name) }
    }

    /// Swarm marks the tasks of a removed service a moment later, and protects their network until then.
    ///
    /// - Source: swarmkit: manager/controlapi/network.go (`removeNetwork`).
    private func send(_ command: ClusterCommand) async throws(EngineError) {
        // The front end has asked the user about the operations that are in the way, and about the data.
        let requester = Requester(accepting: [RiskAcceptance(.operation), RiskAcceptance(.data)])
        for attempt in 1... {
            do {
                _ = try await session.submitUnlessCanceled(command, by: requester)
                return
            } catch {
                // Another client has removed the object.
                // While its tasks stop, a removed network gives 500 (moby: daemon/cluster/helpers.go, `getNetwork`).
                if error.status == 404
                    || error.status == 500 && error.message.hasSuffix("not found")
                {
                    return
                }
                guard error.message.contains("in use by task"), attempt < Self.attempts,
                    (try? await Task.sleep(for: .milliseconds(250))) != nil
                else { throw error }
            }
        }
    }

    private struct Removal {
        let kind: StackPlan.Kind
        let name: String
        let id: String
        let command: ClusterCommand

        var line: String { StackEvent.removing(kind, name).line }
    }

    private func removals(of contents: StackContents) -> [Removal] {
        var all = contents.services.map {
            Removal(kind: .service, name: $0.name, id: "\($0.id)", command: .removeService($0.id))
        }
        all += contents.secrets.map {
            Removal(kind: .secret, name: $0.name, id: "\($0.id)", command: .removeSecret($0.id))
        }
        all += contents.configs.map {
            Removal(kind: .config, name: $0.name, id: "\($0.id)", command: .removeConfig($0.id))
        }
        all += contents.networks.map {
            Removal(kind: .network, name: $0.name, id: "\($0.id)", command: .removeNetwork($0.id))
        }
        return all
    }
}
