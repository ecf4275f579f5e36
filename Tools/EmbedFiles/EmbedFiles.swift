import Foundation
import PackagePlugin

/// Generates `EmbeddedFiles.all` from the data directories, so that skep needs no files at run time.
@main
struct EmbedFiles: BuildToolPlugin {
    private static let directories = ["catalogs", "lessons", "stacks", "themes"]

    func createBuildCommands(context: PluginContext, target: any Target) throws -> [Command] {
        let root = context.package.directoryURL
        let script = root.appending(path: "Tools/EmbedFiles/embed.sh")
        let output = context.pluginWorkDirectoryURL.appending(path: "EmbeddedFiles+All.swift")
        // SwiftPM caches the list of inputs, so a list of the files would miss added files and fail
        // on removed ones. The script touches this input instead, and therefore runs in every build.
        let stamp = context.pluginWorkDirectoryURL.appending(path: "stamp")
        try Data().write(to: stamp)
        return [
            .buildCommand(
                displayName: "Embedding the data files",
                executable: URL(filePath: "/bin/sh"),
                arguments: [script.path, root.path, output.path, stamp.path] + Self.directories,
                inputFiles: [stamp],
                outputFiles: [output]
            )
        ]
    }
}
