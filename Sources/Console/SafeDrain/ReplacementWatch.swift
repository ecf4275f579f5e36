import Basics
import SwarmModel
import SwarmStore

/// Watches whether a service that was told to make new tasks gets them to run.
struct ReplacementWatch: Sendable {
    /// How long a new task may find no node before its service counts as one that cannot move.
    private static let patience = Duration.seconds(10)

    /// Of an update that somebody has told to wait for a month between two tasks.
    static let holdWords = "its own update is held"

    private var since: Moment?

    /// Why no new task comes to run; `nil` while one may.
    mutating func obstacle(_ service: Service, _ store: Store, now: Moment) -> String? {
        if service.updateStatus?.state.isActive == true, UpdateHold.isHeld(service.spec) {
            return Self.holdWords
        }
        let tasks = store.tasks(of: service.id)
        if service.updateStatus?.state.isPaused == true {
            // Others may have failed long before, with a node that was lost.
            let culprit = service.updateStatus?.culprit.flatMap { store.task($0) }
            let failed = culprit ?? tasks.last { $0.state == .failed || $0.state == .rejected }
            let error = failed?.status.error ?? ""
            return "its replacement failed: "
                + (error.isEmpty ? service.updateStatus?.message ?? "" : error)
        }
        if Self.waitsForLostTask(service, tasks, store) {
            return "a new task of it was lost with its node"
        }
        // One that stays new is not seen by the scheduler, which could say why.
        let waiting = tasks.first {
            $0.desiredState <= .running && ($0.state < .pending || $0.isRefused)
        }
        guard let waiting else {
            since = nil
            return nil
        }
        let since = since ?? now
        self.since = since
        guard now - since >= Self.patience else { return nil }
        return waiting.state < .pending
            ? "its networks give its replacement no address" : waiting.status.error
    }

    /// Whether its update will never end (UPD-25).
    private static func waitsForLostTask(_ service: Service, _ tasks: [SwarmTask], _ store: Store)
        -> Bool
    {
        guard service.updateStatus?.state.isActive == true,
            tasks.contains(where: { $0.state < .running && $0.desiredState > .running })
        else { return false }
        return !RolloutTracker(service: service, in: store, isSampled: true).stranded.isEmpty
    }
}
