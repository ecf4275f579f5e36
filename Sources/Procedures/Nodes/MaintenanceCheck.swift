import Basics
import ClusterSession
package import Operations
import Reports
import SwarmModel
import SwarmStore

/// The risks of running `skep maintenance` on one node, given the cluster's current state.
package struct MaintenanceCheck {
    package let name: String
    /// The command for this node; `nil` if it cannot be built.
    private(set) var command: String?
    /// Problems that `--accept` cannot override.
    package private(set) var errors: [String] = []
    package private(set) var rejected: [Risk] = []
    private var warnings: [String] = []

    package var passes: Bool { errors.isEmpty && rejected.isEmpty }

    package init(of id: String, _ plan: MaintenancePlan, _ nodes: NodeRunner) async throws {
        let node = try await nodes.node(called: id)
        let snapshot = await nodes.session.snapshot()
        let store = snapshot.store
        name = node.displayName
        do {
            if !plan.command.isEmpty {
                command = try NodeCommandLine(plan.command, for: node, in: store).text
            }
        } catch {
            errors.append(error.message)
        }
        if node.manager != nil, store.cluster.spec.locksManagers {
            warnings.append(
                "autolock is on. If the command restarts Docker, run docker swarm unlock on the node."
            )
        }
        warnings += ServiceCanary.partial(in: store).compactMap {
            Self.warning(for: $0, on: node.id, isLeader: node.id == snapshot.managers.leader)
        }
        let stopped = plan.servicesToStop(on: node.id, in: store)
        for service in stopped where service.spec.marker?.kind != .maintenance {
            do {
                _ = try StopInPlace.mark(service, on: node.id, in: store)
                warnings.append("\(service.name) stops on this node until the node is back.")
            } catch {
                errors.append("\(service.name): \(error.message)")
            }
        }
        var options = SafeDrain.Options(parallelism: plan.drainOptions.parallelism)
        options.accepted = plan.acceptances
        let runner = DrainRunner(
            wait: RolloutWait(session: nodes.session, progress: nodes.progress),
            options: options
        )
        var risks = Risk.quorum(without: node, snapshot.managers)
        if plan.drainOptions.parallelism > 0, node.spec.availability != .drain {
            risks = try await DrainCheck(
                of: node,
                by: runner,
                for: .maintenance,
                needsForecast: true
            ).risks
        } else {
            risks += Risk.operations(on: node, in: snapshot, for: .maintenance)
            risks += Risk.abandonedData(on: node, in: store)
            risks += Risk.runs(on: node, in: snapshot)
        }
        risks.removeAll { risk in stopped.contains { $0.name == risk.service } }
        // The maintenance waits for a run, unless the service may be a server that never exits.
        risks.removeAll { risk in
            guard risk.kind == .job, let service = store.service(named: risk.service ?? "") else {
                return false
            }
            return plan.hasStarted
                || Workload(of: service, in: store, now: snapshot.now).evidence != .neverRestarts
        }
        if let blocker = plan.blocker(of: node, in: snapshot) {
            warnings.append("the maintenance waits for \(blocker) to end")
        }
        rejected = risks.filter { !options.accepted.accepts($0, on: node.displayName) }
        warnings += risks.filter { $0.kind == .downtime }.map(\.message)
    }

    private static func warning(for canary: ServiceCanary, on node: NodeID, isLeader: Bool)
        -> String?
    {
        let hasOldTasks = canary.old.contains { $0.nodeID == node && $0.isLive && $0.isDesired }
        let causes =
            (hasOldTasks ? ["this node's tasks are replaced"] : [])
            + (isLeader ? ["restarting the leader causes an election"] : [])
        guard !causes.isEmpty else { return nil }
        return "the canary of \(canary.service.name) will grow, because "
            + "\(causes.joined(separator: " and ")). To avoid that, promote or abort it first."
    }

    func report(to progress: any FrontEnd) {
        guard !passes else {
            for warning in warnings { progress.warn("\(name): \(warning)") }
            return
        }
        progress.warn("\(name): cannot start maintenance:")
        for error in errors { progress.warn("  \(error)") }
        for risk in rejected { progress.warn("  \(risk.message) (\(risk.kind.rawValue))") }
        for service in rejected.filter({ $0.kind == .data }).compactMap(\.service) {
            progress.warn(
                "  Use --stop-in-place \(service) to stop the service and restart it on the same node."
            )
        }
        for fix in rejected.flatMap(\.fixes) { progress.warn("  \(fix.text)") }
        guard !rejected.isEmpty else { return }
        progress.console?.channel.report(.risks(rejected, node: name))
        progress.warn(
            "  To continue anyway, add \(Risk.acceptFlags(for: rejected, node: name))"
        )
    }
}

extension NodeCommandLine {
    var text: String { arguments.map(QuotedCommand.quoted).joined(separator: " ") }
}

extension NodeCommandLine.Rejection {
    var message: String {
        let fix = "Use {id} or {addr} in the command instead of {}, or rename the node."
        return switch self {
        case .duplicateName: "Another node has the same hostname. \(fix)"
        case .localName: "Its hostname refers to the local machine. \(fix)"
        case .unsafeName: "Its hostname starts with a dash or contains special characters. \(fix)"
        case .unusableAddress:
            "Swarm has no usable address for it. Use {} or {id} instead of {addr}."
        }
    }
}

extension StopInPlace.Rejection {
    var message: String {
        switch self {
        case .unevenReplicas:
            "--stop-in-place needs the same number of replicas on each node of the service."
        case .neverRestarts:
            "--stop-in-place cannot start it again, because its restart condition is none."
        case .notConverged:
            "--stop-in-place needs all replicas running and no update in progress. See skep status."
        }
    }
}
