import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import Sending
import SwarmModel
import SwarmStore
import TarArchives

/// Replaces a volume, so that its node always has the old data or the complete new data.
///
/// Docker cannot rename a volume. The engine therefore extracts the archive into a staged volume,
/// which stays until the real one is complete.
struct VolumeRestore: Sendable {
    struct Archive: Sendable {
        let input: VolumeInput
        let directory: String
        let size: Int64
        /// The names that the volume's root directory gets, or `nil` for skep's own backup of it.
        let foreignNames: Set<String>?
    }

    /// The number of an archive's names to look up in a volume that is too large to list.
    private static let mostLookups = 200

    let runner: VolumeRunner
    let target: NodeVolume
    private(set) var hasFiles = false
    private var mayReplace = true
    /// Whether the volume has files that are more than the remains of an interrupted restore.
    private var hasData = false
    private var root: TarEntry?
    private var stages = false
    /// The volume with the complete new data.
    private var staged: NodeVolume?

    private var volume: String { target.name }
    private var node: String { target.node.displayName }
    private var progress: any FrontEnd { runner.progress }
    private var store: Store { get async { await runner.nodes.session.snapshot().store } }

    init(to target: NodeVolume, mayReplace: Bool, _ runner: VolumeRunner) async throws {
        self.runner = runner
        self.target = target
        let isPartial =
            await VolumeRecord(of: volume, in: store)?.isPartial(on: target.node.id) == true
        let found = try await target.root()
        self.mayReplace = mayReplace || isPartial
        hasFiles = found?.hasFiles == true
        hasData = hasFiles
        root = found?.entry
        stages = found != nil
        if hasFiles, !self.mayReplace { throw existingData }
        guard isPartial else { return }
        if try await isOldDataRemoved { hasData = false }
        // The interrupted restore has removed the directory that had the owner.
        if !hasFiles { root = try await target.stagedCopies().first?.root()?.entry ?? root }
    }

    /// Returns the interrupted restore that has left its staged volume, if there is one.
    init?(resuming service: Service?, _ runner: VolumeRunner) async throws {
        let store = await runner.nodes.session.snapshot().store
        guard let marker = service?.spec.marker, let name = marker.transfer?.staged,
            let node = (marker.destination ?? marker.node).flatMap({ store.node($0) })
        else { return nil }
        self.runner = runner
        target = try await NodeVolume(
            runner.volume,
            on: node,
            owner: runner.owner.id,
            engines: runner.engines
        )
        staged = try await target.stagedCopies().first { $0.name == name }
        if staged == nil { throw missingCopy(name) }
    }

    // MARK: - Checks

    private var isOldDataRemoved: Bool {
        get async throws {
            try await target.wasRemoved(by: runner.overwrittenUser(in: store)?.spec.marker?.owner)
        }
    }

    /// The staged volumes of earlier attempts, unless one of them may be the only complete copy.
    private var leftovers: [NodeVolume] {
        get async throws { await runner.isIncomplete ? [] : try await target.stagedCopies() }
    }

    /// The most that the volume can hold, or `nil` if the node's free space is unknown.
    var capacity: Int64? {
        get async throws {
            try await target.space(without: leftovers).map { $0.free + $0.occupied }
        }
    }

    func requireRoom(for size: Int64, capacity: Int64?) throws {
        guard let capacity, size > capacity else { return }
        throw RunError(
            "the archive needs at least \(Amount.bytes(size)), but \(node) has room for \(Amount.bytes(capacity)). Free some space with skep prune, or choose another node with --node. Nothing was changed."
        )
    }

