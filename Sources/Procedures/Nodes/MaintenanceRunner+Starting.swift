import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

extension MaintenanceRunner {
    /// Throws if another skep is running a maintenance.
    init(locking nodes: NodeRunner, isDryRun: Bool = false) async throws {
        if !isDryRun { try await nodes.session.writeGate.check() }
        let snapshot = await nodes.session.snapshot()
        let file = try Self.file(of: snapshot)
        let local = try file.read(version: MaintenancePlan.currentVersion)
        let record = MaintenanceRecord(in: snapshot.store)
        // This process holds the lock on the local plan file, so a run that began on this
        // machine is no longer active.
        if record?.plan.startedAt != local?.startedAt {
            try Self.requireInterrupted(record, in: snapshot)
        }
        self.init(
            nodes: nodes,
            file: file,
            interrupted: .interrupted(recorded: record?.plan, local: local)
        )
    }

    func interruptedPlan(command: [String]) async throws -> MaintenancePlan {
        guard var plan = interrupted else {
            throw RunError(
                """
                this cluster has no interrupted maintenance. Start one with skep maintenance \
                NODE… -- COMMAND.
                """
            )
        }
        if !command.isEmpty { plan.command = command }
        guard !plan.command.isEmpty || progress.console != nil else {
            let store = await nodes.session.snapshot().store
            let names = plan.stops.map { NodeID($0.id).flatMap(store.node)?.displayName ?? $0.name }
            throw RunError(
                "this machine has no command for the maintenance of \(names.joined(separator: ", ")). "
                    + "Run skep maintenance --resume -- COMMAND."
            )
        }
        return plan
    }

    static func requireInterrupted(
        _ record: MaintenanceRecord?,
        in snapshot: ClusterSnapshot
    )
        throws
    {
        guard record?.isActive(at: snapshot.now) == true,
            let claim = Claim(ofMaintenanceIn: snapshot.store, now: snapshot.now)
        else { return }
        throw RunError(
            "another skep is running a maintenance: \(claim.progress). It is \(claim.description). \(claim.remedy) "
                + "If that skep has crashed, try again after \(GoDuration.format(Lease.timeout))."
        )
    }

    /// Checks every node before the first one is changed.
    static func check(_ plan: MaintenancePlan, _ nodes: NodeRunner, isDryRun: Bool) async throws
        -> Outcome
    {
        var reasons: [String] = []
        for stop in plan.stopsToDrain {
            let check = try await MaintenanceCheck(of: stop.id, plan, nodes)
            if isDryRun, check.passes {
                nodes.progress.warn("\(check.name): \(check.command ?? "")")
            }
            // The first node's warnings are printed when its turn comes, which is right away.
            if isDryRun || !check.passes || stop != plan.stops.first {
                check.report(to: nodes.progress)
            }
            reasons += check.errors + check.rejected.map(\.message)
        }
        return reasons.isEmpty ? .done : Outcome(refusing: reasons)
    }
}
