package import SwarmModel

/// A cluster and the sequence of events to run on it.
///
/// Steps refer to objects by name instead of ID, so a scenario stays valid when steps are removed.
/// A step that names a missing object does nothing.
package struct Scenario: Hashable, Codable, Sendable {
    /// The random seed of the `World`.
    package var seed: UInt64
    /// The machines that join at the start.
    ///
    /// The first is a manager.
    package var nodes: [MachinePlan]
    package var steps: [ScenarioStep]

    package init(seed: UInt64, nodes: [MachinePlan], steps: [ScenarioStep]) {
        self.seed = seed
        self.nodes = nodes
        self.steps = steps
    }
}

/// The description of a simulated machine that joins the swarm in a scenario.
package struct MachinePlan: Hashable, Codable, Sendable {
    package var name: String
    package var role: NodeRole
    package var cores: Int
    package var memoryMegabytes: Int
    package var labels: [String: String]
    /// The machine's data center.
    package var zone: String
    /// The generic resources that the machine advertises, such as GPUs.
    package var generic: [GenericResource]

    package init(
        name: String,
        role: NodeRole,
        cores: Int = 4,
        memoryMegabytes: Int = 4_096,
        labels: [String: String] = [:],
        zone: String = "a",
        generic: [GenericResource] = []
    ) {
        self.name = name
        self.generic = generic
        self.role = role
        self.cores = cores
        self.memoryMegabytes = memoryMegabytes
        self.labels = labels
        self.zone = zone
    }
}

/// A service in a scenario.
///
/// Its networks, secrets and configs are given by name.
package struct ServicePlan: Hashable, Codable, Sendable {
    package var spec: ServiceSpec
    package var networks: [String] = []
    package var secrets: [String] = []
    package var configs: [String] = []

    package init(spec: ServiceSpec) { self.spec = spec }
}

/// An action that happens some time after the previous step.
package struct ScenarioStep: Hashable, Codable, Sendable {
    /// Milliseconds of cluster time since the previous step.
    package var after: Int
    package var action: ScenarioAction
    /// The node whose engine receives the request, or `nil` for any manager.
    package var via: String?

    package init(after: Int, action: ScenarioAction, via: String? = nil) {
        self.after = after
        self.action = action
        self.via = via
    }
}

/// A client request or injected fault in a scenario.
package enum ScenarioAction: Hashable, Codable, Sendable {
    case createService(ServicePlan)
    case updateService(ServicePlan)
    /// An update with an outdated or nonexistent version.
    case updateStale(ServicePlan)
    case scale(service: String, replicas: UInt64)
    /// A forced update (`--force`), which replaces every task although the settings are unchanged.
    case force(service: String)
    /// `docker stack deploy` with the text of a Compose file.
    case deploy(stack: String, text: String)
    case rollBack(service: String)
    case removeService(String)

    case setAvailability(node: String, NodeAvailability)
    case setRole(node: String, NodeRole)
    case setLabel(node: String, key: String, value: String)
    case join(MachinePlan)
    case leave(node: String, force: Bool)
    case removeNode(node: String, force: Bool)

    case createNetwork(String)
    case removeNetwork(String)
    case createSecret(String)
    case removeSecret(String)
    case createConfig(String)
    case removeConfig(String)
    case setHistoryLimit(Int)

    /// Kills the container of the service's nth running task.
    ///
    /// The index wraps around.
    case killContainer(service: String, index: Int)
    case sendRequests(service: String, count: Int)
    case powerOff(node: String)
    case powerOn(node: String)

    case cut(node: String, from: String)
    /// Powers off a whole zone at one instant.
    ///
    /// `powerBack` powers it on again.
    case powerCut(zone: String)
    case powerBack(zone: String)
    /// Delays the machine's disk syncs by the given milliseconds.
    ///
    /// 0 removes the delay.
    case slowDisk(node: String, milliseconds: Int)
    /// Makes the machine's clock run `permille` thousandths too fast and shifts it by `offset`
    /// milliseconds.
    case skewClock(node: String, permille: Int, offset: Int)

    /// Partitions two zones from each other.
    case partition(zone: String, from: String)
    case isolate(node: String)
    /// Degrades a link.
    ///
    /// Latency is in milliseconds, and loss and duplication are percentages.
    case disturb(zone: String, to: String, latency: Int, loss: Int, duplication: Int)
    case healLinks
}

extension ScenarioAction {
    /// The zone that the action powers off or on, or `nil` for other actions.
    var powerCutZone: String? {
        switch self {
        case .powerCut(let zone), .powerBack(let zone): zone
        default: nil
        }
    }

    var isPowerBack: Bool {
        if case .powerBack = self { true } else { false }
    }
}
