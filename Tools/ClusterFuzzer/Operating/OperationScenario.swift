import SwarmModel
import SwarmStore

extension Flaw {
    /// The injectable bugs that only scenarios with skep's own operations, such as drain and
    /// rollback, can find.
    package static let ofOperations = allCases.drop { $0 != .rollsBackToPreviousSpec }
}

extension Scenario {
    /// A scenario in which skep's operations run between faults and other clients' updates.
    package init(operationsSeed seed: UInt64, steps: Int) {
        var writer = OperationScenarioWriter(seed: seed)
        self.init(seed: seed, nodes: writer.machines, steps: writer.setup())
        // Each operation takes minutes of simulated time, so these scenarios have fewer steps.
        while self.steps.count < steps / 2 { self.steps += writer.episode() }
        self.steps += writer.release() + writer.volumeMove() + writer.restore() + writer.rotation()
    }
}

/// Generates random episodes: an operation, followed by events that interfere with it.
private struct OperationScenarioWriter {
    let machines: [MachinePlan]
    private var draw: RandomChoices
    private var faults: ScenarioWriter
    private var services: [ServicePlan] = []
    private var imageCount = 0
    /// Whether the scenario injects faults.
    ///
    /// Without faults, stricter invariants apply.
    private let hasFaults: Bool

    init(seed: UInt64) {
        var draw = RandomChoices(seed: seed &* 0x9E37_79B9_7F4A_7C15)
        let managers = draw.oneIn(2) ? 3 : 1
        machines = (1...draw.number(3...5)).map {
            MachinePlan(
                name: "n\($0)",
                role: $0 <= managers ? .manager : .worker,
                zone: draw.zone()
            )
        }
        hasFaults = draw.oneIn(2)
        faults = ScenarioWriter(seed: seed, nodes: machines.map(\.name))
        self.draw = draw
    }

    mutating func setup() -> [ScenarioStep] {
        services = (1...draw.number(2...3)).map { service("s\($0)") }
        return services.map { ScenarioStep(after: 0, action: .createService($0)) }
    }

    private mutating func service(_ name: String) -> ServicePlan {
        var spec = ServiceSpec(name: name)
        spec.labels[StackLabel.namespace] = SimulatedOperator.stack
        spec.task.container.image = image(isGood: true)
        spec.mode = draw.choice([
            (3, .replicated(replicas: 1)), (6, .replicated(replicas: UInt64(draw.number(2...5)))),
            (1, .global),
        ])
        if !draw.oneIn(5) {
            spec.update = UpdateConfig(
                parallelism: UInt64(draw.number(1...2)),
                delay: .seconds(draw.choice([(1, 0), (2, 4)])),
                failureAction: draw.oneIn(2) ? .rollback : .pause,
                order: draw.oneIn(3) ? .startFirst : .stopFirst
            )
        }
        if draw.oneIn(4) { spec.rollback = UpdateConfig(parallelism: 2, delay: .seconds(1)) }
        if draw.oneIn(4) { spec.task.resources.reservations.memoryBytes = 900 << 20 }
        spec.task.container.mounts = draw.choice([
            (4, []), (2, [Mount(kind: .bind, source: "/tmp", target: "/data")]),
            (2, [Mount(source: "data", target: "/data")]),
            (1, [Mount(source: "data", target: "/data", readOnly: true)]),
        ])
        // docker always sends this block. A saved world has it after a pin, and an unsaved one must too.
        if !spec.task.container.mounts.isEmpty { spec.task.emptyBlocks.shown.insert(.placement) }
        var plan = ServicePlan(spec: spec)
        if draw.oneIn(5) { plan.avoidedNode = node() }
        return plan
    }

    /// Tags are numbered in order, so that an invariant can tell which release is earlier.
    private mutating func image(isGood: Bool) -> String {
        imageCount += 1
        let good = draw.choice([(5, SimulatedImages.steady), (1, SimulatedImages.slow)])
        let bad = draw.choice([(2, SimulatedImages.broken), (1, SimulatedImages.polite)])
        return "\(isGood ? good : bad):v\(imageCount)"
    }

