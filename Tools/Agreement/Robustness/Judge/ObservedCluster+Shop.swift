import SwarmModel

// What the docker CLI would show about the shop stack.
extension ObservedCluster {
    subscript(service: ShopService) -> Service? { self.service(named: service.name) }

    func tasks(of service: ShopService) -> [Task] { self[service].map(tasks) ?? [] }

    func node(of task: Task) -> Node? { nodes.first { $0.id == task.node } }

    /// Returns the tasks whose containers run, as far as the managers know.
    func liveTasks(of service: ShopService) -> [Task] {
        tasks(of: service).filter { $0.state == "running" && node(of: $0)?.isReady == true }
    }

    func location(of service: ShopService) -> String? {
        liveTasks(of: service).last(where: \.isServing).flatMap(node)?.name
    }

    /// Whether all the desired replicas run the current image.
    func isConverged(_ service: ShopService) -> Bool {
        guard let current = self[service] else { return false }
        let serving = liveTasks(of: service).filter(\.isServing)
        return serving.count == current.replicas ?? nodes.count
            && serving.allSatisfy { $0.image == current.image }
    }

    /// Whether the current version of a job or one-shot service has run successfully.
    func hasCompleted(_ job: ShopService) -> Bool {
        guard let last = tasks(of: job).last, let current = self[job] else { return false }
        return last.state == "complete" && last.spec.runKey == current.container.runKey
    }

    /// Returns the value that the specs have for a fact.
    func value(of fact: ClusterFact) -> String? {
        switch fact {
        case .release(let service): self[service]?.release
        case .replicas(let service): self[service]?.replicas.map(String.init)
        case .debugLevel(let service): self[service]?.container.variable("DEBUG")
        case .pause(let service): self[service].map { $0.isHeld ? "on" : "off" }
        case .location(let service): location(of: service)
        case .migration: self[.migrate]?.container.variable("MIGRATION")
        case .availability(let name): node(named: name)?.availability
        case .role(let name): node(named: name)?.role
        case .label(let name): node(named: name)?.labels["rack"]?.text
        }
    }

    /// Whether the fact has this value, and Swarm has acted on it.
    func hasReached(_ fact: ClusterFact, _ goal: String) -> Bool {
        guard value(of: fact) == goal else { return false }
        switch fact {
        // A scale does not ask for the end of a canary or a pause.
        case .replicas(let service) where self[service]?.isHeld == true:
            return String(liveTasks(of: service).count(where: \.isServing)) == goal
        case .release(let service), .replicas(let service): return isConverged(service)
        case .migration: return hasCompleted(.migrate) && hasCompleted(.setup)
        case .availability(let name) where goal == "drain":
            // The managers keep listing the tasks of a node that is down.
            return node(named: name)?.isReady == false
                || !tasks.contains { $0.state == "running" && node(of: $0)?.name == name }
        case .role(let name): return node(named: name)?.isManager == (goal == "manager")
        case .debugLevel, .pause, .location, .availability, .label: return true
        }
    }
}

extension ObservedCluster.Service {
    var container: JSONValue { spec[path: "TaskTemplate.ContainerSpec"] }
    var image: String { container[path: "Image"].text ?? "" }
    var release: String { image.imageTag }

    var constraints: [String] {
        spec[path: "TaskTemplate.Placement.Constraints"].elements.compactMap(\.text)
    }

    /// Whether the update delay is longer than an hour, which no action asks for.
    var isHeld: Bool { spec[path: "UpdateConfig.Delay"].int ?? 0 > 3_600_000_000_000 }
    /// Whether no update is in progress or paused.
    var hasFinishedUpdating: Bool { [nil, "completed", "rollback_completed"].contains(update) }

    /// Describes a setting that neither the stack file nor any action asks for.
    func temporaryChange(comparedTo original: Self) -> String? {
        if let constraint = constraints.first(where: { !$0.hasPrefix("node.hostname") }) {
            return "the constraint \(constraint)"
        }
        if isHeld { return "a very long update delay" }
        return ["Parallelism", "Order", "FailureAction", "Monitor"].map { "UpdateConfig.\($0)" }
            .first { spec[path: $0] != original.spec[path: $0] }.map { "another \($0)" }
    }
}

extension ObservedCluster.Task {
    var image: String { spec[path: "Image"].text ?? "" }
    var release: String { image.imageTag }
    var isServing: Bool { state == "running" && isDesired }
}

extension JSONValue {
    /// Returns an environment variable of a container spec.
    func variable(_ name: String) -> String? {
        self[path: "Env"].elements.compactMap(\.text).first { $0.hasPrefix(name + "=") }
            .map { String($0.dropFirst(name.count + 1)) }
    }

    /// The parts of a job's container spec that the stack file's variables set.
    var runKey: [String] {
        [variable("MIGRATION") ?? "", self[path: "Args"].elements.last?.text ?? ""]
    }
}

extension String {
    /// The tag of an image reference.
    var imageTag: String { String(prefix { $0 != "@" }.split(separator: ":").last ?? "") }
}
