import UncheckedWrites
package import Basics
package import ClusterSession
package import SwarmModel
import SwarmWorld

/// A session with a cluster that runs in this process.
package struct HostSession: ClusterSession {
    package let host: ClusterHost
    package private(set) var writeGate = WriteGate.open

    package init(_ host: ClusterHost) { self.host = host }

    package func restricted(by gate: WriteGate) async -> any ClusterSession {
        var session = self
        session.writeGate = gate
        return session
    }

    package func snapshot() async -> ClusterSnapshot { await host.snapshot() }

    package func snapshots() async -> AsyncStream<ClusterSnapshot> { await host.snapshots() }

    package func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        try await perform(command, via: nil)
    }

    package func perform(
        _ command: ClusterCommand,
        via node: NodeID?
    ) async throws(EngineError) -> CommandOutcome {
        switch command {
        // Read-only mode allows simulated HTTP requests, because they are traffic rather than
        // changes.
        case .request, .sendRequests: break
        default: try writeGate.check()
        }
        let outcome = try await host.perform(command, via: node)
        if host.hasRealReplicas { await host.replicas?.complete(command) }
        return outcome
    }

    /// Streams log lines without buffering them.
    ///
    /// They are generated when the reader requests the next batch.
    package func logs(_ request: LogRequest) async -> AsyncStream<[LogLine]> {
        if let replicas = await host.replicas { return replicas.logs(request) }
        let reader = LogReader(request, host: host)
        return AsyncStream { await reader.next() }
    }

    package func json(of reference: ObjectReference) async -> String? {
        ObjectJSON(await host.snapshot()).text(of: reference)
    }

    /// Applies a JSON edit as an ordinary command, because the specs of a cluster in this process
    /// contain only fields that skep models.
    package func changeSpec(
        of reference: ObjectReference,
        version: UInt64,
        by edit: SpecEdit
    ) async throws(EngineError) -> CommandOutcome {
        guard let object = await json(of: reference) else {
            throw EngineError(status: 404, message: "the object no longer exists")
        }
        return try await perform(edit.command(for: reference, version: version, in: object))
    }

    package func resolve(_ query: NameQuery) async throws(EngineError) -> NameAnswer {
        let answer = try await host.worldNow().answer(to: query)
        guard answer.records.isEmpty else { return answer }
        // The swarm knows the network attachments of standalone containers, but not their names.
        let others = await host.singleContainers(called: query.name, on: answer.searched)
        if others.isEmpty { return answer }
        return NameAnswer(.container, others, searched: answer.searched)
    }

    package func setClock(_ clock: ClockState) async throws(EngineError) {
        try await host.setClock(clock)
    }

    package func step(_ step: ClockStep) async throws(EngineError) { try await host.step(step) }

    package func branch(at moment: Moment) async throws(EngineError) -> String? {
        try writeGate.check()
        return try await host.branch(at: moment)
    }

    package func close() async { await host.close() }
}
