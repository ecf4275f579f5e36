import Localization
import Basics
import ClusterSession
import Compose
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import StackDeployment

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

    /// `delay` is the time until skep writes its record.
    mutating func deploy(_ request: StackRequest, delay: Duration = .zero) throws {
        let before = store
        let sent = try send(request) { try $0.recorded($1).get() }
        run(delay)
        var record = StackRecord(moment: WallTime(nanoseconds: 0), author: "test", files: [])
        record.deltas = request.deltas(sending: sent, to: before)
        try add(record)
        try superviseAll(request.rollout.bake == nil ? 60 : 15)
    }

    /// Deploys as docker does, which keeps no history and also sends the unchanged specs.
    mutating func deployWithDocker(_ services: String...) throws {
        let sent = try send(request(services)) { try $0.send($1).get() }.map(\.name)
        for service in store.services where !sent.contains(service.name) {
            try docker(service.updating(to: service.spec))
        }
        run(.seconds(60))
    }

    private mutating func send(
        _ request: StackRequest,
        by client: (inout Self, ClusterCommand) throws -> CommandOutcome
    ) throws -> [ServiceSpec] {
        var script = StackDryRun(request)
        var sent: [ServiceSpec] = []
        while let command = script.next(store, now: now).first {
            script.receive(.success(try client(&self, command)), now: now)
            if let spec = command.spec { sent.append(spec) }
        }
        try #require(script.obstacles == [])
        return sent
    }

    private mutating func add(_ record: StackRecord) throws {
        var record = record
        record.number = StackHistory(of: "s", in: store).nextNumber
        record.services = StackHistory.services(of: "s", after: record.deltas ?? [], in: store)
        try docker(.createConfig(record.configs(of: "s").record))
    }

    mutating func undoStack(to target: StackRollbackRequest.Target = .previous) throws {
        let plan = try StackRollbackRequest("s", to: target).plan(in: snapshot)
        var rollback = StackRollback(plan.scope)
        try follow(&rollback)
        try #require(rollback.outcome == .done)
        if let record = plan.record(by: .named("test")) { try add(record) }
        try superviseAll(60)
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
