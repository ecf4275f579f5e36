import Basics
import ClusterSession
import Decompression
import Localization
import NodeAccess
import Operations
import POSIX
import SwarmModel
import SwarmStore

/// Saves the files of a volume in a tar archive.
package struct BackUpVolume: VolumeProcedure {
    private static let swarmPrefix = " in swarm "

    let volume: String
    private let node: String?
    private let output: String
    private let keepsExisting: Bool
    /// Whether the services keep running.
    package var live = false
    package var isConfirmed = false

    package init(_ volume: String, on node: String?, to output: String, keepsExisting: Bool) {
        self.volume = volume
        self.node = node
        self.output = output
        self.keepsExisting = keepsExisting
    }

    package var arguments: [String] {
        let options = [
            node.map { "--node=\($0)" }, "--output=\(output)", keepsExisting ? "--no-clobber" : nil,
        ]
        return ["volume", "backup"] + options.compactMap(\.self) + ["--", volume]
    }

    func run(_ runner: VolumeRunner, isDryRun: Bool) async throws -> Outcome {
        try await runner.nodes.session.snapshot().requireOriginal()
        let path = output.expandingHome
        let file = try VolumeOutput(path, runner.progress)
        defer { file.discardUnfinished() }
        let progress = runner.progress
        let inventories = await runner.engines.inventories()
        let source = try await runner.open(on: node, inventories)
        let store = await runner.nodes.session.snapshot().store
        if VolumeRecord(of: volume, in: store)?.isPartial(on: source.node.id) == true {
            throw RunError(
                "volume \(volume) on \(source.node.displayName) is incomplete. Finish its restore or move first."
            )
        }
        let plans = live ? [] : try await runner.plans(.backup, on: source.node)
        if !live { try await source.requireNoWriter(besides: plans.map(\.service.id)) }
        let size = try await source.sizeForBackup(acceptsUnreadable: runner.acceptsDataLoss)
        try await progress.confirmReplacing(
            path,
            keepsExisting: keepsExisting,
            isConfirmed: isConfirmed
        ) {
            await objection(toReplacing: path, from: source.node, size: size, in: store)
        }

        progress.note(
            "back up \(volume) (\(size.map { Amount.bytes($0) } ?? "size unknown")) on \(source.node.displayName)"
        )
        try await runner.describe(plans, on: source.node, inventories)
        warnOfOmissions(inventories, in: store, progress)
        if live {
            progress.warn(
                "With --live, files can change during the copy, and a database may not start from this backup. For a database, omit --live or use its own backup tool."
            )
        }
        if isDryRun { return .done }
        try await progress.confirm("Back up volume \(volume)?")

        let isDone = try await runner.transfer(plans) { transfer in
            if !live {
                try await source.waitForStoppedTasks()
                try await source.requireNoWriter()
            }
            let origin =
                ArchiveSummary.origin(ofVolume: volume)
                + "\(source.node.displayName), saved \(live ? "live " : "")at \(WallTime.now.toTheSecond.rfc3339)"
                + Self.swarmPrefix + "\(store.cluster.id)"
            try await source.read(comment: origin) {
                transfer.show("copying", try await file.append($0), of: size)
            }
            if !live { try await source.requireNoWriter() }
        } didCopy: {
            try await commit(file, progress)
        }
        return isDone ? .done : .failed
    }

    /// A volume of the same name on another node has other data, unless skep has moved it there.
    private func objection(toReplacing path: String, from node: Node, size: Int64?, in store: Store)
        async -> String?
    {
        let start = ArchiveSummary.origin(ofVolume: volume)
        guard let earlier = await (try? VolumeInput(path))?.start(), let origin = earlier.comment,
            origin.hasPrefix(start)
        else { return "is not a backup of volume \(volume)" }
        let hasMoved = VolumeRecord(of: volume, in: store)?.home?.id == node.id
        let isSameNode = hasMoved || origin.hasPrefix("\(start)\(node.displayName), ")
        // Backups of 0.5.0 do not name their swarm.
        let isSameSwarm =
            !origin.contains(Self.swarmPrefix) || origin.hasSuffix("\(store.cluster.id)")
        guard isSameNode, isSameSwarm else {
            return "is a backup of \(origin)"
        }
        if live, !origin.contains(", saved live ") { return "a live copy can be inconsistent" }
        return size == 0 && earlier.hasFiles ? "volume \(volume) is now empty" : nil
    }

    private func warnOfOmissions(
        _ inventories: NodeInventories,
        in store: Store,
        _ progress: any FrontEnd
    ) {
        for service in store.services.users(ofVolume: volume) {
            let mounts = DataLocation(
                of: service,
                inventories: inventories,
                in: store,
                now: store.now
            ).mounts
            let omitted = mounts.filter { $0.name != volume }.map(\.title).uniqued()
            if omitted.isEmpty { continue }
            progress.warn(
                "The backup leaves out other data of \(service.name): \(omitted.joined(separator: ", "))."
            )
        }
    }

    private func commit(_ file: VolumeOutput, _ progress: any FrontEnd) async throws {
        let summary = try await file.commit()
        progress.note(
            "wrote \(output == .standardStream ? "the backup" : output): \(summary.text)"
                + (Compressor(forFile: output).compresses ? " (before compression)" : "")
        )
    }
}