    private mutating func node() -> String { draw.element(machines)?.name ?? "n1" }

    private mutating func soon(_ action: ScenarioAction) -> ScenarioStep {
        let wait = draw.choice([(1, draw.number(0...500)), (3, draw.number(500...7_000))])
        return ScenarioStep(after: wait, action: action)
    }

    private mutating func later(_ action: ScenarioAction) -> ScenarioStep {
        ScenarioStep(after: draw.number(30_000...100_000), action: action)
    }

    mutating func episode() -> [ScenarioStep] {
        let plan = draw.element(services) ?? services[0]
        let name = plan.spec.name
        let target = node()
        var steps: [ScenarioStep]
        switch draw.number(0...10) {
        case 0...3:
            let change = SpecChange.image(image(isGood: !draw.oneIn(3)))
            steps = [later(.operate(.edit(service: name, change)))]
            if !draw.oneIn(3) { steps.append(soon(.operate(.pause(service: name)))) }
            steps += interference(with: plan)
            if draw.oneIn(2) { steps.append(soon(.operate(.resume(service: name)))) }
            if draw.oneIn(2) { steps.append(soon(.operate(.rollBack(service: name)))) }
        case 4: steps = [later(.operate(.rollBack(service: name)))] + interference(with: plan)
        case 5...6:
            // The second step changes nothing and gives the update time to settle.
            let rotation =
                [.rotateRegistryAuth(service: name), .operate(.cancel)] as [ScenarioAction]
            steps = draw.oneIn(2) ? rotation.map { later($0) } : []
            steps += [later(.operate(.drain(node: target)))] + interference(with: plan)
            if draw.oneIn(4) { steps.append(later(.rollBack(service: name))) }
            steps.append(later(.setAvailability(node: target, .active)))
        case 7...8:
            steps = [
                later(.setAvailability(node: target, .drain)),
                later(.setAvailability(node: target, .active)),
                soon(.operate(.rebalance(service: draw.oneIn(2) ? name : nil))),
            ]
            steps += machines.map {
                soon(.setLabel(node: $0.name, key: "n", value: "\(imageCount)"))
            }
            .prefix(draw.oneIn(2) ? 3 : 0)
            steps += interference(with: plan)
        default:
            let stopped = services.map(\.spec).filter { !$0.task.container.mounts.isEmpty }
            let nodes = Set([target, node()]).sorted()
            steps = [later(.operate(.maintain(nodes: nodes, stopInPlace: stopped.map(\.name))))]
            if hasFaults {
                let other = "n\(draw.number(1...3))"
                steps += [soon(.powerOff(node: other)), later(.powerOn(node: other))]
            }
            steps += interference(with: plan)
        }
        return steps
    }

    /// A canary or a staged deployment, and events that interfere with it.
    mutating func release() -> [ScenarioStep] {
        let plan = draw.element(services) ?? services[0]
        let name = plan.spec.name
        guard draw.oneIn(2) else {
            let images = services.map { _ in image(isGood: !draw.oneIn(4)) }
            return [
                later(
                    .operate(.release(.deploy(services: services.map(\.spec.name), images: images)))
                )
            ] + interference(with: plan)
        }
        let canary = ReleaseAction.canary(
            service: name,
            image: image(isGood: !draw.oneIn(3)),
            steps: draw.oneIn(2) ? "1,75%" : "50%",
            bakeSeconds: draw.oneIn(2) ? 10 : nil
        )
        var steps = [later(.operate(.release(canary)))] + interference(with: plan)
        if draw.oneIn(2) {
            steps.append(later(.operate(.release(.promote(service: name, isFull: draw.oneIn(3))))))
        }
        steps += interference(with: plan)
        if draw.oneIn(3) { steps.append(soon(.operate(.rollBack(service: name)))) }
        return steps
    }

