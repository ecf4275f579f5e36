import ClusterSession
import NodeAccess
import Operations
import SwarmModel
import SwarmStore
import TarArchives

/// Replaces a volume with the files of a tar archive.
package struct RestoreVolume: VolumeProcedure {
    let volume: String
    private let node: String?
    private let file: String
    private let replace: Bool
    /// The directory of the archive that has the volume's files, or `nil` to detect it.
    package var directory: String?
    package var isConfirmed = false

    package init(_ volume: String, on node: String?, from file: String, replace: Bool) {
        self.volume = volume
        self.node = node
        self.file = file
        self.replace = replace
    }

    package var arguments: [String] {
        let options = [node.map { "--node=\($0)" }, replace ? "--replace" : nil]
        return ["volume", "restore"] + options.compactMap(\.self) + ["--", volume, file]
    }

    func run(_ runner: VolumeRunner, isDryRun: Bool) async throws -> Outcome {
        let inventories = await runner.engines.inventories()
        let target = try await runner.open(on: node, inventories)
        try await target.removableContainers(
            besides: runner.plans(.restore, on: target.node).map(\.service.id)
        )
        var restore = try await VolumeRestore(to: target, mayReplace: replace, runner)
        let archive = try await verifiedArchive(for: restore)

        try await restore.checkSpace(for: archive)
        // The cluster can have changed while a large archive was read.
        let plans = try await runner.plans(.restore, on: target.node)
        describe(restore, plans)
        try await runner.describe(plans, on: target.node, inventories)
        let mismatch = try await restore.mismatch(with: archive)
        if let mismatch { runner.progress.warn(mismatch) }
        if isDryRun { return .done }
        guard try await confirm(restore, isMismatch: mismatch != nil) else {
            runner.progress.note("nothing was changed")
            return .failed
        }
        return try await restore.run(from: archive)
    }

    private func confirm(_ restore: VolumeRestore, isMismatch: Bool) async throws -> Bool {
        let progress = restore.runner.progress
        guard isMismatch, !progress.needsConfirmation, !isConfirmed else {
            let name = restore.hasFiles ? volume : nil
            try await progress.confirm("Restore volume \(volume)?", typing: name)
            return true
        }
        return try await progress.ask(
            "Delete the files of volume \(volume), and restore this archive?"
        )
    }

    private func verifiedArchive(for restore: VolumeRestore) async throws -> VolumeRestore.Archive {
        let progress = restore.runner.progress
        let transfer = TransferProgress(progress)
        let input = try VolumeInput(file.expandingHome)
        let users = await restore.runner.nodes.session.snapshot().store.services.users(
            ofVolume: volume
        )
        let names =
            [volume] + users.compactMap(\.stack).map { String(volume.trimmingPrefix($0 + "_")) }
        let capacity = try await restore.capacity
        func select(_ directory: String) async throws -> ArchiveSummary? {
            if directory.isEmpty { return nil }
            return try await input.verify(directory: directory) {
                transfer.show("selecting", $0.size, of: nil)
                try restore.requireRoom(for: $0.layout.size, capacity: capacity)
            }
        }

        let chosen = directory.map { $0 == "." ? "" : $0 }
        var part = try await select(chosen ?? "")
        let whole = try await input.verify { [isSelected = part != nil] in
            transfer.show("verifying", $0.size, of: nil)
            if isSelected { return }
            try restore.requireRoom(for: $0.layout.size(ofVolume: names), capacity: capacity)
        }
        var directory = chosen ?? ""
        // skep's own backup starts at the volume's root, whatever the volume has.
        if chosen == nil, !whole.hasChecksum {
            let mounts = users.flatMap { $0.spec.mounts(ofVolume: volume) }.map(\.target)
            directory = try await rootDirectory(in: whole, names: names, mounts: mounts, restore)
            part = try await select(directory)
        }
        let selected = part ?? whole
        // skep's own backup has such a link only if the volume had it.
        if let link = selected.outsideLink, !whole.hasChecksum, !restore.runner.acceptsDataLoss {
            throw RunError(
                "the archive's symbolic link \(link) points outside the volume. If you trust the archive, add --accept data."
            )
        }
        progress.note("archive source: \(whole.origin)")
        if !directory.isEmpty {
            progress.note("The volume gets the files in the archive's directory \(directory).")
        }
        progress.note("verified the archive: \(whole.text)")
        if !whole.hasChecksum {
            progress.note(
                "The archive has no checksum from skep, so only its structure was verified."
            )
        }
        if selected.entries == 1, !directory.isEmpty || whole.hasChecksum {
            progress.warn("The archive has no files for the volume.")
        }
        let isOwn = directory.isEmpty && whole.isBackup(ofVolume: volume)
        return VolumeRestore.Archive(
            input: input,
            directory: directory,
            size: selected.size,
            foreignNames: isOwn ? nil : selected.topLevelNames
        )
    }

    private func rootDirectory(
        in archive: ArchiveSummary,
        names: [String],
        mounts: [String],
        _ restore: VolumeRestore
    ) async throws -> String {
        if let found = archive.layout.directory(ofVolume: names, mountedAt: mounts) {
            if found.isEmpty || !restore.hasFiles || !restore.target.canReadFiles { return found }
            // A volume at /data can itself have a directory with the name data.
            if try await !restore.target.containsAny(of: [found]) { return found }
        }
        let options = archive.layout.candidates.prefix(5).map {
            "--directory \(QuotedCommand.quoted($0))"
        }
        let choice =
            options.isEmpty
            ? ""
            : "To restore the contents of one directory, add \(options.joined(separator: " or ")). "
        throw RunError(
            "it is unclear which directory of the archive has the files of volume \(volume). \(choice)Add --directory . to keep the archive's paths. Nothing was changed."
        )
    }

    private func describe(_ restore: VolumeRestore, _ plans: [VolumeMovePlan]) {
        let progress = restore.runner.progress
        let node = restore.target.node.displayName
        progress.note("restore \(volume) on \(node)")
        if restore.hasFiles {
            progress.warn("The restore deletes the files that volume \(volume) has on \(node).")
        }
        if restore.hasFiles, !restore.target.canReadFiles {
            progress.note(
                "In read-only mode, skep cannot compare the volume's files with those of the archive."
            )
        }
        for plan in plans where !plan.isInPlace {
            progress.warn(
                "\(plan.service.name) leaves its volume on \(plan.source.displayName), and gets the constraint \"\(plan.constraint)\". Set that in your stack file too."
            )
        }
    }
}
