import Basics
import EngineClient
import SwarmModel

/// The Docker or Podman of this machine, and what is one cluster's on it.
struct ContainerEngine: Sendable {
    enum Label {
        /// On all that a cluster makes: nothing without it is ever removed.
        static let cluster = "skep.cluster"
        static let task = "skep.task"
        static let node = "skep.node"
    }

    /// In what engines differ.
    struct Traits: Sendable {
        var isPodman = false
        /// Podman leaves health checks to timers of systemd, which need not be there.
        var checksHealth: Bool { !isPodman }
        /// The networks of a rootless engine are in a namespace of its own, and Docker Desktop's
        /// in another machine: only what they publish is reached.
        var hidesAddresses = false
    }

    let connection: EngineConnection
    /// The cluster's: names of its objects begin with it.
    let mark: String
    private(set) var traits = Traits()

    init(_ connection: EngineConnection, mark: String) async throws(EngineError) {
        self.connection = connection
        self.mark = mark
        let info = try await call(.get, "/info")
        guard info["ServerVersion"]?.text?.hasPrefix("skep-") != true else {
            let words = "\(connection.target.address) is a skep, which runs no containers"
            throw EngineError(status: 400, message: words)
        }
        let parts = try await call(.get, "/version")["Components"]?.elements ?? []
        traits.isPodman = parts.contains { $0["Name"]?.text == "Podman Engine" }
        traits.hidesAddresses =
            info["SecurityOptions"]?.elements.contains("name=rootless") == true
            // Podman 4.3 says it this way alone.
            || info["Rootless"]?.flag == true
            || info["OperatingSystem"]?.text == "Docker Desktop"
    }

    var labels: JSONValue { JSONValue([Label.cluster: mark]) }

    /// For lists: this cluster's objects alone.
    var ownOnly: [String: [String]] { ["label": ["\(Label.cluster)=\(mark)"]] }

    /// - Returns: the answer; null if it has no content.
    @discardableResult
    func call(
        _ method: EngineRequest.Method,
        _ path: String,
        _ query: [(name: String, value: String)] = [],
        body: JSONValue? = nil
    ) async throws(EngineError) -> JSONValue {
        let bytes = try await connection.send(EngineRequest(method, path, query: query, body: body))
        return (try? JSONValue(bytes: bytes)) ?? .null
    }

    /// `nil` if there is no such thing.
    func find(_ path: String) async throws(EngineError) -> JSONValue? {
        do { return try await call(.get, path) } catch {
            if error.status == 404 { return Optional.none }
            throw error
        }
    }

    /// The cluster's containers, running or not.
    func containers(_ filters: [String: [String]] = [:]) async throws(EngineError) -> [JSONValue] {
        let filter = EngineRequest.filters(ownOnly.merging(filters) { own, _ in own })
        return try await call(.get, "/containers/json", [("all", "1"), filter]).elements
    }

    /// Makes a bridge, or finds it made.
    ///
    /// Without looking first: Podman 4.3 forgets to keep a network apart once that was inspected.
    func make(_ bridge: ContainerPlan.Bridge) async throws(EngineError) {
        let body: JSONValue = [
            "Name": .string(bridge.name), "Driver": "bridge", "CheckDuplicate": true,
            "Internal": .bool(bridge.isInternal), "Labels": labels,
        ]
        do { try await call(.post, "/networks/create", body: body) } catch {
            if !error.message.contains("already exists") { throw error }
        }
    }

    /// The names of the cluster's networks.
    func networks() async throws(EngineError) -> [String] {
        try await call(.get, "/networks", [EngineRequest.filters(ownOnly)]).elements.compactMap(
            ownName
        )
    }

    /// The names of the cluster's volumes.
    func volumes() async throws(EngineError) -> [String] {
        let list = try await call(.get, "/volumes", [EngineRequest.filters(ownOnly)])
        return (list["Volumes"]?.elements ?? []).compactMap(ownName)
    }

    private func ownName(of object: JSONValue) -> String? {
        object["Labels"]?[Label.cluster]?.text == mark ? object["Name"]?.text : nil
    }

    /// A container that has ended meanwhile is no fault.
    func send(_ signal: String, to container: String) async throws(EngineError) {
        do { try await call(.post, "/containers/\(container)/kill", [("signal", signal)]) } catch {
            if error.status != 404, error.status != 409 { throw error }
        }
    }

    /// Removes a container with the volumes that have no name.
    func remove(_ container: String) async throws(EngineError) {
        // Podman's `force` would wait for the grace period.
        try? await send("KILL", to: container)
        do {
            try await call(.delete, "/containers/\(container)", [("force", "1"), ("v", "1")])
        } catch {
            if error.status != 404 { throw error }
        }
    }
}

extension EngineError {
    /// The engine has said nothing, so that asking again may help.
    var isSilence: Bool { status == 0 }
}
