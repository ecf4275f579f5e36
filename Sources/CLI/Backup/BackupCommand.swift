import ArgumentParser
import Basics
import ClusterSession
import Operations
import POSIX
import Procedures
import SwarmModel
import SwarmStore

/// `skep backup -o FILE`: saves a swarm's objects and settings.
struct BackupCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save the swarm's services, networks, configs and settings.",
        discussion: """
            Reads the swarm through the Engine API, so no manager is stopped. The backup does \
            not contain secrets, volumes or registry credentials. Only you can read the file, \
            because environment variables and configs can be sensitive.

            Examples:
              skep backup -o swarm.tar
              skep backup -o swarm.tar.gz
            """
    )

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "File to write, or `-` for stdout. A name that ends in .gz or .zst is compressed. An earlier backup of the same swarm is replaced.",
            valueName: "file"
        ),
        completion: .file()
    )
    var output: String

    @Flag(name: .customLong("no-clobber"), help: "Fail if the file exists.")
    var keepsExisting = false

    @Flag(name: .shortAndLong, help: "Print errors only.")
    var quiet = false

    @OptionGroup var yes: YesOption
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(isQuiet: quiet, in: console)
        let output = output.expandingHome

        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let snapshot = await session.snapshot()
            try snapshot.requireOriginal()
            let backup = try await Self.backup(of: snapshot, session)
            try await progress.confirmReplacing(
                output,
                keepsExisting: keepsExisting,
                isConfirmed: yes.isSet
            ) {
                guard let earlier = try? BackupFile.read(output) else {
                    return "is not a backup of a swarm"
                }
                guard earlier.sharesNode(with: backup) else {
                    return "is a backup of another swarm"
                }
                return backup.services.isEmpty && !earlier.services.isEmpty
                    ? "the swarm now has no services" : nil
            }
            try BackupFile.write(backup, of: snapshot.store, to: output)
            let counts = [
                (backup.services.count, "service"), (backup.networks.count, "network"),
                (backup.configs.count, "config"), (backup.nodes.count, "node"),
            ]
            progress.note(
                "wrote \(output == .standardStream ? "the backup" : output): "
                    + counts.map { "\($0) \($1)\($0 == 1 ? "" : "s")" }.joined(separator: ", ")
            )
            for (noun, names) in [("secrets", backup.secrets), ("volumes", backup.volumes)]
            where !names.isEmpty {
                progress.note(
                    "these \(noun) are not in the backup: \(names.joined(separator: ", "))"
                )
            }
            for volume in backup.partialVolumes {
                progress.warn(
                    "The restore of volume \(volume) has not finished, so this backup restores its services stopped."
                )
            }
            for service in snapshot.store.services {
                if let warning = service.unfinishedUpdateWarning(in: snapshot) {
                    progress.warn(warning)
                }
            }
            return .done
        }
    }

    /// Fails instead of returning a backup that silently lacks objects.
    private static func backup(of snapshot: ClusterSnapshot, _ session: any ClusterSession)
        async throws -> SwarmBackup
    {
        if let lost = snapshot.lostContact {
            throw RunError("the cluster is unreachable: \(lost.reason)")
        }
        try snapshot.requireAccess(to: ["network", "secret", "config"])
        guard snapshot.unreadable.isEmpty else {
            throw RunError(
                "skep cannot read \(snapshot.unreadable.count) of the swarm's objects. Run skep status to list them."
            )
        }
        var specs: [ServiceID: JSONValue] = [:]
        for service in snapshot.store.services {
            guard let text = await session.json(of: .service(service.id)) else {
                throw RunError(
                    "cannot read service \(service.name). If it was just removed, try again."
                )
            }
            specs[service.id] = try JSONValue(bytes: Array(text.utf8))["Spec"]
        }
        let store = try await session.addingPredefinedNetworks(to: snapshot.store)
        return try SwarmBackup(store, specs: specs, now: snapshot.now, time: .now)
    }
}

extension Service {
    /// Says which release a backup or an export has, if the service runs more than one.
    func unfinishedUpdateWarning(in snapshot: ClusterSnapshot) -> String? {
        if let approved = approvedRelease(in: snapshot.store, now: snapshot.now) {
            let image = approved.spec.task.container.image
            return spec.canary == nil
                ? "\(name) has an unfinished update, so its last good release is saved (\(image))."
                : "\(name) is in a canary, so its last approved release is saved (\(image))."
        }
        let runs = OneShotRuns(of: self, in: snapshot.store, now: snapshot.now)
        guard spec.canary != nil || UpdatePause.isPaused(self), runs?.ignoresPause != true else {
            return nil
        }
        return
            "\(name) has an unfinished update. A restore starts all its tasks with the new release."
    }
}
