import ArgumentParser
import Grammar
import Procedures

/// `skep volume restore`: replaces a volume with the files of a tar archive.
struct VolumeRestoreCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore a volume from a tar archive.",
        discussion: """
            Extracts the archive into a temporary volume while the old data still exists. Then \
            stops the services that use the volume, replaces it, and starts them on that node. \
            A restore never merges files. The archive can be compressed with gzip or zstd.

            Examples:
              skep volume restore shop_data shop_data.tar --replace
              skep volume restore shop_data shop_data.tar --node node3
              skep volume restore shop_data all.tar.gz --directory backup/db
            """
    )

    @Argument(help: "Name of the volume.")
    var volume: String

    @Argument(help: "Archive to read, or `-` for stdin.", completion: .file())
    var file: String

    @OptionGroup var node: NodeOption

    @Flag(help: "Delete the files that the volume has now.")
    var replace = false

    @Option(
        help: ArgumentHelp(
            "Directory in the archive that has the volume's files, or `.` for the whole archive. (default: detected)",
            valueName: "path"
        )
    )
    var directory: String?

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: ChangeOptions

    var procedure: RestoreVolume {
        var restore = RestoreVolume(volume, on: node.name, from: file, replace: replace)
        restore.directory = directory
        restore.isConfirmed = change.yes.isSet
        return restore
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(procedure, in: console, accepting: risks.accept)
    }
}
