import ArgumentParser
import ClusterSession
import Grammar
import Localization
import NodeAccess
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// `skep volume restore`: replaces a volume with the files of a tar archive.
struct VolumeRestoreCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a volume from a tar archive.",
        discussion: """
            Verifies the whole archive, stops the service, replaces the volume, and starts the \
            service on that node. A restore never merges files. The service need not exist yet. \
            After an interruption, the service stays stopped until you run the command again.

            Examples:
              skep volume restore shop_data shop_data.tar --replace
              skep volume restore shop_data shop_data.tar --node node3
              gunzip -c shop_data.tar.gz | skep volume restore shop_data -
            """
    )

    @Argument(help: "Name of the volume.")
    var volume: String

    @Argument(help: "Archive to read, or `-` for stdin.", completion: .file())
    var file: String

    @OptionGroup var node: NodeOption

    @Flag(help: "Delete the files that the volume has now.")
    var replace = false

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: ChangeOptions

    var asksFirst: Bool { true }

    func run(in console: HostingConsole?) async throws {
        try await change.run(onVolume: volume, accepting: risks.accept, in: console) { runner in
            let target = try await runner.open(on: node.name)
            let record = await VolumeRecord(of: volume, in: runner.nodes.session.snapshot().store)
            let mayReplace = replace || record?.isPartial(on: target.node.id) == true
            try await target.removableContainers(
                besides: runner.plan(.restore, on: target.node)?.service.id
            )
            let hasFiles = try await target.hasFiles()
            if hasFiles, !mayReplace { throw existingData(on: target) }

            let input = try await verifiedInput(runner)
            try await target.requireSpace(for: input.summary.size)
            // The cluster can have changed while a large archive was read.
            let plan = try await runner.plan(.restore, on: target.node)
            describe(plan, on: target.node.displayName, hasFiles: hasFiles, runner.progress)
            if change.isDryRun { return .done }
            try await runner.progress.confirm("Restore volume \(volume)?")
            do {
                try await restore(input, to: target, mayReplace: mayReplace, plan, runner)
            } catch {
                await runner.warnOfPartialRestore()
                throw error
            }
            return .done
        }
    }

    private func existingData(on target: NodeVolume) -> CLIError {
        CLIError(
            "volume \(volume) on \(target.node.displayName) has files, and a restore never merges. To delete them, add --replace."
        )
    }

    private func verifiedInput(_ runner: VolumeRunner) async throws -> VolumeInput {
        let transfer = TransferProgress(runner.progress)
        let input = try await VolumeInput(verifying: StackFiles.expanded(file)) {
            transfer.show("verifying", $0, of: nil)
        }
        let summary = input.summary
        // skep's own backup has such a link only if the volume had it.
        if let link = summary.outsideLink, !summary.hasChecksum, !runner.acceptsDataLoss {
            throw CLIError(
                "the archive's symbolic link \(link) points outside the volume. If you trust the archive, add --accept data."
            )
        }
        runner.progress.note("verified the archive: \(summary.text)")
        if !summary.hasChecksum {
            runner.progress.note(
                "The archive has no checksum from skep, so only its structure was verified."
            )
        }
        return input
    }

    private func describe(
        _ plan: VolumeMovePlan?,
        on node: String,
        hasFiles: Bool,
        _ progress: ProgressLine
    ) {
        progress.note("restore \(volume) on \(node)")
        if hasFiles { progress.warn("The files that volume \(volume) has on \(node) are deleted.") }
        guard let plan else { return }
        progress.note("\(plan.service.name) is stopped during the copy")
        if plan.isInPlace { return }
        progress.warn(
            "\(plan.service.name) leaves its volume on \(plan.source.displayName), and gets the constraint \"\(plan.constraint)\". Set that in your stack file too."
        )
    }

    private func restore(
        _ input: VolumeInput,
        to target: NodeVolume,
        mayReplace: Bool,
        _ plan: VolumeMovePlan?,
        _ runner: VolumeRunner
    ) async throws {
        let copy: @Sendable (TransferProgress) async throws -> Void = { transfer in
            // The service can have written its first file before it stopped.
            if !mayReplace, try await target.hasFiles() { throw existingData(on: target) }
            var bytes: Int64 = 0
            try await target.replace {
                transfer.noteChangeOfVolume()
                if plan == nil { try await record(on: target.node, isComplete: false, runner) }
            } with: {
                let piece = try await input.next()
                bytes += Int64(piece?.count ?? 0)
                transfer.show("copying", bytes, of: input.summary.size)
                return piece
            }
        }
        let result = "restored \(volume) on \(target.node.displayName)"
        guard let plan else {
            try await copy(TransferProgress(runner.progress))
            try await record(on: target.node, isComplete: true, runner)
            return runner.progress.note(result)
        }
        let (move, downtime) = try await runner.transfer(plan, copy: copy)
        guard move.failure == nil, move.home == target.node.id else {
            throw CLIError(
                "\(move.hasCopied ? result : "the volume was not restored"). \(downtime)"
            )
        }
        runner.progress.note(result)
        runner.progress.note(downtime)
    }

    /// Without a service to mark, the volume's record keeps a later one away from partial data.
    private func record(on node: Node, isComplete: Bool, _ runner: VolumeRunner) async throws {
        let lists = isComplete ? await runner.engines.volumeLists() : [:]
        let others = lists.filter { id, names in id != node.id && names.contains(volume) }
        let session = runner.nodes.session
        let store = await session.snapshot().store
        guard
            let command = VolumeRecord.restoring(
                volume,
                on: node,
                isComplete: isComplete,
                isOnlyCopy: others.isEmpty,
                in: store
            )
        else { return }
        let version = VolumeRecord(of: volume, in: store)?.config.meta.version
        try await session.submit(command)
        try await runner.nodes.wait {
            VolumeRecord(of: volume, in: $0.store)?.config.meta.version != version
        }
        guard !others.isEmpty else { return }
        let names = others.keys.compactMap { store.node($0)?.displayName }.sorted()
        runner.progress.warn(
            "Volume \(volume) also exists on \(Amount.list(names)). Give its service a constraint for the nodes whose data it needs."
        )
    }
}
