import Basics
import SwarmModel

/// A stack and its cluster as the Engine API lists them.
struct ObservedCluster {
    let nodes: [Node]
    let services: [Service]
    let tasks: [Task]

    init(stack: String, at engine: EngineSocket) throws {
        nodes = try engine.get("/nodes").elements.map(Node.init)
        let all = try engine.get("/services").elements.map(Service.init)
        services = all.filter { $0.name.hasPrefix(stack + "_") }.sorted { $0.name < $1.name }
        let ids = services.map(\.id)
        tasks = try engine.get("/tasks").elements.map(Task.init)
            .filter { ids.contains($0.service) }
            .sorted { ($0.created, $0.id) < ($1.created, $1.id) }
    }

    var managers: Int { nodes.count { $0.isManager } }

    func node(named name: String) -> Node? { nodes.first { $0.name == name } }

    func service(named name: String) -> Service? { services.first { $0.name == name } }

    func tasks(of service: Service) -> [Task] { tasks.filter { $0.service == service.id } }

    /// Returns the service's tasks, except those of slots that keep failing.
    private func steadyTasks(of service: Service) -> [Task] {
        let all = tasks(of: service)
        let looping = Dictionary(grouping: all, by: \.slot).filter { _, history in
            // A rollback can keep a task that is older than the failed ones.
            let current = history.last { $0.desired != "shutdown" } ?? history.last
            return !service.isJob && history.count { $0.hasExited && $0.spec == current?.spec } >= 2
        }
        return all.filter { looping[$0.slot] == nil }
    }

    func isCrashLooping(_ service: Service) -> Bool {
        steadyTasks(of: service).count < tasks(of: service).count
    }

    /// Returns the tasks that run and stay running.
    func running(_ service: Service) -> [Task] {
        steadyTasks(of: service).filter { task in
            task.state == "running" && nodes.contains { $0.id == task.node }
        }
    }

    /// Whether the service runs all its replicas, or its job has completed.
    func hasAllReplicas(_ service: Service) -> Bool {
        let all = tasks(of: service)
        if service.isJob {
            let run = all.filter { $0.iteration == service.iteration }
            return !run.isEmpty && run.allSatisfy { $0.state == "complete" }
        }
        let count = running(service).count
        if let replicas = service.replicas { return count == replicas }
        // A global service misses a replica on each node whose last task is pending or has exited.
        let last = Dictionary(grouping: all, by: \.slot).values.compactMap(\.last)
        return count > 0 && !isCrashLooping(service)
            && !last.contains { $0.hasExited || $0.isPending }
    }

    /// A summary that changes whenever the cluster makes progress, or `nil` if the cluster is
    /// visibly in transition.
    var restingState: [String]? {
        services.contains { $0.isUpdating && !isStalled($0) } ? nil : steadyState
    }

    /// An update also keeps waiting for a pending task of its own that a drain has shut down.
    private func isStalled(_ service: Service) -> Bool {
        let start = service.updateStart.flatMap(WallTime.init(rfc3339:))
        return tasks(of: service).contains { task in
            task.isPending || task.state == "pending" && start.map { task.created >= $0 } == true
        }
    }

    /// The same summary, except that an update may be waiting for its delay.
    var steadyState: [String]? {
        guard nodes.allSatisfy({ $0.isManager == ($0.role == "manager") }) else { return nil }
        var state = nodes.map { "\($0.id) \($0.role) \($0.availability)" }.sorted()
        for service in services {
            let steady = steadyTasks(of: service).filter { task in
                task.node == nil || nodes.contains { $0.id == task.node && $0.isReady }
            }
            if steady.contains(where: \.isInTransition) { return nil }
            state.append("\(service.id) \(service.version)")
            state += steady.map { "\($0.id) \($0.state) \($0.desired)" }
        }
        return state
    }
}

extension ObservedCluster {
    struct Node {
        let id: String
        let name: String
        let version: Int
        let role: String
        let availability: String
        let isManager: Bool
        let isLeader: Bool
        let isReady: Bool
        let labels: JSONValue
        let cpus: Double

