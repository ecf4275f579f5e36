import ClusterSession
import Operations
import Sending
import Stacks
import SwarmModel
import SwarmStore
import Testing

struct RollbackLoginTests {
    private let session = StubSession()

    /// Asks for Swarm's own rollback, and returns what reaches the engine.
    private func rollBack(from current: String, to previous: String, sendsLogin: Bool = false)
        async throws -> (isSwarmRollback: Bool, hasLogin: Bool, warnings: String)
    {
        _ = try await session.deploy(stack("services: {a: {image: \(current)}}"), as: "s")
        await session.edit { store in
            var service = store.services[0]
            service.previousSpec = service.spec
            service.previousSpec?.task.container.image = previous
            store.put(service)
        }
        await session.forget()
        let service = await session.store.services[0]
        let outcome = try await session.submit(
            .rollbackService(service.id, version: service.meta.version),
            options: RequestOptions(sendsRegistryAuth: sendsLogin)
        )
        let command = try #require(await session.commands.first { $0.service != nil })
        #expect(command.spec == nil || command.spec?.task.container.image == previous)
        let hasLogin = await session.options.contains(where: \.sendsRegistryAuth)
        return (command.spec == nil, hasLogin, outcome.warnings.joined())
    }

    @Test(arguments: [false, true], [false, true])
    func `a private image never gets its old credentials back`(sendsLogin: Bool, isValid: Bool)
        async throws
    {
        await session.requireLogin(isValid: isValid)
        let sent = try await rollBack(
            from: "private.example/a:2",
            to: "private.example/a:1",
            sendsLogin: sendsLogin
        )
        #expect(!sent.isSwarmRollback)
        #expect(sent.hasLogin == (sendsLogin && isValid))
        #expect(sent.warnings.contains("--with-registry-auth") == !sent.hasLogin)
    }

    @Test func `a public image uses Swarm's own rollback`() async throws {
        await session.requireLogin(isValid: true)
        let sent = try await rollBack(from: "public.example/a:2", to: "public.example/a:1")
        #expect(sent.isSwarmRollback && sent.warnings.isEmpty)
    }

    @Test func `the credentials for another registry are not kept`() async throws {
        await session.requireLogin(isValid: true)
        let sent = try await rollBack(from: "public.example/a:2", to: "private.example/a:1")
        #expect(sent.isSwarmRollback && sent.warnings.contains("--with-registry-auth"))
    }
}
