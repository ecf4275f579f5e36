package import Basics
import SwarmModel
package import SwarmStore

/// The result of one request of a probe.
package struct ProbeSample: Hashable, Sendable {
    package enum Failure: Hashable, Sendable {
        /// No connection was established.
        case refused
        /// The connection broke before the response was complete.
        case reset
        case timeout
        case status(Int)
    }

    package var sent: Moment
    package var latency: Duration
    package var isKeptAlive: Bool
    package var failure: Failure?
    /// The error of a failed connection.
    package var reason: String?

    package init(
        sent: Moment,
        latency: Duration,
        isKeptAlive: Bool = false,
        failure: Failure? = nil,
        reason: String? = nil
    ) {
        self.sent = sent
        self.latency = latency
        self.isKeptAlive = isKeptAlive
        self.failure = failure
        self.reason = reason
    }
}

/// The requests of a probe over time, and the task events that can explain its failures.
package struct ProbeLog: Sendable {
    /// The requests that ended within a quarter of a second.
    package struct Bucket: Hashable, Sendable {
        package let start: Moment
        package fileprivate(set) var succeeded = 0
        package fileprivate(set) var failed = 0
        /// The highest latency of a successful request.
        package fileprivate(set) var slowest = Duration.zero
    }

    /// Failures that are less than a second apart.
    package struct Burst: Sendable {
        /// When the first request failed, and when the last one did.
        package let start: Moment
        package fileprivate(set) var end: Moment
        /// When the last of the failed requests was sent.
        fileprivate(set) var lastSent: Moment
        package fileprivate(set) var failures: [ProbeSample.Failure: Int] = [:]
        /// The likely causes, starting with the most likely.
        ///
        /// It is empty if the evidence is too weak.
        package fileprivate(set) var causes: [ProbeCause] = []

        package var count: Int { failures.values.reduce(0, +) }

        /// Whether more than half of the failures match.
        ///
        /// Any update can add a few failures of another kind, which must not decide the cause.
        func isMostly(_ matches: (ProbeSample.Failure) -> Bool) -> Bool {
            failures.filter { matches($0.key) }.values.reduce(0, +) * 2 > count
        }
    }

    private static let bucketLength = Duration.milliseconds(250)
    /// The number of buckets and bursts to keep.
    ///
    /// The totals include those that were dropped.
    private static let limit = (buckets: 14_400, bursts: 1_000)
    /// How long after a burst an engine may still report the task event that caused it.
    private static let lateness = Duration.seconds(30)

    package private(set) var buckets: [Bucket] = []
    package private(set) var bursts: [Burst] = []
    package private(set) var succeeded = 0
    package private(set) var failed = 0
    package private(set) var failedKeptAlive = 0
    /// The failures before the first success, which the change cannot have caused.
    package private(set) var failedBeforeStart = 0
    package private(set) var lastFailure: ProbeSample?
    package private(set) var slowest = Duration.zero
    /// Whether old tasks are still stopping, or a recent burst is still going on.
    package private(set) var expectsFailures = false
    private var totalLatency = Duration.zero
    private var events: TaskEvents

    /// - Parameter port: The port of the probed address. Services that publish it are preferred as
    ///   causes.
    package init(port: Int) { events = TaskEvents(port: port) }

    package var meanLatency: Duration { totalLatency / max(1, succeeded) }

    /// Counts the requests that have ended since that time.
    package func requests(since time: Moment) -> (succeeded: Int, failed: Int) {
        buckets.reversed().prefix { $0.start >= time }.reduce((0, 0)) {
            ($0.0 + $1.succeeded, $0.1 + $1.failed)
        }
    }

    /// Adds requests in the order in which they ended, and the task changes since the last call.
    package mutating func record(_ samples: [ProbeSample], in store: Store, now: Moment) {
        events.record(store, now: now, keeping: Self.lateness * 4)
        for sample in samples { add(sample) }
        expectsFailures =
            events.hasStoppingTask(at: now)
            || bursts.last.map { now - $0.end < .seconds(1) && now - $0.start < Self.lateness }
                == true
        for index in bursts.indices.reversed() {
            guard now - bursts[index].start < Self.lateness else { break }
            bursts[index].causes = events.causes(of: bursts[index], now: now)
        }
    }

    private mutating func add(_ sample: ProbeSample) {
        if sample.failure != nil { lastFailure = sample }
        if succeeded == 0, sample.failure != nil { return failedBeforeStart += 1 }
        let end = sample.sent + sample.latency
        if buckets.last.map({ end - $0.start >= Self.bucketLength }) ?? true {
            buckets.append(Bucket(start: end))
            if buckets.count > Self.limit.buckets { buckets.removeFirst(Self.limit.buckets / 10) }
        }
        let last = buckets.count - 1
        guard let failure = sample.failure else {
            succeeded = succeeded + 1
            totalLatency = totalLatency + sample.latency
            slowest = max(slowest, sample.latency)
            buckets[last].succeeded += 1
            buckets[last].slowest = max(buckets[last].slowest, sample.latency)
            return
        }
        failed += 1
        failedKeptAlive += sample.isKeptAlive ? 1 : 0
        buckets[last].failed += 1
        // A request that times out was lost when it was sent, not when the probe stopped waiting.
        let moment = failure == .timeout ? sample.sent : end
        if bursts.last.map({ moment - $0.end > .seconds(1) }) ?? true {
            bursts.append(Burst(start: moment, end: moment, lastSent: sample.sent))
            if bursts.count > Self.limit.bursts { bursts.removeFirst() }
        }
        let index = bursts.count - 1
        bursts[index].end = max(bursts[index].end, moment)
        bursts[index].lastSent = max(bursts[index].lastSent, sample.sent)
        bursts[index].failures[failure, default: 0] += 1
    }
}
