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

    private mutating func deploy(_ request: StackRequest, message: String = "") throws {
        var script = StackDryRun(request)
        while let command = script.next(store, now: now).first {
            let result = recorded(command, isRollback: request.record != nil)
            script.receive(.success(try result.get()), now: now)
        }
        try #require(script.obstacles == [])
        let number = StackHistory(of: "s", in: store).nextNumber
        var record = StackRecord(
            number: number,
            moment: WallTime(nanoseconds: 0),
            author: "test",
            files: [],
            message: message
        )
        record.services = StackHistory.services(of: "s", in: store)
        try docker(.createConfig(record.configs(of: "s").record))
        try superviseAll(request.rollout.bake == nil ? 60 : 15)
    }

    mutating func undoStack() throws {
        let record = try #require(
            StackHistory(of: "s", in: store).previousGood(in: store, now: now)
        )
        try deploy(try StackRequest(restoring: record, as: "s"), message: record.undoMessage)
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
