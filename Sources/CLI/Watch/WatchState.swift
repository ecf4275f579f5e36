/// The state that `skep watch` saves in a small file between runs.
struct WatchState: Hashable, Codable, Sendable {
    static let currentVersion = 1

    private(set) var version = currentVersion
    /// The ID of the watched cluster.
    let cluster: String
    var memory = AlertTracker()
    var queue = NoticeQueue()

    init(cluster: String) { self.cluster = cluster }
}