        init(_ json: JSONValue) {
            id = json[path: "ID"].text ?? ""
            name = json[path: "Description.Hostname"].text ?? ""
            version = json[path: "Version.Index"].int ?? 0
            role = json[path: "Spec.Role"].text ?? ""
            availability = json[path: "Spec.Availability"].text ?? ""
            isManager = json[path: "ManagerStatus"] != .null
            isLeader = json[path: "ManagerStatus.Leader"].flag == true
            isReady = json[path: "Status.State"].text == "ready"
            labels = json[path: "Spec.Labels"]
            cpus = Double(json[path: "Description.Resources.NanoCPUs"].int ?? 0) / 1e9
        }
    }

    struct Service {
        let id: String
        let name: String
        let version: Int
        let spec: JSONValue
        let previousSpec: JSONValue
        let update: String?
        let updateStart: String?
        let iteration: Int?

        init(_ json: JSONValue) {
            id = json[path: "ID"].text ?? ""
            spec = json[path: "Spec"]
            previousSpec = json[path: "PreviousSpec"]
            name = spec[path: "Name"].text ?? ""
            version = json[path: "Version.Index"].int ?? 0
            update = json[path: "UpdateStatus.State"].text
            updateStart = json[path: "UpdateStatus.StartedAt"].text
            iteration = json[path: "JobStatus.JobIteration.Index"].int
        }

        /// The name without the stack's prefix.
        var shortName: String { String(name.drop { $0 != "_" }.dropFirst()) }
        var reservesCPUs: Bool {
            spec[path: "TaskTemplate.Resources.Reservations.NanoCPUs"] != .null
        }
        var isUpdating: Bool { ["updating", "rollback_started"].contains(update) }
        var replicas: Int? { spec[path: "Mode.Replicated.Replicas"].int }
        var isJob: Bool { replicas == nil && spec[path: "Mode.Global"] == .null }

        var hasVolume: Bool {
            spec[path: "TaskTemplate.ContainerSpec.Mounts"].elements
                .contains { $0[path: "Type"].text == "volume" }
        }
    }

    struct Task {
        let id: String
        let service: String
        let node: String?
        /// The slot number, or the node in the global modes.
        let slot: String
        let state: String
        let desired: String
        let lacksResources: Bool

        let spec: JSONValue
        let iteration: Int?
        let created: WallTime
        /// When the task entered its state.
        let changed: WallTime

        init(_ json: JSONValue) {
            id = json[path: "ID"].text ?? ""
            service = json[path: "ServiceID"].text ?? ""
            node = json[path: "NodeID"].text
            slot = json[path: "Slot"].int.map(String.init) ?? node ?? ""
            state = json[path: "Status.State"].text ?? ""
            desired = json[path: "DesiredState"].text ?? ""
            lacksResources =
                json[path: "Status.Err"].text?.contains("insufficient resources") == true

            spec = json[path: "Spec.ContainerSpec"]
            iteration = json[path: "JobIteration.Index"].int
            created = json[path: "CreatedAt"].time
            changed = json[path: "Status.Timestamp"].time
        }

        var hasExited: Bool { ["failed", "complete"].contains(state) }
        var isDesired: Bool { !["shutdown", "remove"].contains(desired) }
        var isPending: Bool { state == "pending" && isDesired }

        var isInTransition: Bool {
            if hasExited || ["new", "pending", "rejected", "shutdown", "orphaned"].contains(state) {
                return false
            }
            return state != "running" || desired != "running"
        }
    }
}

extension JSONValue {
    /// The value at a path such as `Spec.Name`, or `null` if a key is missing.
    subscript(path path: String) -> JSONValue {
        path.split(separator: ".").reduce(self) { $0[String($1)] ?? .null }
    }

    var int: Int? { integer.map { Int($0) } }
    var time: WallTime { text.flatMap(WallTime.init(rfc3339:)) ?? WallTime(nanoseconds: 0) }
}
