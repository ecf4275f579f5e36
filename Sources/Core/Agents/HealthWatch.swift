import Basics
import ContainerShell
import SwarmModel

/// A container's health status, as the engine reports it.
package enum ContainerHealth: String, Hashable, Codable, Sendable {
    /// The container has no health check, or the check is disabled.
    case none
    case starting, healthy, unhealthy
}

/// The health timeline of a container, computed instead of probed.
///
/// A simulated application is deterministic, so the probe that changes its status can be computed,
/// and a healthy container costs nothing. Times are in nanoseconds since the process started.
///
/// - Source: AGT-26, and the engine's health monitor for the start period, retries and timeout.
struct HealthWatch: Hashable, Codable, Sendable {
    static let never = ProbeSchedule.never
    /// The time that an engine takes to run a command that exits at once.
    private static let execTime: Int64 = 50_000_000
    private static let catalogFailure = "(simulated) the application did not pass the health check"

    private(set) var schedule: ProbeSchedule
    private let retries: Int64
    /// The number of the first probe after the start period.
    ///
    /// Earlier failures do not count toward the retries until a probe has succeeded.
    private var firstCounting: Int64 = 1
    /// The number of the first probe that succeeds, or ``never``.
    private let firstHealthy: Int64
    private let failure: HealthBehavior.Failure?
    private let requestsPerSecond: Double
    /// The number of the first probe after the application fails permanently, or ``never``.
    private(set) var firstFailing: Int64
    /// The result of every probe, or `nil` if the probes examine the application.
    private let fixedResult: IsolatedRun?

    /// - Parameters:
    ///   - config: the container's effective interval, timeout, retries and start period.
    ///   - profile: the application's health behavior and request rate.
    ///   - isBreakable: whether the application can fail with this environment.
    ///   - probeTime: the response time for a probe, in nanoseconds.
    ///   - fixedResult: the result of every probe, which overrides the application's health.
    init(
        _ config: HealthConfig,
        profile: ImageProfile,
        isBreakable: Bool,
        probeTime: Int64,
        fixedResult: IsolatedRun? = nil
    ) {
        let timeout = config.timeout.nanoseconds
        let behavior = profile.health
        let responds = !behavior.isNeverHealthy && probeTime < timeout
        var up = responds ? behavior.healthyAfter.nanoseconds : Self.never
        var probeTime = probeTime
        if let fixedResult {
            up = fixedResult.exitCode == 0 ? 0 : Self.never
            probeTime = Self.execTime + min(fixedResult.duration.nanoseconds, Self.never / 4)
        }
        self.fixedResult = fixedResult
        failure = isBreakable ? behavior.failure : nil
        requestsPerSecond = profile.requestsPerSecond
        retries = max(1, Int64(config.retries))
        schedule = ProbeSchedule(config, length: min(probeTime, timeout))
        firstHealthy = schedule.first(from: up)
        firstFailing = Self.never
        firstFailing = firstFailingProbe(from: 1, extra: 0)
        if firstHealthy < min(firstFailing, schedule.earlyProbes) {
            // The start interval no longer applies once the container is healthy.
            schedule.earlyProbes = firstHealthy
            firstFailing = firstFailingProbe(from: 1, extra: 0)
        }
        firstCounting = schedule.first(from: config.startPeriod.nanoseconds)
    }

    /// The number of requests served by `time`: health probes, background traffic and `extra`
    /// client requests.
    func requests(by time: Int64, extra: Int64) -> Int64 {
        schedule.startedCount(by: time) + Self.background(requestsPerSecond, time) + extra
    }

    /// The number of background requests that a container has received by `time`.
    static func background(_ perSecond: Double, _ time: Int64) -> Int64 {
        Int64((perSecond * Double(max(0, time)) / 1e9).rounded(.down))
    }

    /// Whether the application is healthy at `time`, after `extra` external requests.
    func isHealthy(at time: Int64, extra: Int64) -> Bool {
        switch failure {
        case .afterTime(let limit): time < limit.nanoseconds
        case .afterRequests(let limit): requests(by: time, extra: extra) <= limit
        case nil: true
        }
    }

    /// Records that a total of `extra` external requests have arrived by `time`.
    mutating func record(extraRequests extra: Int64, at time: Int64) {
        let next = schedule.startedCount(by: time) + 1
        guard case .afterRequests = failure, firstFailing >= next else { return }
        firstFailing = firstFailingProbe(from: next, extra: extra)
    }