    /// Describes both sides if the volume and the archive share no top-level name.
    ///
    /// That shows a wrong archive or a wrong directory of it, whatever its layout.
    func mismatch(with archive: Archive) async throws -> String? {
        guard hasData, target.canReadFiles, let new = archive.foreignNames else { return nil }
        let (old, isComplete) = try await target.topLevelNames()
        if old.isEmpty || !old.isDisjoint(with: new) { return nil }
        let sample = Array(new.sorted().prefix(Self.mostLookups))
        if !isComplete, try await target.containsAny(of: sample) { return nil }
        func list(_ names: Set<String>) -> String {
            names.isEmpty ? "no files" : Amount.list(names.sorted(), limit: 8)
        }
        return """
            The archive and volume \(volume) share no top-level name. \
            The volume \(isComplete ? "has" : "includes") \(list(old)). The archive has \(list(new)).
            """
    }

    mutating func checkSpace(for archive: Archive) async throws {
        guard let (free, occupied) = try await target.space(without: leftovers) else { return }
        try requireRoom(for: archive.size, capacity: free + occupied)
        // The staged volume exists next to the old data, and then next to the new data.
        let needed = archive.size + max(0, archive.size - occupied)
        guard stages, needed > free else { return }
        try skipStaging(
            because: "it needs \(Amount.bytes(needed)), and has \(Amount.bytes(free)) free"
        )
    }

    private mutating func skipStaging(because reason: String) throws {
        stages = false
        guard hasData else { return }
        let problem = "\(node) has no room for a second copy of volume \(volume): \(reason)."
        // A plain --accept data is also the consent to an archive's links.
        let consent = RiskAcceptance(.data, name: volume)
        guard runner.accepted.contains(consent) else {
            throw RunError(
                "\(problem) Nothing was changed. Free some space with skep prune. To delete the old data first, and lose it if the restore fails, add --accept \(QuotedCommand.quoted("\(consent)"))."
            )
        }
        progress.warn("\(problem) The old data is deleted first.")
    }

    private var existingData: RunError {
        RunError(
            "volume \(volume) on \(node) has files, and a restore never merges. To delete them, add --replace."
        )
    }

    private func missingCopy(_ name: String) -> RunError {
        RunError(
            "\(node) no longer has the temporary volume \(name). Run skep volume restore \(QuotedCommand.quoted(volume)) FILE again."
        )
    }

    // MARK: - Running

    mutating func run(from archive: Archive) async throws -> Outcome {
        await HistoryRecorder.current?.addWork(in: runner.nodes.session)
        for copy in try await leftovers { await runner.removeStaged(copy) }
        if stages { try await stage(archive) }
        return try await replace(from: archive)
    }

    func resume() async throws -> Outcome { try await replace(from: nil) }

    /// Without the old data, a cancellation can only complete the restore.
    func cancel() async throws -> Outcome {
        guard try await isOldDataRemoved else {
            await runner.warnOfPartialRestore()
            return .failed
        }
        progress.warn(
            "The old data of volume \(volume) is already deleted, so skep finishes the restore."
        )
        return try await resume()
    }

    private mutating func stage(_ archive: Archive) async throws {
        let copy = target.named(VolumeTransfer.stagedName(of: volume, by: runner.owner))
        progress.note("extracting into the temporary volume \(copy.name)")
        do {
            try await extract(archive, into: copy, "extracting", TransferProgress(progress)) {}
            staged = copy
        } catch {
            await runner.removeStaged(copy)
            try Task.checkCancellation()
            guard error.isFullDisk else {
                throw RunError(
                    "Docker on \(node) cannot extract the archive: \(error). Nothing was changed."
                )
            }
            try skipStaging(because: "its disk became full")
        }
    }

    private func replace(from archive: Archive?) async throws -> Outcome {
        var failure: (any Error)?
        do {
            let plans = try await runner.plans(.restore, staged: staged?.name, on: target.node)
            let isDone = try await runner.transfer(plans) { transfer in
                try await overwrite(from: archive, isMarked: !plans.isEmpty, transfer)
            } didCopy: {
                progress.note("restored \(volume) on \(node)")
                await runner.removeStagedCopies(of: target)
            }
            if isDone {
                await noteLeftData()
                return .done
            }
        } catch {
            failure = error
        }
        if await runner.isIncomplete {
            await runner.warnOfPartialRestore()
        } else if let staged, await (try? Task { try await target.exists() }.value) == true {
            await runner.removeStaged(staged)
        } else if let staged {
            progress.warn(
                "Volume \(staged.name) on \(node) has the archive's files, until the next restore removes it."
            )
        }
        if let failure { throw failure }
        return .failed
    }

