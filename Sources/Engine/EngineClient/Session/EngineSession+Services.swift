import Basics
import ClusterSession
import SwarmModel

// Handles services whose specs have no placement, which clients other than the Docker CLI can
// create.
extension EngineSession {
    /// Ensures that a service can be updated and later rolled back without harming the managers.
    ///
    /// A rollback restores the spec that an update replaced. The missing placement is therefore
    /// added first, in a separate update that replaces no tasks.
    ///
    /// - Returns: the version and spec on which to base the change.
    func placed(
        _ service: String,
        version: UInt64,
        spec: JSONValue
    ) async throws(EngineError) -> (version: UInt64, spec: JSONValue) {
        guard service.hasPrefix("/services/"), spec.lacksPlacement else { return (version, spec) }
        let query = ["registryAuthFrom": "spec"]
        let whole = spec.withPlacement
        _ = try await update(service, version: version, query: query, from: spec, to: whole)
        // Read the raw object, so that an engine that omits the placement is not updated endlessly.
        let (found, object) = try await object(service, version: nil)
        return (found, object["Spec"] ?? whole)
    }

    /// Rolls a service back to its previous spec.
    ///
    /// A manager restores the previous spec exactly as stored. If the previous or the current spec
    /// has no placement, both are sent with a placement and the rollback is done as an ordinary
    /// update.
    func rollBack(_ id: ServiceID, version: UInt64) async throws(EngineError) -> CommandOutcome {
        let path = "/services/\(id)"
        let (found, service) = try await object(path, version: version)
        let spec = service["Spec"] ?? .object([])
        var query = ["registryAuthFrom": "spec"]
        if let previous = service["PreviousSpec"], previous != .null,
            spec.lacksPlacement || previous.lacksPlacement
        {
            // Use the previous spec's credentials, like Docker's client-side rollback. If a
            // placement must be added first, that update overwrites the previous spec with newer
            // credentials.
            if !spec.lacksPlacement { query["registryAuthFrom"] = "previous-spec" }
            let (safe, now) = try await placed(path, version: found, spec: spec)
            return try await update(path, version: safe, query: query, from: now, to: previous)
        }
        query["rollback"] = "previous"
        return try await update(path, version: found, query: query, from: spec, to: spec)
    }
}
