import Foundation
import Synchronization

/// The local copy of a maintenance's plan, which all sequences share because their swarms have the same ID.
enum MaintenanceFile {
    private static let isReserved = Atomic(false)
    private static let directory = FileManager.default.temporaryDirectory
        .appending(path: "skep-sequences-\(ProcessInfo.processInfo.processIdentifier)").path

    /// Keeps the sequences out of the user's own state directory.
    static func prepare() { setenv("XDG_STATE_HOME", directory, 1) }

    /// Runs a command alone, and as if on a machine that has never run a maintenance.
    static func reserved<Value>(if isNeeded: Bool, _ body: () async throws -> Value) async throws
        -> Value
    {
        guard isNeeded else { return try await body() }
        while isReserved.exchange(true, ordering: .acquiring) {
            try await Task.sleep(for: .milliseconds(5))
        }
        defer {
            try? FileManager.default.removeItem(atPath: directory)
            isReserved.store(false, ordering: .releasing)
        }
        return try await body()
    }
}
