import ArgumentParser
import Grammar
import Procedures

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

    func validate() throws {
        if output == .standardStream, change.output.format != "table" {
            throw ValidationError(
                "--format cannot be combined with -o -, which writes the archive to stdout"
            )
        }
    }

    var procedure: BackUpVolume {
        var backup = BackUpVolume(volume, on: node.name, to: output, keepsExisting: keepsExisting)
        backup.live = live
        backup.isConfirmed = change.yes.isSet
        return backup
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(procedure, in: console, accepting: risks.accept)
    }
}
