import Compose
import FoundationEssentials
import SwarmModel
import SwarmStore

/// The files of a stack that goes from one cluster to another.
enum MovedStack {
    /// Writes them, over none that says something else.
    ///
    /// - Parameters:
    ///   - stack: as it runs.
    ///   - file: the stack file; the others lie beside it.
    ///   - store: the cluster that it goes to.
    /// - Returns: what the user should know.
    /// - Throws: what is in the way, or is missing there.
    static func write(_ stack: StackSpecs, to file: String, for store: Store) throws -> [String] {
        func isOthers(_ labels: [String: String]) -> Bool {
            labels[StackLabel.namespace] != stack.name
        }
        let export = StackExport(
            stack,
            externalNetworks: Set(store.networks.filter { isOthers($0.spec.labels) }.map(\.name)),
            externalConfigs: Set(store.configs.filter { isOthers($0.spec.labels) }.map(\.name))
        )
        let manager = FileManager.default
        let folder = StackFiles.expanded(file).dropLast(StackExport.fileName.count)
        let files = export.files.map { (path: String(folder) + $0.path, data: Data($0.bytes)) }
        for (path, data) in files
        where manager.fileExists(atPath: path) && manager.contents(atPath: path) != data {
            throw Failure(
                "\(path) says something else and was left as it is: name another folder after the tab"
            )
        }
        for (path, data) in files {
            let place = URL(filePath: path)
            // Environments hold passwords.
            try manager.createDirectory(
                at: place.deletingLastPathComponent(),
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
            try data.write(to: place, options: .atomic)
        }
        let missing = export.secrets.filter { store.secret(named: $0) == nil }
        guard missing.isEmpty else {
            let lines = missing.map { ":docker secret create \($0) FILE" }.joined(separator: ", ")
            let words =
                "\(file) is written, but secrets go into no file: make them here with \(lines)"
            throw Failure(([words] + export.warnings).joined(separator: "; "))
        }
        return ["written to \(file); the cluster that it comes from keeps it running"]
            + export.warnings
    }
}
