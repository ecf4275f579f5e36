import Decompression
import POSIX
import Basics
import ArgumentParser
import ClusterSession
import Grammar
import Localization
import NodeAccess
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// `skep volume backup`: saves the files of a volume in a tar archive.
struct VolumeBackupCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save a volume to a tar archive.",
        discussion: """
            Stops the services that write to the volume, copies it, and starts them on the same node, even \
            after a failure. Only you can read the file, and it appears only when it is complete.

            Examples:
              skep volume backup shop_data -o shop_data.tar
              skep volume backup shop_data -o shop_data.tar.zst
              skep volume backup shop_uploads -o uploads.tar --live
            """
    )

    @Argument(help: "Name of the volume.")
    var volume: String

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "File to write, or `-` for stdout. A name that ends in .gz or .zst is compressed. An earlier backup of the same volume is replaced.",
            valueName: "file"
        ),
        completion: .file()
    )
    var output: String

    @Flag(name: .customLong("no-clobber"), help: "Fail if the file exists.")
    var keepsExisting = false

    @OptionGroup var node: NodeOption

    @Flag(help: "Do not stop the service. The files of a database may then be inconsistent.")
    var live = false

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: ChangeOptions

    private static let swarmPrefix = " in swarm "

    var asksFirst: Bool { true }

    func validate() throws {
        if output == BackupFile.standardStream, change.output.format != "table" {
            throw ValidationError(
                "--format cannot be combined with -o -, which writes the archive to stdout"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(onVolume: volume, accepting: risks.accept, in: console) { runner in
            try await runner.nodes.session.snapshot().requireOriginal()
            return try await backUp(to: StackFiles.expanded(output), runner)
        }
    }

    private func backUp(to path: String, _ runner: VolumeRunner) async throws -> SkepExitCode {
        let file = try VolumeOutput(path)
        let progress = runner.progress
        let inventories = await runner.engines.inventories()
        let source = try await runner.open(on: node.name, inventories)
        let store = await runner.nodes.session.snapshot().store
        if VolumeRecord(of: volume, in: store)?.isPartial(on: source.node.id) == true {
            throw CLIError(
                "volume \(volume) on \(source.node.displayName) is incomplete. Finish its restore or move first."
            )
        }
        let plans = live ? [] : try await runner.plans(.backup, on: source.node)
        if !live { try await source.requireNoWriter(besides: plans.map(\.service.id)) }
        let size = try await source.sizeForBackup(acceptsUnreadable: runner.acceptsDataLoss)
        try await progress.confirmReplacing(
            path,
            keepsExisting: keepsExisting,
            isConfirmed: change.yes.isSet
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
        if change.isDryRun { return .done }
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
        _ progress: ProgressLine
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

    private func commit(_ file: VolumeOutput, _ progress: ProgressLine) async throws {
        let summary = try await file.commit()
        progress.note(
            "wrote \(output == BackupFile.standardStream ? "the backup" : output): \(summary.text)"
                + (Compressor(forFile: output).compresses ? " (before compression)" : "")
        )
    }
}
