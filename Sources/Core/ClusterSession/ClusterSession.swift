package import Basics
package import SwarmModel
package import UncheckedWrites

/// The interface that the console and the stack commands use to access an embedded or real cluster.
package protocol ClusterSession: ClusterWriter {
    /// Returns the latest snapshot.
    func snapshot() async -> ClusterSnapshot

    /// Streams snapshots, buffering only the latest.
    ///
    /// A slow reader skips snapshots and never blocks the cluster.
    func snapshots() async -> AsyncStream<ClusterSnapshot>

    /// Resolves an image tag in its registry, using the user's registry login if there is one.
    ///
    /// - Returns: `nil` if this cluster's images do not come from a registry.
    /// - Throws: an error if the registry does not resolve the tag.
    func resolveImage(_ image: String) async throws(EngineError) -> ResolvedImage?

    /// Resolves an image tag as the docker CLI does, using credentials only if the options send
    /// them.
    ///
    /// - Throws: docker's warning if the registry does not resolve the tag, or an error if the
    ///   credentials are unavailable.
    func resolveImage(
        _ image: String,
        options: RequestOptions
    ) async throws(EngineError) -> ResolvedImage?

    /// Whether an image's registry is known to deny access, with the user's login or without any.
    func isDenied(_ image: ImageReference, withLogin: Bool) async -> Bool

    /// Looks up a network that snapshots do not list, such as `host` or an engine's local network.
    ///
    /// - Returns: `nil` if no network has that name.
    /// - Throws: an error if the lookup fails.
    func network(called name: String) async throws(EngineError) -> FoundNetwork?

    /// Returns whether a secret contains these bytes.
    ///
    /// Secrets cannot be read back, but the managers can compare them.
    ///
    /// - Returns: `nil` if this cluster cannot compare secrets.
    func holds(_ data: [UInt8], in secret: Secret) async -> Bool?

    /// Streams the log lines of a task or service in batches, oldest first.
    ///
    /// The stream ends when the reader stops or, without `follow`, after the last line.
    func logs(_ request: LogRequest) async -> AsyncStream<[LogLine]>

    /// Returns an object as indented Engine API JSON, or `nil` if it no longer exists.
    func json(of reference: ObjectReference) async -> String?

    /// Returns the response to `GET /swarm` as indented JSON, or `nil` if it is unavailable.
    func swarmJSON() async -> String?

    /// Returns the events that the engine still keeps, oldest first.
    func pastEvents(since start: WallTime) async -> [EngineEvent]

    /// Returns the embedded DNS server's response to a query from a task's container.
    ///
    /// - Throws: an error if the container does not exist or this cluster does not support DNS
    ///   queries.
    func resolve(_ query: NameQuery) async throws(EngineError) -> NameAnswer

    /// Forecasts the result of commands without running them.
    ///
    /// Runs concurrently with the cluster and ends early if the calling task is canceled.
    ///
    /// - Throws: an error if this cluster does not support forecasts.
    func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast

    /// Forecasts the result of a multi-step operation without running it.
    ///
    /// Concurrency and cancellation work as in ``forecast(_:)``.
    ///
    /// - Throws: an error if this cluster does not support forecasts.
    func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast

    /// Explains why a task is pending or was placed on its node, or where a service's next replica
    /// would go.
    ///
    /// - Throws: an error if the object does not exist or this cluster cannot explain placement.
    func placement(of question: PlacementQuestion) async throws(EngineError) -> PlacementReport

    /// Pauses or resumes the cluster's clock, or changes its speed.
    ///
    /// - Throws: an error on a live cluster, which runs in real time.
    func setClock(_ clock: ClockState) async throws(EngineError)

    /// Unlocks the engine that the session is attached to (LCK-3).
    ///
    /// - Throws: an error if the key is wrong or the engine is not locked.
    func unlock(key: String) async throws(EngineError)

    /// Advances a simulated cluster's clock by one step.
    ///
    /// The clock is paused before and after the step.
    ///
    /// - Throws: an error if no events are left or the cluster is live.
    func step(_ step: ClockStep) async throws(EngineError)

    /// Rewinds a simulated cluster to an earlier time and continues from there.
    ///
    /// - Returns: the location where the abandoned timeline is saved, or `nil` if it is not saved.
    /// - Throws: an error if the time is outside the retained history or the cluster is live.
    func branch(at moment: Moment) async throws(EngineError) -> String?

    /// Seeks to another position in a recording.
    ///
    /// - Throws: an error if this session is not a recording.
    func seek(_ target: ReplaySeek) async throws(EngineError)

    /// The check that allows or rejects every write to this cluster and its nodes.
    var writeGate: WriteGate { get async }

    /// Returns a session whose writes `gate` must allow.
    ///
    /// Use that session instead of this one.
    func restricted(by gate: WriteGate) async -> any ClusterSession

    /// Ends the session.
    ///
    /// Every acknowledged change is on disk when this method returns.
    func close() async
}

extension ClusterSession {
    package var writeGate: WriteGate { .open }

    /// The default implementation ignores `gate`, which suits sessions that cannot write, such as
    /// recordings.
    package func restricted(by gate: WriteGate) async -> any ClusterSession { self }

    package func resolveImage(_ image: String) async throws(EngineError) -> ResolvedImage? { nil }

    package func resolveImage(
        _ image: String,
        options: RequestOptions
    ) async throws(EngineError) -> ResolvedImage? {
        try await resolveImage(image)
    }

    package func swarmJSON() async -> String? { nil }

    package func pastEvents(since start: WallTime) async -> [EngineEvent] { [] }

    /// The default implementation fails, because in a simulated cluster the user must name the
    /// manager to unlock.
    package func unlock(key: String) async throws(EngineError) {
        throw EngineError(status: 501, message: "specify the manager to unlock: unlock NODE KEY")
    }

    /// The default implementation fails, because a real engine answers DNS queries only from its
    /// own containers.
    package func resolve(_ query: NameQuery) async throws(EngineError) -> NameAnswer {
        throw EngineError(
            status: 501,
            message: "DNS queries are supported only in a simulated cluster"
        )
    }

    package func seek(_ target: ReplaySeek) async throws(EngineError) {
        throw EngineError(status: 501, message: "seeking is supported only in a recording")
    }

    package func step(_ step: ClockStep) async throws(EngineError) {
        throw EngineError(
            status: 501,
            message: "the clock of a live cluster cannot be changed"
        )
    }

    package func branch(at moment: Moment) async throws(EngineError) -> String? {
        throw EngineError(
            status: 501,
            message: "the clock of a live cluster cannot be changed"
        )
    }

    package func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast {
        throw EngineError(status: 501, message: "this cluster does not support forecasts")
    }

    package func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast {
        throw EngineError(status: 501, message: "this cluster does not support forecasts")
    }

    package func placement(
        of question: PlacementQuestion
    ) async throws(EngineError) -> PlacementReport {
        throw EngineError(status: 501, message: "this cluster cannot explain task placement")
    }
}
