import Basics
import ContainerShell
import SwarmModel

/// A container command that the simulated shell runs, with the container's files and output.
///
/// The output is kept as long as the task exists.
struct ContainerCommandState: Codable, Sendable {
    let task: TaskID
    /// The shell process, or `nil` after it exits or the image's program replaces it.
    var process: ShellProcess?
    var files: FileTree
    var output = CommandOutput()
    @CompactMoment var wakeAt: Moment?
    /// The request to the cluster, such as a DNS lookup, that the command is waiting on.
    var question: ShellQuestion?
    var probe: HealthProbe?
    /// Whether stdin stays open even though no input arrives.
    let hasInput: Bool
    /// The image's behavior, which applies once the command runs a program that only the image
    /// provides.
    let successor: Replacement?
    /// Whether the image's program has replaced the command.
    var isSucceeded = false

    struct Replacement: Codable, Sendable {
        var exit: Container.PlannedExit?
        var health: HealthWatch?
    }
}

/// The health check of a container that runs a simulated command.
///
/// The check is a second command in the container.
///
/// - Source: AGT-26, and the engine's health monitor for the start period, retries and timeout.
struct HealthProbe: Codable, Sendable {
    let words: [String]
    let interval: Int64
    let timeout: Int64
    let startPeriod: Int64
    let startInterval: Int64
    let retries: Int

    var process: ShellProcess?
    var question: ShellQuestion?
    /// When the next probe starts.
    var nextAt: Moment
    @CompactMoment var wakeAt: Moment?
    @CompactMoment var deadline: Moment?
    var streak = 0
    var health = ContainerHealth.starting
    /// The output of the probe that is running.
    var output: [UInt8]?
    /// The most recent probes, or `nil` before the first one ends.
    var log: [HealthRecord.Probe]?

    /// The maximum interval or timeout in nanoseconds, which keeps time arithmetic from
    /// overflowing.
    private static let longest: Int64 = 1 << 60

    init(_ check: HealthConfig) {
        words =
            check.test.first == "CMD-SHELL"
            ? ["/bin/sh", "-c"] + check.test.dropFirst() : Array(check.test.dropFirst())
        interval = min(max(1_000_000, check.interval.nanoseconds), Self.longest)
        timeout = min(max(1_000_000, check.timeout.nanoseconds), Self.longest)
        startPeriod = check.startPeriod.nanoseconds
        startInterval = min(check.startInterval.nanoseconds, Self.longest)
        retries = max(1, check.retries)
        nextAt = .zero
    }

    /// Schedules the first probe after the container starts.
    mutating func begin(at moment: Moment) {
        nextAt = moment + .nanoseconds(pause(at: moment, since: moment))
    }

    /// The delay before the next probe, in nanoseconds.
    private func pause(at moment: Moment, since start: Moment) -> Int64 {
        let isStarting = health == .starting && (moment - start).nanoseconds < startPeriod
        return isStarting && startInterval > 0 ? startInterval : interval
    }

    /// Records the result of a probe.
    ///
    /// `code` is `nil` if the probe exceeded the timeout.
    mutating func finish(_ code: Int32?, at moment: Moment, startedAt: Moment, epoch: WallTime) {
        let result = HealthRecord.Probe(
            start: epoch + ((deadline ?? moment) - .zero) + .nanoseconds(-timeout),
            end: epoch + (moment - .zero),
            exitCode: code,
            bytes: output ?? [],
            timeout: .nanoseconds(timeout)
        )
        log = ((log ?? []) + [result]).suffix(HealthRecord.logLength)
        output = nil
        process = nil
        question = nil
        wakeAt = nil
        deadline = nil
        let isStarting = health == .starting && (moment - startedAt).nanoseconds < startPeriod
        if code == 0 {
            streak = 0
            health = .healthy
        } else if !isStarting {
            streak += 1
            if streak >= retries { health = .unhealthy }
        }
        nextAt = moment + .nanoseconds(pause(at: moment, since: startedAt))
    }

    mutating func add(_ written: ShellOutput) {
        let all = (output ?? []) + written.out + written.error
        output = Array(all.prefix(HealthRecord.Probe.outputLimit + 1))
    }

    /// When the probe next starts, resumes or times out.
    var due: Moment {
        guard process != nil else { return nextAt }
        let deadline = deadline ?? nextAt
        return question == nil ? min(wakeAt ?? deadline, deadline) : deadline
    }
}