    /// A move of a database's volume, and events that interfere with it.
    mutating func volumeMove() -> [ScenarioStep] {
        var spec = ServiceSpec(name: "db")
        spec.task.container.image = image(isGood: true)
        spec.task.container.mounts = [Mount(source: spec.name, target: "/data")]
        spec.mode = .replicated(replicas: 1)
        let plan = ServicePlan(spec: spec)
        let target = (draw.element(machines) ?? machines[0]).name
        return [later(.createService(plan)), later(.operate(.moveVolume(spec.name, to: target)))]
            + interference(with: plan) + interference(with: plan)
            + [later(.operate(.rollBack(service: spec.name)))]
    }

    /// A backup, the loss of some objects, and a restore that is interfered with and repeated.
    mutating func restore() -> [ScenarioStep] {
        var (app, job) = (ServicePlan(spec: ServiceSpec(name: "app")), ServiceSpec(name: "job"))
        app.spec.task.container.image = image(isGood: true)
        (app.networks, app.configs) = (["net"], ["settings"])
        job.task.container.image = SimulatedImages.brief
        job.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1)
        let (lost, kept) = (services[0], services[1])
        var steps = [later(.createNetwork("net")), soon(.createConfig("settings"))]
        steps += [soon(.createService(app)), soon(.createService(ServicePlan(spec: job)))]
        // The backup must not contain the temporary change of a paused update.
        steps += [
            soon(.operate(.edit(service: lost.spec.name, .image(image(isGood: true))))),
            soon(.operate(.pause(service: lost.spec.name))), soon(.operate(.backUp)),
            soon(.edit(service: kept.spec.name, .label("after-backup"))),
        ]
        steps += [app.spec, job, lost.spec].map { soon(.removeService($0.name)) }
        steps += [later(.removeNetwork("net")), soon(.removeConfig("settings"))]
        steps.append(soon(.operate(.crash(afterRequests: draw.number(0...6)))))
        return steps + [later(.operate(.restore))] + interference(with: lost)
            + [later(.operate(.restore))]
    }

    /// A rotation of the config of two services, which is interfered with and repeated.
    mutating func rotation() -> [ScenarioStep] {
        var users = [service("r1"), service("r2")]
        for index in users.indices { users[index].configs = ["site"] }
        let rotate = ScenarioAction.operate(.rotate(config: "site"))
        var steps = [later(.createConfig("site"))] + users.map { soon(.createService($0)) }
        steps += [later(rotate)] + users.flatMap { interference(with: $0) }
        return steps + [later(rotate)]
    }

    private mutating func interference(with plan: ServicePlan) -> [ScenarioStep] {
        let name = plan.spec.name
        var steps: [ScenarioStep] = []
        for _ in 0..<draw.number(0...2) {
            switch draw.number(0...11) {
            case 0...1:
                let change = SpecChange.scale(UInt64(draw.number(1...5)))
                let bySkep = ScenarioAction.operate(.edit(service: name, change))
                steps.append(soon(draw.oneIn(2) ? bySkep : .edit(service: name, change)))
            case 2: steps.append(soon(.edit(service: name, .label("t\(draw.number(1...9))"))))
            case 3: steps.append(soon(.edit(service: name, .updateDelay(seconds: 7))))
            case 4:
                var spec = plan.spec
                spec.task.container.image = image(isGood: !draw.oneIn(4))
                steps.append(soon(.edit(service: name, .redeploy(spec))))
            case 5: steps.append(soon(.rollBack(service: name)))
            case 6: steps.append(soon(.operate(.cancel)))
            case 7...8:
                steps.append(soon(.operate(.crash(afterRequests: draw.number(0...4)))))
                steps.append(later(.operate(.recover(cancels: draw.oneIn(2)))))
            case 9: steps.append(soon(.killContainer(service: name, index: draw.number(0...4))))
            default:
                guard hasFaults else { break }
                steps.append(soon(faults.storm()))
                if draw.oneIn(2) { steps.append(later(.healLinks)) }
            }
        }
        return steps
    }
}
