import Compose
import FoundationEssentials
import Operations
import Procedures
import SwarmModel
import SwarmStore

/// Exports the files of a stack that is copied to another cluster.
enum MovedStack {
    /// Writes the stack's files, without overwriting a file that has different contents.
    ///
    /// - Parameters:
    ///   - stack: the specs of the running stack.
    ///   - file: the path of the Compose file. The other files are written next to it.
    ///   - store: the state of the destination cluster.
    /// - Returns: notices for the user.
    /// - Throws: an error if a file conflicts or the destination lacks a secret.
    static func write(_ stack: StackSpecs, to file: String, for store: Store) throws -> [String] {
        let export = try export(stack, to: file, for: store)
        let missing = export.secrets.filter { store.secret(named: $0) == nil }
        guard missing.isEmpty else {
            let lines = missing.map { ":docker secret create \($0) FILE" }.joined(separator: ", ")
            let message =
                """
                wrote \(file), but secrets cannot be exported. Create them in this cluster with \
                \(lines)
                """
            throw RunError(([message] + export.warnings).joined(separator: "; "))
        }
        return ["wrote \(file); the stack keeps running in the source cluster"]
            + export.warnings
    }

    /// Writes the files, in which the objects of `store` that belong to other stacks are external.
    static func export(_ stack: StackSpecs, to file: String, for store: Store) throws -> StackExport
    {
        func isOthers(_ labels: [String: String]) -> Bool {
            labels[StackLabel.namespace] != stack.name
        }
        var stack = stack
        for index in stack.services.indices {
            stack.services[index].labels = stack.services[index].labels.withoutInternalLabels
        }
        let export = StackExport(
            stack,
            externalNetworks: Set(store.networks.filter { isOthers($0.spec.labels) }.map(\.name)),
            externalConfigs: Set(store.configs.filter { isOthers($0.spec.labels) }.map(\.name))
        )
        let manager = FileManager.default
        let parent = file.expandingHome.dropLast(StackExport.fileName.count)
        let files = export.files.map { (path: String(parent) + $0.path, data: Data($0.bytes)) }
        for (path, data) in files
        where manager.fileExists(atPath: path) && manager.contents(atPath: path) != data {
            throw RunError(
                "\(path) already exists with different contents: specify another directory"
            )
        }
        for (path, data) in files {
            try manager.createDirectory(
                at: URL(filePath: path).deletingLastPathComponent(),
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
            try PrivateFile.write(Array(data), to: path)
        }
        return export
    }
}
