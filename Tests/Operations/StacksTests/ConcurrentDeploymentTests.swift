import Operations
import ClusterSession
import Compose
import SwarmModel
import SwarmStore
import Testing

@testable import Stacks

struct ConcurrentDeploymentTests {
    @Test(arguments: [(false, 0), (true, 2)])
    func `over a slow link, an error reports the services that were sent with it`(
        isSlow: Bool,
        created: Int
    ) async throws {
        let session = StubSession()
        if isSlow { await session.slowDown() }
        await session.refuseOnce("createService", with: EngineError(status: 500, message: "no"))
        let file = try stack("services: {a: {image: web}, b: {image: web}, c: {image: web}}")
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(file, as: "s")
        }
        guard case .partial(_, let completed)? = error else {
            Issue.record("expected a partial deployment")
            return
        }
        let names = await session.store.services.map(\.name)
        #expect(names.count == created)
        #expect(Array(completed.dropFirst()) == names.map { "Creating service \($0)" })
    }

    @Test func `a version conflict is retried when a slow snapshot catches up`() async throws {
        let session = StubSession()
        _ = try await session.deploy(stack("services: {a: {image: web}}"), as: "s")
        await session.freeze(snapshots: 70)
        await session.edit { store in
            for service in store.services { store.rewrite(service) }
        }
        _ = try await session.deploy(stack("services: {a: {image: api}}"), as: "s")
        #expect(await session.store.services.map(\.spec.task.container.image) == ["api:latest"])
    }
}
