import Basics
import ClusterSession
import Compose
import Sending
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests deployments and removals that the user cancels partway through.
@Suite struct StoppingTests {
    private func demo() throws -> ComposeStack {
        try stack(PlainDeploymentTests.demo, files: PlainDeploymentTests.files)
    }

    @Test func `a canceled deployment finishes its step and reports the skipped steps`()
        async throws
    {
        let session = StubSession()
        let (demo, lines) = (try demo(), Lines())
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(
                demo,
                as: "demo",
                isStopped: { lines.all.count == 3 },
                report: { lines.take($0) }
            )
        }
        #expect(
            error
                == .stopped(
                    left: [
                        "Creating config demo_site", "Creating service demo_tick",
                        "Creating service demo_web",
                    ],
                    unanswered: nil
                )
        )
        let store = await session.store
        #expect(store.networks.count == 2)
        #expect(store.secrets.count == 1)
        #expect(store.configs.isEmpty)
    }

    @Test func `a deployment canceled with nothing left to send succeeds`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let demo = try demo()
        _ = try await session.deploy(demo, as: "demo", isStopped: { true }, report: { _ in })
    }

    @Test func `a canceled removal finishes its step and reports the skipped steps`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let lines = Lines()
        let error = await #expect(throws: StackError.self) {
            try await StackRemoval(session: session).remove(
                "demo",
                isStopped: { lines.all.count == 4 },
                report: { lines.take($0) }
            )
        }
        #expect(
            error
                == .stopped(
                    left: ["Removing network demo_back", "Removing network demo_front"],
                    unanswered: nil
                )
        )
        #expect(await session.store.networks.count == 2)
        #expect(await session.store.services.isEmpty)
    }

    @Test func `abandons an unanswered step and reports it separately from skipped steps`()
        async throws
    {
        let session = StubSession()
        await session.fallSilent(at: "createConfig")
        let (demo, lines) = (try demo(), Lines())
        let work = Task { () -> StackError? in
            do throws(StackError) {
                try await session.deploy(demo, as: "demo", report: { lines.take($0) })
                return nil
            } catch {
                return error
            }
        }
        while lines.all.last != "Creating config demo_site" { await Task.yield() }
        work.cancel()
        #expect(
            await work.value
                == .stopped(
                    left: ["Creating service demo_tick", "Creating service demo_web"],
                    unanswered: "Creating config demo_site"
                )
        )
    }
}
