package import Basics
package import SwarmModel

/// What the engine of its node tells of a task's container, dead or alive.
package struct PostMortem: Hashable, Sendable {
    /// What `docker inspect` says; else why nothing can be had.
    package var container: Result<ContainerRemains, EngineError>
    /// The last lines that it wrote; else why there are none.
    package var log: Result<[String], EngineError>

    package init(
        container: Result<ContainerRemains, EngineError>,
        log: Result<[String], EngineError>
    ) {
        self.container = container
        self.log = log
    }
}

/// The `State` of a container, with the limit that it had.
package struct ContainerRemains: Hashable, Sendable {
    /// One run of its health check.
    package struct Probe: Hashable, Sendable {
        package var end: WallTime?
        package var exitCode: Int64
        package var output: String
    }

    /// `exited`, `running`, `created`.
    package var status: String
    package var exitCode: Int32
    package var wasKilledForMemory: Bool
    /// Why the engine could not start it.
    package var error: String
    package var start: WallTime?
    package var end: WallTime?
    package var memoryLimit: Int64
    /// `healthy`, `unhealthy`, `starting`; empty without a check.
    package var health: String
    package var failingStreak: Int64
    /// The newest one last; the engine keeps five.
    package var probes: [Probe]

    /// Reads what an engine answers.
    ///
    /// - Source: moby: api/types/container/state.go, api/types/container/health.go.
    package init(inspection: JSONValue) {
        let state = inspection["State"] ?? .null
        func time(_ value: JSONValue?) -> WallTime? {
            value?.text.flatMap { $0 == WallTime.zeroText ? nil : WallTime(rfc3339: $0) }
        }
        status = state["Status"]?.text ?? ""
        exitCode = Int32(clamping: state["ExitCode"]?.integer ?? 0)
        wasKilledForMemory = state["OOMKilled"]?.flag ?? false
        error = state["Error"]?.text ?? ""
        start = time(state["StartedAt"])
        end = time(state["FinishedAt"])
        memoryLimit = inspection["HostConfig"]?["Memory"]?.integer ?? 0
        let health = state["Health"]
        self.health = health?["Status"]?.text ?? ""
        failingStreak = health?["FailingStreak"]?.integer ?? 0
        probes = (health?["Log"]?.elements ?? []).map {
            Probe(
                end: time($0["End"]),
                exitCode: $0["ExitCode"]?.integer ?? 0,
                output: $0["Output"]?.text ?? ""
            )
        }
    }

    package var isRunning: Bool { status == "running" || status == "paused" }

    /// How long its process ran; `nil` where it runs, or never did.
    package var lifetime: Duration? {
        guard !isRunning, let start, let end, end >= start else { return nil }
        return end - start
    }
}
