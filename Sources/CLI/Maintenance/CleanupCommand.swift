import ArgumentParser
import ClusterSession
import Localization
import NodeAccess
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// `skep cleanup`: removes the temporary changes that interrupted operations left in the cluster.
struct CleanupCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "cleanup",
        abstract: "Remove leftovers of interrupted operations.",
        discussion: """
            An interrupted operation can leave temporary changes on nodes and services, such as \
            a constraint or an update config, and `docker service rollback` can bring them \
            back. This command restores the original specs, cancels any rebalance, deletes \
            the releases and credentials of removed services, and removes the partial copies of failed \
            volume moves.

            skep keeps earlier specs, with their environment values, in Swarm configs. After \
            --records, you cannot roll back to them.

            Examples:
              skep cleanup --dry-run
              skep cleanup
              skep cleanup --records history --dry-run
            """
    )

    @Option(
        help: ArgumentHelp(
            "Also delete the earlier releases and deployments (history), or all of skep's records (all).",
            valueName: "which"
        )
    )
    var records: RecordCleanup.Extent?

    @OptionGroup var change: ChangeOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(in: console) { session, progress in
            let snapshot = await session.snapshot()
            if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
            let cleanup = MarkerCleanup(snapshot.store)

            if !change.isDryRun {
                try await session.writeGate.check()
                try await OperationLoop(session: session, progress: progress).run(cleanup)
            }
            let (restored, deleted) =
                change.isDryRun ? ("would restore", "would delete") : ("restored", "deleted")
            var lines =
                cleanup.services.map { "\(restored) service \($0.name)" }
                + cleanup.nodes.map { "\(restored) node \($0.displayName)" }

            try await session.deleteRecordsOfRemovedServices(
                in: snapshot,
                isDryRun: change.isDryRun
            ) {
                lines.append("\(deleted) \($0)")
            }
            for line in lines { progress.note(line) }
            let copies = Self.partialCopies(in: snapshot)
            if lines.isEmpty, copies.isEmpty { progress.note("No leftovers found") }
            var end = SkepExitCode.done
            for (volume, node) in copies {
                let name = "the partial copy of volume \(volume) on \(node.displayName)"
                do {
                    if !change.isDryRun { try await Self.remove(volume, on: node, in: session) }
                    progress.note("\(deleted) \(name)")
                } catch {
                    progress.warn("skep: cannot delete \(name): \(error)")
                    end = .failed
                }
            }
            guard let records, end == .done else { return end }
            return try await delete(records, in: session, progress)
        }
    }

    private func delete(
        _ extent: RecordCleanup.Extent,
        in session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws -> SkepExitCode {
        let snapshot = await session.snapshot()
        try snapshot.requireAccess(to: ["config"])
        let cleanup = RecordCleanup(extent, in: snapshot)
        for warning in cleanup.warnings { progress.warn(warning) }
        for (subject, commands) in cleanup.removals {
            for command in commands where !change.isDryRun {
                do throws(EngineError) { try await session.submit(command) } catch {
                    guard error.status == 404 else {
                        throw CLIError("cannot delete \(subject): \(error.message)")
                    }
                }
            }
            progress.note("\(change.isDryRun ? "would delete" : "deleted") \(subject)")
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

extension RecordCleanup.Extent: ExpressibleByArgument {}
