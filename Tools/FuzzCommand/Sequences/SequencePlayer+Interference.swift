import Basics
import Operations
import SwarmModel
import SwarmStore

@testable import Agreement

// An action that is disturbed after one of its writes.
extension SequencePlayer {
    /// Longer than the lease of a killed operation.
    private static let absence = Duration.seconds(90)

    /// Plays a last action, lets the user end what it has left, and checks the result (G1, G6, G9).
    mutating func play(_ action: UserAction, meeting interference: Interference) async throws {
        let before = swarm
        let step = try begin(action)
        sequence.interference = interference
        _ = try await run(step, meeting: interference)
        try pass(Self.absence)
        let verb = interference.kind == .killCancel ? "cancel" : "resume"
        for name in Claim.all(in: swarm.store, now: swarm.now).map(\.name) {
            let result = try await run(SequenceStep(verb, "skep operations \(verb) \(name)"))
            // A resumed operation keeps its consent.
            if verb == "resume" { cause = step }
            // A backup's file and a maintenance's command stay on the machine that has started them,
            // and a release that has failed since is a new risk.
            let mayFail = [.volumeBackup, .maintenance].contains(action) || !before.isHealthy()
            if result.code != 0, mayFail {
                _ = try await run(SequenceStep("cancel", "skep operations cancel \(name)"))
            }
        }
        _ = try await run(SequenceStep("cleanup", "skep cleanup"))
        try pass(Self.absence)
        if hasLostData { return }
        try checkSettings(by: step.name)
        try checkRecovery(from: action, since: before)
        // Swarm's own rollback takes the label with it.
        if swarm.hasLabeled, !swarm.hasRestoredCrash,
            swarm.main?.spec.labels[SequenceSwarm.label] == nil
        {
            throw violation(.revertedChange, by: step.name, "another client's label is gone")
        }
    }

    private func checkRecovery(from action: UserAction, since before: SequenceSwarm) throws {
        CheckTally.count(.leftoverChange, .serviceLeftDown)
        // These ask for a state that lasts until the user ends it.
        let lasting: [ServiceMarker.Kind?] = [nil, .canary, .pause]
        if let service = swarm.services.first(where: { !lasting.contains($0.spec.marker?.kind) }) {
            throw violation(.leftoverChange, by: action.rawValue, "\(service.name) has a marker")
        }
        if let node = swarm.store.nodes.first(where: { $0.spec.availability == .pause }) {
            throw violation(.leftoverChange, by: action.rawValue, "\(node.displayName) is paused")
        }
        let stopping: [UserAction] = [.stop, .quickStop, .scaleToZero, .drainInPlace]
        guard before.isHealthy(), !action.crashes, !stopping.contains(action),
            let service = swarm.services.first(where: { swarm.serving($0).isEmpty })
        else { return }
        throw violation(.serviceLeftDown, by: action.rawValue, "\(service.name) has no task")
    }
}
