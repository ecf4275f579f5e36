import Basics
import ClusterSession
import Operations
import SwarmModel

/// How far a rollout is: everything the rollout screen says, for one moment.
///
/// - Source: UPD-14 to UPD-52.
struct RolloutProgress: Sendable {
    let tracker: RolloutTracker
    let now: Moment
    /// The time from creation to running that is usual in this rollout.
    let medianSpan: Duration?
    let standstill: RolloutTracker.Standstill?

    /// Reads a rollout off a service and its tasks alone, or off what a tracker has remembered.
    init(service: Service, tasks: [SwarmTask], now: Moment, tracker: RolloutTracker? = nil) {
        self.init(tracker: tracker ?? RolloutTracker(service: service, tasks: tasks), now: now)
    }

    /// Of the rollout that is under way, as the cluster has it now; `nil` if none is.
    init?(underWay service: Service, in cluster: ClusterState) {
        guard service.updateStatus?.state.isActive == true else { return nil }
        let isSampled = !cluster.snapshot.source.isEmbedded
        self.init(
            tracker: RolloutTracker(
                service: service,
                in: cluster.store,
                nodeNames: cluster.nodeNames,
                isSampled: isSampled
            ),
            now: cluster.snapshot.now
        )
    }

    init(tracker: RolloutTracker, now: Moment, in cluster: ClusterState? = nil) {
        standstill = tracker.standstill(at: cluster?.known(upTo: now) ?? now)
        self.tracker = tracker
        self.now = now
        medianSpan = tracker.spans.isEmpty ? nil : tracker.spans.sorted()[tracker.spans.count / 2]
    }

    var config: UpdateConfig { tracker.config }
    var total: Int { tracker.count }
    var up: Int { tracker.count(.up) }
    var working: Int { tracker.count(.working) + tracker.count(.blocked) }
    /// Why the next task does not come to run; `nil` unless the rollout stands for it.
    var obstacle: String? {
        guard tracker.isBlocked else { return nil }
        if let task = tracker.stranded.first, let node = task.node.map(tracker.name(of:)) {
            return task.isCutOff
                ? localized("Swarm waits for a new task on \(node), which is down")
                : localized("Swarm waits for a new task on \(node) that it has given up itself")
        }
        let place = tracker.places.first { tracker.slot(at: $0)?.stage == .blocked }
        return place.flatMap { tracker.slot(at: $0)?.new?.error }
    }
    var isActive: Bool { tracker.state?.isActive == true }
    /// Whether it stands still by its own knobs.
    var isHeld: Bool { tracker.service.spec.isPausedByOperator }
    /// Slots that still need their first running new task.
    var remaining: Int { total - up }

    /// What lets a rollout go on that stands.
    var waysOut: LocalizedText? {
        guard let obstacle else { return nil }
        let startsFirst = config.order == .startFirst
        // A global service has its task on each node, and a new one does not help the old ones.
        var ways: [LocalizedText] = tracker.service.isGlobal ? [] : ["one more node"]
        // A stranded task ends when its node is back or removed, but as a failure of the update.
        if !tracker.stranded.isEmpty { ways = ["a forced update"] }
        if tracker.kind == .update, tracker.service.previousSpec != nil {
            ways.insert("a rollback", at: 0)
        }
        if obstacle.contains("max replicas per node") {
            ways.append(startsFirst ? "a higher limit with stop-first" : "a higher limit")
        } else if obstacle.contains("insufficient resources") {
            ways.append(
                startsFirst ? "smaller reservations with stop-first" : "smaller reservations"
            )
        } else if obstacle.contains("port already in use"), startsFirst {
            ways.append("stop-first")
        }
        return "what helps: \(ways.map { localized($0) }.joined(separator: ", "))"
    }

    /// Why it stands and what helps, in one line; `nil` if it does not.
    var standstillWords: String? {
        switch standstill {
        case .blocked: obstacle.flatMap { why in waysOut.map { "\(why); \(localized($0))" } }
        case .lostTask:
            localized("all are new; Swarm waits for a task that was lost, until the next update")
        case .abandoned:
            localized("no task is left to update: Swarm leaves the state so until the next update")
        case nil: nil
        }
    }

    /// The number of failures that makes the updater act; `nil` if it never does (UPD-30, UPD-33).
    var failuresToAct: Int? {
        guard config.failureAction != .continue, config.maxFailureRatio < 1, total > 0 else {
            return nil
        }
        let dirty = tracker.dirtyCount > 0 ? tracker.dirtyCount : total
        let guess = Int((Float(dirty) * config.maxFailureRatio).rounded(.down))
        return (max(1, guess - 1)...guess + 2).first {
            Float($0) / Float(dirty) > config.maxFailureRatio
        }
    }

    /// How many failures are known; at least so many where the swarm has forgotten some.
    var failures: (count: Int, isLeast: Bool) {
        let seen = tracker.failures.count
        guard config.failureAction == .pause, tracker.state?.isPaused == true,
            let needed = failuresToAct, seen < needed
        else {
            return (seen, false)
        }
        return (needed, true)
    }

    /// Which batch of slots is at work, and how many there are; `nil` when all go at once.
    var batch: (current: Int, count: Int)? {
        guard isActive, !tracker.isBlocked, config.parallelism > 0, remaining > 0 else {
            return nil
        }
        let width = Int(clamping: config.parallelism)
        let dirty = max(tracker.dirtyCount, remaining)
        let count = (dirty + width - 1) / width
        return count > 1 ? (min((dirty - remaining) / width + 1, count), count) : nil
    }

    /// How long it will still take, by the slots that are done.
    var estimate: Duration? {
        guard isActive, !isHeld, standstill == nil else { return nil }
        if let end = tracker.completesAt { return max(.zero, end - now) }
        guard let span = medianSpan else { return nil }
        let width = config.parallelism == 0 ? total : Int(clamping: config.parallelism)
        let rounds = (remaining + width - 1) / max(1, width)
        return (span + config.delay) * rounds + tracker.watch
    }

    /// How long the rollout has taken so far, or took.
    var elapsed: Duration? {
        guard tracker.state != nil, let start = tracker.startedAt else { return nil }
        return (tracker.service.updateStatus?.completedAt ?? now) - start
    }

    /// The rows of some places, in order.
    func rows(_ range: Range<Int>) -> [RolloutRow] {
        tracker.places[range.clamped(to: 0..<tracker.places.count)].compactMap { place in
            tracker.slot(at: place).map { RolloutRow($0, reading: self) }
        }
    }

    /// The first place that is being worked on, or has failed; the place after the last one up.
    var firstActivePlace: Int? {
        tracker.places.firstIndex {
            guard let stage = tracker.slot(at: $0)?.stage else { return false }
            return stage == .working || stage == .blocked || stage == .failed
        }
    }
}

extension ClusterState {
    /// Up to when it is known that nothing has happened: silence of a lost engine says nothing.
    func known(upTo now: Moment) -> Moment { snapshot.lostContact == nil ? now : snapshot.now }
}
