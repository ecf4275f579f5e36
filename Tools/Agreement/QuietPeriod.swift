import Basics

/// Detects that a cluster has stopped changing.
///
/// The period is measured on the cluster's clock, so a slow machine cannot shorten it.
struct QuietPeriod {
    private let length: Duration
    private let cluster: TestCluster
    private var last: (state: [String], since: WallTime)?

    init(_ length: Duration, on cluster: TestCluster) {
        self.length = length
        self.cluster = cluster
    }

    /// Reads the state once, and returns whether it has been the same for the whole period.
    ///
    /// `read` returns `nil` while the cluster is changing or does not respond.
    mutating func hasElapsed(reading read: () throws -> [String]?) rethrows -> Bool {
        // Requests fail during a leader election.
        let start = try? cluster.now
        guard let state = try read(), let start else {
            last = nil
            return false
        }
        if let last, last.state == state { return start - last.since >= length }
        last = (try? cluster.now).map { (state, $0) }
        return false
    }
}
