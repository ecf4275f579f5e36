import Basics
import ClusterSession
import EngineClient
import Localization
import NodeAccess
import POSIX
import Procedures
import Reports
import SwarmModel
import SwarmStore
import Synchronization

/// The monitoring loop of `skep watch`.
struct WatchRunner {
    var notices: NoticeDelivery

    private static let pause = Duration.seconds(1)
    /// The minimum ratio of sleep time to evaluation time.
    private static let share = 20
    /// The interval for evaluating an unchanged cluster, since some problems expire with time.
    private static let rest = Duration.seconds(15)

    /// Watches until the task is canceled.
    mutating func run(_ session: any ClusterSession) async throws {
        try notices.begin()
        let network = NetworkWatch()
        let progress = notices.progress
        let disks = Mutex(NodeDisks())
        // Both checks use the same login to each node.
        async let _ = NodeEngines.using(session) { engines in
            async let _ = network.run(session, with: engines, progress: progress)
            await engines.watchDisks { node, disk in disks.withLock { $0.note(disk, of: node) } }
        }
        var seen: (snapshot: ClusterSnapshot, time: WallTime)?
        // The state remembers the exits that a low task history limit removes from a snapshot.
        var cluster = await session.stateWithOutages()
        while true {
            let snapshot = await session.snapshot()
            let now = WallTime.now
            let start = ContinuousClock.now
            let isKnown = seen.map { snapshot.looksLike($0.snapshot) && now - $0.time < Self.rest }
            let knownDisks = cluster.disks.findingsVersion
            cluster.disks = disks.withLock { $0 }
            if notices.isDue(at: now) || isKnown != true
                || cluster.disks.findingsVersion != knownDisks
            {
                seen = (snapshot, now)
                _ = cluster.advance(to: snapshot, receivedAt: now)
                let findings = await session.findings(in: &cluster, adding: network.findings)
                try notices.read(findings.all, at: now, exists: findings.knows)
            }
            let cost = ContinuousClock.now - start
            try await notices.deliver(at: now)
            // Evaluate a large cluster less often to limit CPU usage.
            try await Task.sleep(for: max(Self.pause, min(cost * Self.share, .seconds(5))))
        }
    }

    /// Waits for the cluster, and sends an alert while it is unreachable or has no leader.
    ///
    /// - Throws: a connection error on the first run, when it may mean a wrong address.
    mutating func awaitResponse(of target: TargetOptions, isFirstRun: Bool) async throws
        -> any ClusterSession
    {
        var known = ""
        while true {
            let reason: String
            var pause = Self.pause * 5
            do {
                return try await target.open(notices.progress)
            } catch AttachError.noLeader(let report) {
                reason = report.description
            } catch AttachError.locked(let address) {
                reason = AttachError.locked(address).description
            } catch {
                if isFirstRun, known.isEmpty { throw error }
                reason = "\(error)"
                if case AttachError.noShell(_, let failure) = error, failure.problem.isRejection {
                    pause = LoginRecord.pause
                }
            }
            if reason != known { notices.progress.warn("skep: retrying: \(reason)") }
            known = reason
            let silence = Finding.unreachable("the cluster is unreachable", reason)
            let end = ContinuousClock.now + pause
            while ContinuousClock.now < end {
                try notices.read([silence], at: .now)
                try await notices.deliver(at: .now)
                try await Task.sleep(for: Self.pause)
            }
        }
    }
}

extension ClusterSnapshot {
    /// Whether the cluster is unchanged since `other`.
    fileprivate func looksLike(_ other: ClusterSnapshot) -> Bool {
        lostContact == other.lostContact && managers == other.managers
            && store.differences(from: other.store).isEmpty
    }
}
