import ClusterSession
import Compose
import Operations
import Stacks
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// Tests deployments that the cluster rejects partway through.
@Suite struct StackUndoingTests {
    /// Returns the changes that a deployment made before a service creation was rejected.
    private func made(_ session: StubSession, _ stack: ComposeStack) async throws -> [String] {
        let rejection = EngineError.rpc(.invalidArgument, "no")
        await session.refuse("createService", with: rejection)
        let error = await #expect(throws: StackError.self) {
            try await session.record(stack, as: "s")
        }
        guard case .partial(_, let made)? = error else {
            Issue.record("\(String(describing: error))")
            return []
        }
        return made
    }

    @Test func `reports the changes already made and undoes them`() async throws {
        let session = StubSession()
        _ = try await session.deploy(stack("services: {a: {image: \"web:1\"}}"), as: "s")
        let before = await session.store
        let text = """
            services: {a: {image: "web:2"}, b: {image: x, networks: [n]}}
            networks: {n: }
            """
        let made = try await made(session, stack(text))
        let id = try #require(before.service(named: "s_a")?.id)
        #expect(
            made == ["Creating network s_n", "Updating service s_a (id: \(id))"]
        )
        #expect(try await session.rollBack("s", to: .beforeUnfinished) == ["restore s_a"])
        let after = await session.store
        #expect(after.service(id)?.userSpec == before.service(id)?.spec)
    }

    @Test func `a revert does not promote the canary that the deployment replaced`() async throws {
        let session = StubSession()
        let canary = "deploy: {replicas: 3, labels: [\(CanaryPlan.stepsLabel)=1]}"
        for image in ["web:1", "web:2"] {
            _ = try await session.deploy(
                stack("services: {a: {image: \"\(image)\", \(canary)}}"),
                as: "s"
            )
        }
        try #require(await session.store.service(named: "s_a")?.spec.canary != nil)
        _ = try await made(
            session,
            stack("services: {a: {image: \"web:3\"}, b: {image: x}}")
        )
        try await session.rollBack("s", to: .beforeUnfinished)
        #expect(await session.store.service(named: "s_a")?.spec.task.container.image == "web:1")
    }

    @Test func `the next deployment completes a partial deployment`() async throws {
        let session = StubSession()
        let desired = try stack("services: {a: {image: \"web:1\"}}")
        _ = try await made(session, desired)
        await session.refuseNothing()
        #expect(try await session.deploy(desired, as: "s") == ["Creating service s_a"])
    }
}

extension StubSession {
    /// Sends the steps of a rollback, and returns their actions.
    @discardableResult
    func rollBack(_ stack: String, to target: StackRollbackRequest.Target) async throws -> [String]
    {
        let steps = try StackRollbackRequest(stack, to: target).plan(in: snapshot()).steps.all
        for step in steps { _ = try await perform(step.command) }
        return steps.map { "\($0.action) \($0.name)" }
    }
}
