package import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// The terminal window title: the current activity and the cluster name.
    package var windowTitle: SafeText {
        guard let cluster else { return "skep" }
        let name = "skep \(cluster.snapshot.source.shortName)"
        let hasQuorum = cluster.snapshot.managers.hasQuorum || cluster.snapshot.managers.total == 0
        return "\(hasQuorum ? rollouts.titleText : "NO QUORUM · ")\(name)".safe
    }

    /// Returns notifications for rollouts that have just finished or paused.
    func notices(of differences: StoreDifferences) -> [ConsoleEffect] {
        differences.services.compactMap { change in
            guard change.before?.updateStatus?.state.isActive == true, let after = change.after,
                let status = after.updateStatus, !status.state.isActive
            else { return nil }
            let message = cluster?.updateText(of: after) ?? status.message
            return .notify("\(after.name): \(message)".safe)
        }
    }
}

extension RolloutTrackers {
    /// The start of the window title that shows rollout progress, such as `web 4/10 · `.
    ///
    /// The text is empty when there is no rollout.
    fileprivate var titleText: String {
        var open: [RolloutTracker] = []
        for tracker in trackers.values {
            guard let state = tracker.state, state.isActive || state.isPaused,
                !Workload(of: tracker.service.spec).exits
            else { continue }
            open.append(tracker)
        }
        if open.count > 1 { return "\(open.count) rollouts · " }
        guard let only = open.first else { return "" }
        let isPaused = only.state?.isPaused == true
        let message = isPaused ? "paused" : "\(only.count(.up))/\(only.count)"
        return "\(only.service.name) \(message) · "
    }
}
