import ArgumentParser
import ClusterSession
import Grammar
import Localization
import NodeAccess
import Operations
import Stacks
import SwarmModel
import SwarmStore

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// `skep volume backup`: saves the files of a volume in a tar archive.
struct VolumeBackupCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save a volume to a tar archive.",
        discussion: """
            Stops the service, copies the volume, and starts the service on the same node, even \
            after a failure. Only you can read the file, and it appears only when it is complete.

            Examples:
              skep volume backup shop_data -o shop_data.tar
              skep volume backup shop_data -o - | gzip > shop_data.tar.gz
              skep volume backup shop_uploads -o uploads.tar --live
            """
    )

    @Argument(help: "Name of the volume.")
    var volume: String

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "File to write, or `-` for stdout. An existing file is replaced.",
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

    var asksFirst: Bool { true }

    func validate() throws {
        if output == BackupFile.standardStream, change.output.format != "table" {
            throw ValidationError(
                "--format cannot be combined with -o -, which writes the archive to stdout"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        let path = StackFiles.expanded(output)
        if keepsExisting, access(path, F_OK) == 0 {
            throw CLIError("\(path) exists. Choose another name.")
        }
        try await change.run(onVolume: volume, accepting: risks.accept, in: console) { runner in
            try await backUp(to: VolumeOutput(path), runner)
        }
    }

    private func backUp(to file: VolumeOutput, _ runner: VolumeRunner) async throws -> SkepExitCode
    {
        let progress = runner.progress
        let source = try await runner.open(on: node.name)
        let store = await runner.nodes.session.snapshot().store
        if VolumeRecord(of: volume, in: store)?.isPartial(on: source.node.id) == true {
            throw CLIError(
                "volume \(volume) on \(source.node.displayName) is incomplete. Finish its restore or move first."
            )
        }
        let plan = live ? nil : try await runner.plan(.backup, on: source.node)
        if !live { try await source.requireNoWriter(besides: plan?.service.id) }
        let size = try await source.sizeForBackup(acceptsUnreadable: runner.acceptsDataLoss)

        progress.note(
            "back up \(volume) (\(size.map { Amount.bytes($0) } ?? "size unknown")) on \(source.node.displayName)"
        )
        if let plan { progress.note("\(plan.service.name) is stopped during the copy") }
        if live {
            progress.warn(
                "With --live, files can change during the copy, and a database may not start from this backup. For a database, omit --live or use its own backup tool."
            )
        }
        if change.isDryRun { return .done }
        try await progress.confirm("Back up volume \(volume)?")

        let copy: @Sendable (TransferProgress) async throws -> Void = { transfer in
            if !live { try await source.requireNoWriter() }
            try await source.read { transfer.show("copying", try await file.append($0), of: size) }
            if !live { try await source.requireNoWriter() }
        }
        guard let plan else {
            try await copy(TransferProgress(progress))
            try await commit(file, progress)
            progress.note("no service was stopped")
            return .done
        }
        let (move, downtime) = try await runner.transfer(plan, copy: copy)
        // Writing the file to disk can take long, so the service starts first.
        if move.hasCopied { try await commit(file, progress) }
        guard move.hasCopied, move.home != nil else {
            progress.warn(downtime)
            return .failed
        }
        progress.note(downtime)
        return .done
    }

    private func commit(_ file: VolumeOutput, _ progress: ProgressLine) async throws {
        let summary = try await file.commit()
        progress.note(
            "wrote \(output == BackupFile.standardStream ? "the backup" : output): \(summary.text)"
        )
    }
}
