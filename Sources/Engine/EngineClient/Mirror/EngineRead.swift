import Basics
import SwarmModel

/// The lists that a session keeps up to date.
enum EngineList: CaseIterable, Hashable, Sendable {
    case cluster, nodes, services, networks, secrets, configs, volumes, containers, tasks

    /// Docker's name for the object type.
    var word: String {
        switch self {
        case .cluster: "swarm"
        case .nodes: "node"
        case .services: "service"
        case .networks: "network"
        case .secrets: "secret"
        case .configs: "config"
        case .volumes: "volume"
        case .containers: "container"
        case .tasks: "task"
        }
    }
}

/// A query for cluster state.
enum EngineRead: Hashable, Sendable {
    case list(EngineList)
    case tasksOf([ServiceID])
    case tasksOn([NodeID])
    /// Tasks whose service no longer exists, which an engine can only find by ID.
    case tasks([TaskID])

    var request: EngineRequest {
        switch self {
        case .list(.cluster): EngineRequest(.get, "/swarm")
        case .list(.nodes): EngineRequest(.get, "/nodes")
        // `status` adds each service's task counts. When a count changes, the service's tasks are
        // reloaded.
        case .list(.services):
            EngineRequest(.get, "/services", query: [(name: "status", value: "true")])
        case .list(.networks): Self.filtered("/networks", "scope", ["swarm"])
        case .list(.secrets): EngineRequest(.get, "/secrets")
        case .list(.configs): EngineRequest(.get, "/configs")
        // An engine lists only the volumes of its own node.
        case .list(.volumes): EngineRequest(.get, "/volumes")
        // Standalone containers, also only on the engine's own node.
        case .list(.containers):
            EngineRequest(
                .get,
                "/containers/json",
                query: [(name: "all", value: "1"), EngineRequest.filters(["is-task": ["false"]])]
            )
        case .list(.tasks): EngineRequest(.get, "/tasks")
        case .tasksOf(let ids): Self.filtered("/tasks", "service", ids.map(\.description))
        case .tasksOn(let ids): Self.filtered("/tasks", "node", ids.map(\.description))
        case .tasks(let ids): Self.filtered("/tasks", "id", ids.map(\.description))
        }
    }

    private static func filtered(_ path: String, _ key: String, _ values: [String])
        -> EngineRequest
    {
        EngineRequest(.get, path, query: [EngineRequest.filters([key: values])])
    }
}

/// An event from the engine's `/events` stream, reduced to the fields that decide which lists to
/// reload.
struct EngineEventHint: Sendable {
    let type: String
    let action: String
    let id: String
    /// The container's service ID, or empty for a standalone container.
    let service: String
    /// Nanoseconds since 1970, or 0 if the event has no timestamp.
    let time: Int64

    /// Parses one line of the event stream, or returns `nil` if the line is not an event.
    init?(line: [UInt8]) {
        guard let value = try? JSONValue(bytes: line), let type = value["Type"]?.text else {
            return nil
        }
        self.type = type
        action = value["Action"]?.text ?? ""
        time = value["timeNano"]?.integer ?? 0
        let actor = value["Actor"]
        id = actor?["ID"]?.text ?? ""
        service = actor?["Attributes"]?["com.docker.swarm.service.id"]?.text ?? ""
    }

    init(type: String, action: String = "update", id: String = "", service: String = "") {
        self.type = type
        self.action = action
        self.id = id
        self.service = service
        time = 0
    }
}