    /// The first probe at or after `from` that finds the application broken.
    private func firstFailingProbe(from: Int64, extra: Int64) -> Int64 {
        switch fixedResult == nil ? failure : nil {
        case .afterTime(let time): schedule.first(from: time.nanoseconds)
        case .afterRequests(let limit): firstProbe(beyond: limit, from: from, extra: extra)
        case nil: Self.never
        }
    }

    /// The first probe at or after `from` at which the request count exceeds the limit.
    ///
    /// The count only increases, so binary search works.
    private func firstProbe(beyond limit: Int64, from: Int64, extra: Int64) -> Int64 {
        func isBeyond(_ probe: Int64) -> Bool {
            let before = Self.background(requestsPerSecond, schedule.start(of: probe))
            return probe + before + extra > limit
        }
        let farthest = Self.never / (schedule.interval + schedule.length)
        let high = min(max(from, limit + 1), farthest)
        guard from <= high, isBeyond(high) else { return Self.never }
        return (from..<high).partitioningIndex(where: isBeyond)
    }

    /// When the first successful probe ends, or ``never`` if the container becomes unhealthy first.
    var healthyAt: Int64 {
        isEverHealthy ? schedule.end(of: firstHealthy) : Self.never
    }

    /// When the container becomes unhealthy, or ``never`` if it stays healthy.
    var unhealthyAt: Int64 { schedule.end(of: unhealthyProbe) }

    private var isEverHealthy: Bool {
        firstHealthy < firstFailing && firstHealthy < firstCounting + retries
    }

    private var unhealthyProbe: Int64 {
        if isEverHealthy {
            return firstFailing >= Self.never ? Self.never : firstFailing + retries - 1
        }
        return firstCounting + retries - 1
    }

    func health(at time: Int64) -> ContainerHealth {
        if time >= unhealthyAt { return .unhealthy }
        return time >= healthyAt ? .healthy : .starting
    }

    /// The number of consecutive failed probes at `time` that count toward the retries.
    func failingStreak(at time: Int64) -> Int64 {
        let ended = schedule.endedCount(by: time)
        let first = isEverHealthy && ended >= firstHealthy ? firstFailing : firstCounting
        if ended >= firstHealthy, ended < firstFailing, isEverHealthy { return 0 }
        return max(0, ended - first + 1)
    }

    /// The probes that have ended by `time`.
    ///
    /// Returns `nil` while the image catalog makes the probes pass, because they have no output.
    func record(at time: Int64, startedAt: WallTime) -> HealthRecord? {
        let ended = max(0, min(schedule.endedCount(by: time), unhealthyProbe))
        if fixedResult == nil, ended == 0 || isHealthy(ended) { return nil }
        let log = (max(0, ended - Int64(HealthRecord.logLength))..<ended).map { index in
            let start = startedAt + .nanoseconds(schedule.start(of: index + 1))
            let end = start + .nanoseconds(schedule.length)
            guard let fixedResult else {
                let (code, output) =
                    isHealthy(index + 1) ? (Int32(0), "") : (1, Self.catalogFailure)
                return HealthRecord.Probe(start: start, end: end, exitCode: code, output: output)
            }
            return HealthRecord.Probe(
                start: start,
                end: end,
                exitCode: fixedResult.exitCode,
                bytes: fixedResult.output,
                timeout: fixedResult.duration
            )
        }
        let streak = Int(min(failingStreak(at: time), retries))
        return HealthRecord(status: health(at: time).rawValue, failingStreak: streak, log: log)
    }

    /// Whether the probe with this number succeeds.
    func isHealthy(_ probe: Int64) -> Bool { probe >= firstHealthy && probe < firstFailing }
}

extension ProbeSchedule {
    /// Creates the schedule of a health check whose probes take `length` nanoseconds each.
    ///
    /// During the start period, probes use the start interval if one is set.
    fileprivate init(_ config: HealthConfig, length: Int64) {
        self.length = length
        interval = max(1_000_000, config.interval.nanoseconds)
        startInterval = max(1_000_000, config.startInterval.nanoseconds)
        let period = config.startPeriod.nanoseconds
        let isShortened = config.startInterval > .zero && period > 0
        earlyProbes = isShortened ? (period - 1) / (startInterval + length) + 1 : 0
    }
}