    /// `isMarked` is true if the markers of stopped services record the progress.
    private func overwrite(from archive: Archive?, isMarked: Bool, _ transfer: TransferProgress)
        async throws
    {
        // A service can have written its first file before it stopped.
        if !mayReplace, try await target.root()?.hasFiles == true { throw existingData }
        func willRemove() async throws {
            if let staged, try await !staged.exists() { throw missingCopy(staged.name) }
            transfer.noteChangeOfVolume()
            if !isMarked { try await record(isComplete: false) }
        }
        do {
            if let archive {
                try await extract(
                    archive,
                    into: target,
                    "copying",
                    transfer,
                    willRemove: willRemove
                )
            } else {
                try await copyStaged(transfer, willRemove: willRemove)
            }
        } catch {
            guard let staged, let archive, transfer.hasChangedVolume, !Task.isCancelled else {
                throw error
            }
            progress.warn("retrying after an error: \(error)")
            if error.isFullDisk {
                // The staged volume has shown that its own space is enough.
                try await staged.remove()
                try await extract(archive, into: target, "copying again", transfer) {}
            } else {
                try await copyStaged(transfer, willRemove: willRemove)
            }
        }
        if !isMarked { try await record(isComplete: true) }
    }

    private func extract(
        _ archive: Archive,
        into volume: NodeVolume,
        _ stage: String,
        _ transfer: TransferProgress,
        willRemove: () async throws -> Void
    ) async throws {
        var selection = ArchiveRewriter.Selection(directory: archive.directory)
        selection.root = root
        try await volume.replace(selection, willRemove: willRemove) { send in
            try await archive.input.read { piece in
                try await send(piece)
                transfer.add(piece.count, to: stage, of: archive.size)
            }
        }
    }

    private func copyStaged(_ transfer: TransferProgress, willRemove: () async throws -> Void)
        async throws
    {
        try await target.replace(.init(), willRemove: willRemove) { send in
            try await staged?.read { piece in
                try await send(piece)
                transfer.add(piece.count, to: "copying the temporary volume", of: nil)
            }
        }
    }

    /// Without a service to mark, the volume's record keeps a later one away from partial data.
    private func record(isComplete: Bool) async throws {
        let holders = isComplete ? await runner.engines.inventories().nodes(having: volume) : []
        let isOnlyCopy = holders.allSatisfy { $0 == target.node.id }
        let store = await store
        guard
            let command = VolumeRecord.restoring(
                volume,
                on: target.node,
                isComplete: isComplete,
                isOnlyCopy: isOnlyCopy,
                in: store
            )
        else { return }
        let version = VolumeRecord(of: volume, in: store)?.config.meta.version
        try await runner.nodes.session.submit(command)
        try await runner.nodes.wait {
            VolumeRecord(of: volume, in: $0.store)?.config.meta.version != version
        }
        if !isOnlyCopy {
            progress.warn(
                "Give the volume's service a constraint for the nodes whose data it needs."
            )
        }
    }

    private func noteLeftData() async {
        let store = await store
        for service in store.services.users(ofVolume: volume) {
            guard let left = DataLocation(of: service, in: store, now: store.now).left else {
                continue
            }
            let step = LeftData.keeping(service, on: left.usedNodes, in: store)
            progress.note(
                "To choose the restored copy over the one on \(store.names(of: left.homes.map(\.id))), run \(step.command?.text ?? "")"
            )
        }
    }
}

extension Error {
    /// An engine passes on the text of ENOSPC or EDQUOT.
    fileprivate var isFullDisk: Bool {
        ["no space left on device", "disk quota exceeded"].contains(
            where: "\(self)".lowercased().contains
        )
    }
}
