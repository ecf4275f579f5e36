package import ClusterSession
import Operations
package import SwarmModel
import SwarmStore

extension ClusterSession {
    /// Deletes the credentials of removed services from skep's records, and reports each record.
    package func deleteRecordsOfRemovedServices(
        in snapshot: ClusterSnapshot,
        excludedStack: String? = nil,
        isDryRun: Bool = false,
        report: (_ subject: String) -> Void = { _ in }
    ) async throws(EngineError) {
        // A service that skep cannot decode looks like one that was removed.
        guard snapshot.unreadable.isEmpty else { return }
        let records = RemovedServiceRecords(
            in: snapshot.store,
            now: snapshot.now,
            excludedStack: excludedStack
        )
        for id in records.services where await json(of: .service(id)) != nil { return }
        for (subject, commands) in records.steps {
            for command in commands where !isDryRun {
                do throws(EngineError) { try await sendRecord(command) } catch {
                    // An interrupted or a concurrent skep has already made this write.
                    guard [404, 409].contains(error.status) else { throw error }
                }
            }
            report(subject)
        }
    }
}

extension ClusterCommand {
    package var changesServiceOrNode: Bool {
        switch self {
        case .createService, .updateService, .rollbackService, .removeService, .updateNode: true
        default: false
        }
    }
}
