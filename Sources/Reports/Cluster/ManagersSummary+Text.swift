import ClusterSession
import Localization
import SwarmModel

extension ManagersSummary {
    /// A summary such as `3 managers · tolerates 1 failure`.
    package var text: String {
        let count = Amount.count(total, "manager")
        return hasQuorum
            ? localized("\(count) · tolerates \(failures)") : localized("\(count) · NO QUORUM")
    }

    /// A summary such as `3 managers, 3 reachable, tolerates 1 failure`.
    package var sentence: String {
        let count = Amount.count(total, "manager")
        guard hasQuorum else { return localized("\(count), \(reachable) reachable, NO QUORUM") }
        return localized("\(count), \(reachable) reachable, tolerates \(failures)")
    }

    private var failures: String {
        tolerance == 0 ? localized("no failures") : Amount.count(tolerance, "failure", "failures")
    }
}
