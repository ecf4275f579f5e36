import Localization
import Basics
import ClusterSession
import Compose
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Stacks

// Deploys the stack `s` with the steps and the records of `skep deploy`.
extension TestCluster {
    func request(_ services: [String], steps: String? = nil, bake: Int? = nil, prune: Bool = false)
        throws -> StackRequest
    {
        let text = "services:\n" + services.map { "  \($0)\n" }.joined()
        let stack = try ComposeLoader.load(
            ComposeInput(files: [SourceFile(path: "s.yml", text: text)])
        ) { _ in [] }
        var request = try StackRequest(stack, as: "s", options: StackOptions(prune: prune))
        request.rollout.steps = steps
        request.rollout.bake = bake.map { .seconds($0) }
        return request
    }

    mutating func deploy(
        _ services: String...,
        steps: String? = nil,
        bake: Int? = nil,
        prune: Bool = false
    ) throws {
        try deploy(try request(services, steps: steps, bake: bake, prune: prune))
    }

    mutating func deploy(_ request: StackRequest) throws {
        try complete(deployment(of: request))
        try superviseAll(request.rollout.bake == nil ? 60 : 15)
    }

    func deployment(of request: StackRequest) throws -> StackDeployment {
        try StackDeployment(request, in: snapshot, owner: .named("test"), describedBy: nil)
    }

    /// Runs a deployment until it ends, or until `client` returns `nil` because skep is killed.
    @discardableResult
    mutating func run(
        _ deployment: StackDeployment,
        through client: (inout Self, ClusterCommand) -> Result<CommandOutcome, EngineError>? = {
            $0.recorded($1)
        }
    ) -> StackDeployment {
        var runner = OperationRunner(deployment, accepted: deployment.plan.acceptances)
        for _ in 0..<2_000 where !runner.isOver {
            let commands = runner.step(snapshot).map(\.command)
            for command in commands {
                guard let result = client(&self, command) else { return runner.operation }
                runner.receive(result, now: now)
            }
            run(.milliseconds(commands.isEmpty ? 500 : 10))
        }
        return runner.operation
    }

    mutating func complete(_ deployment: StackDeployment) throws {
        let result = run(deployment)
        try #require(result.outcome == .done, "\(result.failure ?? result.status)")
    }

    mutating func deployWithDocker(_ services: String...) throws {
        try deployWithDocker(request(services))
    }

    /// Deploys as docker does, which keeps no history and also sends the unchanged specs.
    mutating func deployWithDocker(_ request: StackRequest) throws {
        for command in StackSteps(request, in: store).networks.compactMap(\.command) {
            try docker(command)
        }
        let resolver = StackSteps(request, in: store).stored
        for spec in try request.stack.serviceSpecs(of: request.name, resolver: resolver) {
            try docker(store.service(named: spec.name)?.updating(to: spec) ?? .createService(spec))
            run(.milliseconds(100))
        }
        run(.seconds(60))
    }

    mutating func undoStack(to target: StackRollbackRequest.Target = .previous) throws {
        try complete(undo(to: target))
        try superviseAll(60)
    }

    func undo(to target: StackRollbackRequest.Target = .previous, by name: String = "test") throws
        -> StackDeployment
    {
        let plan = try StackRollbackRequest("s", to: target).plan(in: snapshot)
        return StackDeployment(plan.rollback, owner: .named(name), describedBy: nil)
    }

    var log: StackLog { StackLog(of: "s", in: store, now: now) }

    /// Restarts the engine of a node, which for a manager starts an election.
    mutating func restart(_ name: String) throws {
        let id = try node(name).id
        try docker(.fault(.powerOff(id)))
        run(.seconds(1))
        try docker(.fault(.powerOn(id)))
        run(.seconds(40))
    }

    /// Why an undo is impossible, or the services to choose from with a plus for the selected ones.
    var undoRejection: String {
        do {
            _ = try StackRollbackRequest("s").plan(in: snapshot)
            return ""
        } catch {
            switch error {
            case .impossible(let reason): return reason.english
            case .unclear(_, let choices):
                return choices.map { ($0.isSelected ? "+" : "-") + $0.name }.joined(separator: " ")
            case .notAdmitted(let refusal): return refusal.message
            }
        }
    }

    /// Whether an undo asks, because it would take a service past a release that worked.
    var undoWouldSkip: Bool {
        do {
            _ = try StackRollbackRequest("s").plan(in: snapshot)
            return false
        } catch {
            return error.text(stack: "s").english.contains("would skip a release that worked")
        }
    }

    /// Supervises all services for some seconds, as a console that has just started does.
    mutating func superviseAll(_ seconds: Int, prepare: (inout CanarySupervisor) -> Void = { _ in })
        throws
    {
        var supervisor = RolloutSupervisor()
        for service in store.services { supervisor.add(service) }
        prepare(&supervisor.canaries)
        var left = seconds * 2
        try follow(&supervisor) { _ in
            left -= 1
            return left <= 0
        }
    }

    /// The tags of a stack service's running tasks, such as `1112`.
    func tags(_ name: String = "web") -> String {
        images("s_" + name).map { $0.dropFirst("plain:".count) }.joined()
    }
}
