import Basics
import SwarmModel

/// A container on a node's engine, from task acceptance until its final status is reported.
struct Container: Codable, Sendable {
    enum Phase: UInt8, Codable, Sendable {
        /// The image is being pulled and the container is being created.
        case preparing
        /// The container is created.
        ///
        /// It stays in this phase while the desired state is `ready`.
        case ready
        /// The container is starting, and its process may not be running yet.
        case starting
        /// The process is running.
        ///
        /// ``runningAt`` is set once it is also healthy.
        case started
        /// The container is stopping, and ``ending`` is in the future.
        case stopping
        /// The container has terminated, but its final status may not be reported yet.
        case ended
    }

    /// How a container terminates or terminated.
    struct Ending: Codable, Sendable {
        var state: TaskState
        var moment: Moment
        var error = ""
        var exitCode: Int32 = 0
        /// Whether the engine ever created a container.
        var hadContainer = true
    }

    let task: TaskID
    /// The seed for all of the container's random values, derived from the task ID.
    let seed: UInt64
    let session: Int32
    /// The index of the image profile, or a negative number if the image does not exist.
    let image: Int32
    /// The container's index in its node's ``NodeSession/containers`` list.
    var place: Int32
    var phase = Phase.preparing
    var desired: TaskState
    /// The ID of the current timer.
    ///
    /// Timers with other IDs are stale.
    var wake: UInt32 = 0
    let acceptedAt: Moment
    let preparingAt: Moment
    @CompactMoment var readyAt: Moment?
    @CompactMoment var startingAt: Moment?
    @CompactMoment var startedAt: Moment?
    @CompactMoment var runningAt: Moment?
    @Boxed var ending: Ending?
    /// The error that prevents the container from starting, or an empty string.
    var startFailure = ""
    var stopGrace: Int64
    /// The stop signal, or `nil` for the default.
    var stopSignal: UInt8?
    /// How the process exits on its own, or `nil` if it keeps running.
    var exit: PlannedExit?
    @Boxed var health: HealthWatch?
    /// The number of requests sent with ``Agents/sendRequests(_:to:now:)``, excluding probes and
    /// background traffic.
    var extraRequests: Int64 = 0
    /// The index of the container's shell command in `Agents.runs`, or `nil` if the image profile
    /// determines the behavior.
    var run: Int32?
    var isReportQueued = false
    /// Whether the status update is held until the node reconnects.
    var isReportHeld = false
    /// The state that a real runtime reported, or `nil` for a simulated container.
    @Boxed var replica: ObservedContainerState?

    struct PlannedExit: Codable, Sendable {
        /// The time of the exit, in nanoseconds since the process started.
        var after: Int64
        var code: Int32
    }

    var isOver: Bool { phase == .stopping || phase == .ended }

    /// The nanoseconds since the process started, or `nil` if it has not started.
    func age(at now: Moment) -> Int64? {
        guard let startedAt, startedAt <= now else { return nil }
        return (now - startedAt).nanoseconds
    }
}

/// The status that a node would report for a container at a given time.
struct ContainerReport {
    var state: TaskState
    var moment: Moment
    var message: String
    var error = ""
    var exitCode: Int32 = 0
    var hasContainer = true
    /// Whether the container already has a later state change scheduled, so that another report
    /// must follow.
    var isPartial = false
}

extension Container {
    /// Returns the container's latest status as of `now`.
    ///
    /// - Source: LIF-6, LIF-7. A failed task keeps the message of its previous state.
    func report(at now: Moment) -> ContainerReport? {
        if let ending, ending.moment <= now { return report(of: ending) }
        var report: ContainerReport?
        if let runningAt, runningAt <= now {
            report = ContainerReport(state: .running, moment: runningAt, message: "started")
            if phase == .stopping { report?.exitCode = -1 }
        } else if let startingAt, startingAt <= now {
            report = ContainerReport(state: .starting, moment: startingAt, message: "starting")
        } else if let readyAt, readyAt <= now {
            report = ContainerReport(state: .ready, moment: readyAt, message: "prepared")
        } else if preparingAt <= now {
            report = ContainerReport(state: .preparing, moment: preparingAt, message: "preparing")
            report?.hasContainer = false
        } else if acceptedAt <= now {
            report = ContainerReport(state: .accepted, moment: acceptedAt, message: "accepted")
            report?.hasContainer = false
        }
        report?.isPartial = newestMoment > now
        return report
    }

    /// The time of the latest transition to preparing, ready or starting, which may be in the
    /// future.
    private var newestMoment: Moment { startingAt ?? readyAt ?? preparingAt }

    private func report(of ending: Ending) -> ContainerReport {
        let message =
            switch ending.state {
            case .complete: "finished"
            case .shutdown: "shutdown"
            default: runningAt != nil ? "started" : startingAt != nil ? "starting" : "preparing"
            }
        return ContainerReport(
            state: ending.state,
            moment: ending.moment,
            message: message,
            error: ending.error,
            exitCode: ending.exitCode,
            hasContainer: ending.hadContainer
        )
    }
}
