import ClusterSession
import Localization
import NodeAccess
import Operations
import Sending
package import Stacks
import SwarmModel
import SwarmStore

/// Removes the temporary changes that interrupted operations have left in the cluster.
package struct CleanUp: Procedure, Hashable {
    private let records: RecordCleanup.Extent?

    package init(records: RecordCleanup.Extent?) { self.records = records }

    package var asksFirst: Bool { false }

    package var title: String? { records.map { "cleanup --records \($0)" } ?? "cleanup" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        let snapshot = await session.snapshot()
        if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
        let cleanup = MarkerCleanup(snapshot.store)

        if !context.isDryRun {
            try await session.writeGate.check()
            try await OperationLoop(session: session, progress: progress).run(cleanup)
        }
        let (restored, deleted) =
            context.isDryRun ? ("would restore", "would delete") : ("restored", "deleted")
        var lines =
            cleanup.services.map { "\(restored) service \($0.name)" }
            + cleanup.nodes.map { "\(restored) node \($0.displayName)" }

        try await session.deleteRecordsOfRemovedServices(
            in: snapshot,
            isDryRun: context.isDryRun
        ) {
            lines.append("\(deleted) \($0)")
        }
        lines += try await removeJobsOfRuns(in: context)
        for line in lines { progress.note(line) }
        let copies = Self.partialCopies(in: snapshot)
        if lines.isEmpty, copies.isEmpty { progress.note("No leftovers found") }
        var end = Outcome.done
        for (volume, node) in copies {
            let name = "the partial copy of volume \(volume) on \(node.displayName)"
            do {
                if !context.isDryRun { try await Self.remove(volume, on: node, in: session) }
                progress.note("\(deleted) \(name)")
            } catch {
                progress.warn("skep: cannot delete \(name): \(error)")
                end = .failed
            }
        }
        guard let records, end.code == .done else { return end }
        if records == .all { await HistoryRecorder.current?.discard() }
        return try await delete(records, in: context)
    }

    /// Removes the finished jobs of `skep run`, and names those that it must not interrupt.
    private func removeJobsOfRuns(in context: RunContext) async throws -> [String] {
        let store = await context.session.snapshot().store
        var lines: [String] = []
        for job in OneOffJob.all(in: store) {
            let tasks = store.tasks(of: job.id)
            guard !tasks.isEmpty, tasks.allSatisfy({ $0.state > .running }) else {
                lines.append(
                    "job \(job.name) of skep run has not ended. To stop it, run: docker service rm \(job.name)"
                )
                continue
            }
            if !context.isDryRun { try await context.session.submit(.removeService(job.id)) }
            lines.append(
                "\(context.isDryRun ? "would delete" : "deleted") job \(job.name) of skep run"
            )
        }
        return lines
    }

    private func delete(
        _ extent: RecordCleanup.Extent,
        in context: RunContext
    ) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        let snapshot = await session.snapshot()
        try snapshot.requireAccess(to: ["config"])
        let cleanup = RecordCleanup(extent, in: snapshot)
        if extent == .history, !context.isDryRun, !cleanup.removals.isEmpty {
            await HistoryRecorder.current?.addWork(in: session)
        }
        for warning in cleanup.warnings { progress.warn(warning) }
        for (subject, commands) in cleanup.removals {
            for command in commands where !context.isDryRun {
                do throws(EngineError) { try await session.submit(command) } catch {
                    guard error.status == 404 else {
                        throw RunError("cannot delete \(subject): \(error.message)")
                    }
                }
            }
            progress.note("\(context.isDryRun ? "would delete" : "deleted") \(subject)")
        }
        for obstacle in cleanup.obstacles { progress.warn("skep: \(obstacle)") }
        progress.note("Swarm itself keeps each service's previous spec and stopped tasks.")
        return cleanup.obstacles.isEmpty ? .done : .failed
    }

    /// The copies that no move is still writing or could resume.
    private static func partialCopies(in snapshot: ClusterSnapshot) -> [(
        volume: String, node: Node
    )] {
        let store = snapshot.store
        let moves = Claim.all(in: store, now: snapshot.now).filter { $0.kind == .volumeMove }
        let moving = moves.compactMap(\.service).flatMap {
            store.service($0)?.spec.namedVolumes ?? []
        }
        return VolumeRecord.all(in: store).filter { !moving.contains($0.volume) }.flatMap {
            record in
            record.partial.map { (record.volume, $0) }
        }
    }

    private static func remove(_ volume: String, on node: Node, in session: any ClusterSession)
        async throws
    {
        try await NodeEngines.using(session) { engines in
            try await engines.removePartialCopies(of: [volume], on: node.id)
        }
        let store = await session.snapshot().store
        guard let record = VolumeRecord(of: volume, in: store) else { return }
        try await session.submit(record.removingPartialCopy(on: node.id, in: store))
    }
}
