import Basics
import ContainerShell
import SwarmModel

/// The command of a container that the shell carries out, with the container's files and what it wrote.
///
/// What was written is kept as long as the task.
struct CommandLife: Codable, Sendable {
    let task: TaskID
    /// `nil` once it is over, or the image has taken over.
    var process: ShellProcess?
    var files: FileTree
    var output = CommandOutput()
    @CompactMoment var wakeAt: Moment?
    /// What the cluster is to answer next.
    var question: ShellQuestion?
    var probe: HealthProbe?
    /// Whether its input stays open, though nobody types.
    let hasInput: Bool
    /// What the image does once the command comes to a program that only it has.
    let successor: Successor?
    /// Whether that has happened.
    var isSucceeded = false

    struct Successor: Codable, Sendable {
        var exit: Container.PlannedExit?
        var health: HealthWatch?
    }
}

/// The health check of a container whose command the shell carries out: another command in it.
///
/// - Source: AGT-26; the engine's own monitor for start period, retries and timeout.
struct HealthProbe: Codable, Sendable {
    let words: [String]
    let interval: Int64
    let timeout: Int64
    let startPeriod: Int64
    let startInterval: Int64
    let retries: Int

    var process: ShellProcess?
    var question: ShellQuestion?
    /// When it begins, goes on, or is given up.
    var nextAt: Moment
    @CompactMoment var wakeAt: Moment?
    @CompactMoment var deadline: Moment?
    var streak = 0
    var health = ContainerHealth.starting

    /// The longest pause, so that the moment after it is later and not before all others.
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

    /// The container runs: the first probe comes after a pause.
    mutating func begin(at moment: Moment) {
        nextAt = moment + .nanoseconds(pause(at: moment, since: moment))
    }

    /// How long it rests before it asks again.
    private func pause(at moment: Moment, since start: Moment) -> Int64 {
        let isStarting = health == .starting && (moment - start).nanoseconds < startPeriod
        return isStarting && startInterval > 0 ? startInterval : interval
    }

    /// Notes what a probe ended with.
    mutating func finish(_ isWell: Bool, at moment: Moment, startedAt: Moment) {
        process = nil
        question = nil
        wakeAt = nil
        deadline = nil
        let isStarting = health == .starting && (moment - startedAt).nanoseconds < startPeriod
        if isWell {
            streak = 0
            health = .healthy
        } else if !isStarting {
            streak += 1
            if streak >= retries { health = .unhealthy }
        }
        nextAt = moment + .nanoseconds(pause(at: moment, since: startedAt))
    }

    /// When something is to be done about it; `nil` while it waits for an answer only.
    var due: Moment {
        guard process != nil else { return nextAt }
        let deadline = deadline ?? nextAt
        return question == nil ? min(wakeAt ?? deadline, deadline) : deadline
    }
}
