import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

// Lookups for information that the engine's lists omit.
extension EngineSession {
    /// Finds a network by name, including the swarm-scoped `host` and `bridge` networks.
    ///
    /// The network list omits those two, but services refer to them by ID (moby:
    /// daemon/cluster/networks.go, `populateNetworkID`).
    package func network(called name: String) async throws(EngineError) -> FoundNetwork? {
        if let known = mirror.store.network(named: name), known.name == name {
            return FoundNetwork(id: known.id)
        }
        let path = "/networks/\(percentEncoded(name))"
        let isPredefined = ["host", "bridge"].contains(name)
        let query = isPredefined ? [(name: "scope", value: "swarm")] : []
        do throws(EngineError) {
            let bytes = try await verifiedResponse(to: EngineRequest(.get, path, query: query))
            guard let response = try? JSONValue(bytes: bytes) else { return nil }
            return FoundNetwork(
                id: response["Id"]?.text.flatMap { NetworkID($0) },
                scope: response["Scope"]?.text ?? ""
            )
        } catch {
            if error.status == 404 { return nil }
            throw error
        }
    }

    /// Compares a secret's data by sending an update that always fails, because no object has
    /// version 0.
    ///
    /// Managers check the data before the version, and return a distinct error if it differs
    /// (swarmkit: manager/controlapi/secret.go, `UpdateSecret`).
    package func holds(_ data: [UInt8], in secret: Secret) async -> Bool? {
        let request = EngineSecretRequest(secret.spec, data: data)
        guard let body = try? JSONValue(encoding: request) else { return nil }
        var probe = EngineRequest(
            .post,
            "/secrets/\(secret.id)/update",
            query: [(name: "version", value: "0")],
            body: body
        )
        probe.isProbe = true
        do throws(EngineError) {
            _ = try await connection.send(probe)
            return nil
        } catch {
            if error.message.contains("only updates to Labels are allowed") { return false }
            return error.message.contains("update out of sequence") ? true : nil
        }
    }
}

extension ClusterCommand {
    /// Returns the complete replacement spec, as the Docker CLI sends it, or `nil` if the command's
    /// changes are merged into the existing spec.
    func wholeSpec(_ options: RequestOptions) throws -> JSONValue? {
        guard options.replacesSpec, case .updateService(_, _, let spec) = self else { return nil }
        return try JSONValue(encoding: spec).withPlacement
    }
}
