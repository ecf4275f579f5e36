import Console
import FoundationEssentials
import Hosting
import Procedures

/// Stores operations from outside the console in the state directory, so that a resumed demo still
/// shows them.
struct ExternalOperationFile: Sendable {
    private let path: String

    init(_ directory: StateDirectory) { path = directory.path + "/deeds.json" }

    /// Returns the stored operations.
    ///
    /// An unreadable file counts as empty, since the data is only informational.
    func read() -> [ExternalOperation] {
        guard let data = FileManager.default.contents(atPath: path) else { return [] }
        return (try? JSONDecoder().decode([ExternalOperation].self, from: data)) ?? []
    }

    /// Appends an operation by replacing the file atomically.
    func add(_ action: ExternalOperation) {
        guard let data = try? JSONEncoder().encode(read() + [action]) else { return }
        try? PrivateFile.write(Array(data), to: path)
    }
}
