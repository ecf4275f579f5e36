import Basics

/// An action of a generated scenario.
struct GeneratedAction: Sendable {
    let kind: UserAction
    /// The stack of a deployment, or else the one service.
    var services: [GeneratedService] = []
    /// An index into ``TestCluster/nodes``.
    var node: Int?

    init(_ kind: UserAction, _ services: [GeneratedService] = [], node: Int? = nil) {
        (self.kind, self.services, self.node) = (kind, services, node)
    }

    /// The service for which the action releases a version that fails only when it runs.
    var defectiveService: String? {
        [.deploy, .release].contains(kind) ? services.first { $0.defect != nil }?.name : nil
    }
}

/// A random stack and a sequence of actions on it.
///
/// Each action is one case. The scenario depends only on the seed, so every kind of cluster runs
/// the same cases.
struct GeneratedScenario {
    private(set) var actions: [GeneratedAction] = []
    private var services: [GeneratedService] = []
    private var random: SeededGenerator
    private var drained: [Int] = []
    private var hasChangedRole = false

    init(seed: UInt64) {
        random = SeededGenerator(seed: seed)
        services = (0..<3).map { GeneratedService(number: $0, using: &random) }
        actions = [GeneratedAction(.deploy, services)]
        while actions.count < 6 {
            if let action = nextAction() { actions.append(action) }
        }
        actions += ending()
    }

    /// Returns a random action, or `nil` if the drawn action does not apply.
    private mutating func nextAction() -> GeneratedAction? {
        let index = random.pick(Array(services.indices))
        switch random.pick(Array(0..<12)) {
        case 0, 1:
            guard services[index].mode == .replicated else { return nil }
            let others = [0, 1, 2, 3, 4, 6].filter { $0 != services[index].replicas }
            services[index].replicas = random.pick(others)
            return GeneratedAction(.scale, [services[index]])
        case 2:
            services[index].version = services[index].version % 3 + 1
            return GeneratedAction(.release, [services[index]])
        case 3: return GeneratedAction(.restart, [services[index]])
        case 4:
            services[index].version = services[index].version % 3 + 1
            services[index].reservation = random.pick(GeneratedService.reservations)
            return GeneratedAction(.deploy, services)
        case 5:
            let others = GeneratedService.constraints.filter { $0 != services[index].constraint }
            services[index].constraint = random.pick(others)
            return GeneratedAction(.deploy, services)
        case 6...9:
            guard drained.count < 3 else { return nil }
            let node = random.pick((0..<5).filter { !drained.contains($0) })
            drained.append(node)
            return GeneratedAction(random.pick([.drainNow, .safeDrain]), node: node)
        case 10: return drained.popLast().map { GeneratedAction(.activate, node: $0) }
        default:
            guard !hasChangedRole else { return nil }
            hasChangedRole = true
            // The third manager serves the test's connection, so it keeps its role.
            return GeneratedAction(.role, node: random.pick([0, 1, 3]))
        }
    }

    /// Returns the actions that would leave little to test after them.
    private mutating func ending() -> [GeneratedAction] {
        let index = random.pick(Array(services.indices))
        switch random.pick(Array(0..<5)) {
        case 0 where services[index].runsImageCommand:
            services[index].defect = .crash
            return [
                GeneratedAction(.release, [services[index]]),
                GeneratedAction(.undo, [services[index]]),
            ]
        case 1 where !services[index].isJob:
            services[index].defect = .failingHealthCheck
            return [GeneratedAction(.deploy, services), GeneratedAction(.undo, [services[index]])]
        case 2: return [GeneratedAction(.undo, [services[index]])]
        default: return [GeneratedAction(.removeNode, node: 4)]
        }
    }
}
