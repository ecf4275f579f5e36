import ClusterSession
import Operations
import Sending
import SwarmModel

extension ChangePlan {
    /// Throws if the change is impossible, or has a risk that the user has not accepted.
    @discardableResult
    func checked() throws -> ChangePlan {
        if let rejection = draft.rejection {
            throw RunError(refusing: "\(draft.subject): \(rejection)")
        }
        if let refusal = refusals.first { throw refusal }
        return self
    }
}

extension ClusterSession {
    /// Sends the plan of a request, and returns the commands that were applied.
    ///
    /// It plans again after a version conflict, because each step of an update changes the version.
    @discardableResult
    func send(
        _ shown: ChangePlan,
        of request: any ChangeRequest,
        accepting accepted: [RiskAcceptance],
        inventories: NodeInventories = [:],
        options: RequestOptions = RequestOptions(),
        _ progress: any FrontEnd
    ) async throws -> [ClusterCommand] {
        // A forecast or an image check ends without an error if the user interrupts it.
        try Task.checkCancellation()
        let name = shown.draft.subject
        var plan = shown
        var applied: [ClusterCommand] = []
        for _ in 1...5 {
            var conflicts: [ClusterCommand] = []
            for admitted in try plan.checked().admitted() {
                do throws(EngineError) {
                    let outcome = try await send(
                        admitted,
                        options: options,
                        isRollback: !plan.draft.rollbacks.isEmpty
                    ) { status in
                        progress.show(status)
                        await StepPause.wait(self.snapshot().pollingInterval, false)
                        return !Task.isCancelled
                    }
                    for warning in outcome.warnings {
                        progress.warnOnce(warning.hasPrefix(name) ? warning : "\(name): \(warning)")
                    }
                    applied.append(admitted.command)
                } catch {
                    try Task.checkCancellation()
                    // Another skep has removed the service.
                    if case .removeService = admitted.command, error.status == 404 { continue }
                    guard error.message.contains("out of sequence") else {
                        throw RunError("\(name): \(error.message)")
                    }
                    conflicts.append(admitted.command)
                }
            }
            if conflicts.isEmpty { return applied }
            if plan.draft.services.isEmpty { try await Task.sleep(for: snapshot().pollingInterval) }
            let snapshot = try await snapshot(showing: plan.draft.services.map(\.id))
            let resolution = request.resolve(
                conflicts.compactMap(\.service),
                of: plan.draft,
                in: snapshot
            )
            if resolution == .done { return applied }
            if resolution == .outdated { break }
            plan = request.plan(in: snapshot, accepting: accepted, inventories: inventories)
        }
        throw RunError("\(name): another client is changing it. Check skep status, and try again.")
    }
}
