import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@testable import StackDeployment

/// Tests the deployment history that the swarm stores for a stack, and rollbacks to a deployment.
@Suite struct StackHistoryTests {
    private func demo(_ change: (String, String)...) throws -> ComposeStack {
        var text = StackDeployerTests.demo
        for (old, new) in change { text = text.replacing(old, with: new) }
        return try stack(text, files: StackDeployerTests.files)
    }

    private func note(
        _ session: StubSession,
        _ message: String = "",
        changes: [String] = ["service demo_web"]
    ) async throws -> StackRecord? {
        let record = StackRecord(
            moment: WallTime(nanoseconds: 1_700_000_000_000_000_000),
            author: "ada@build",
            files: ["stack.yml"],
            message: message,
            changes: changes
        )
        return try await StackHistory.note(record, of: "demo", in: session)
    }

    /// Changes the web service out of band.
    private func change(
        _ session: StubSession,
        _ change: @escaping @Sendable (inout Service) -> Void
    ) async {
        await session.edit { store in
            guard var web = store.service(named: "demo_web") else {
                Issue.record("there is no such service")
                return
            }
            change(&web)
            store.put(web)
        }
    }

    private func service(_ name: String, in session: StubSession) async throws -> Service {
        try #require(await session.store.service(named: name))
    }

    // MARK: - Records

    @Test func `records a deployment's author, time and changes, and reads them back`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let noted = try #require(try await note(session, "first"))
        let read = StackHistory(of: "demo", in: await session.store).records
        #expect(read == [noted])
        #expect(read[0].number == 1 && read[0].author == "ada@build" && read[0].message == "first")
        #expect(read[0].services?.map(\.name) == ["demo_tick", "demo_web"])
        let config = try #require(await session.store.config(named: "demo_deploy.1"))
        let text = String(decoding: config.spec.data, as: UTF8.self)
        #expect(text.contains("demo_pw"), "a secret is named")
        #expect(!text.contains("s3cret") && !text.contains("czNjcmV0"), "and never held")
    }

    @Test(arguments: [false, true], [EngineError(status: 0, message: "closed"), .noLeader])
    func `records a deployment once when the manager is lost`(wasWritten: Bool, error: EngineError)
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.refuseOnce("createConfig", with: error)
        let record = StackRecord(moment: WallTime(nanoseconds: 0), author: "ci", files: [])
        let stored = try await StackHistory.note(record, of: "demo", in: session) { _ in
            if wasWritten {
                _ = try? await StackHistory.note(record, of: "demo", in: session)
                await session.refuseOnce("createConfig", with: .rpc(.alreadyExists, "name"))
            }
            return true
        }
        #expect(stored?.number == 1)
        #expect(StackHistory(of: "demo", in: await session.store).records.map(\.number) == [1])
    }

    @Test func `keeps the newest ten records and continues the numbering`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        for _ in 1...13 { _ = try await note(session) }
        let history = StackHistory(of: "demo", in: await session.store)
        #expect(history.records.map(\.number) == Array(4...13))
    }

    @Test func `keeps the last good record, however many deployments follow`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        let first = try #require(await session.store.config(named: "demo_deploy.1"))
        let labels = first.spec.labels.merging([StackRecord.outcomeLabel: "succeeded"]) { $1 }
        _ = try await session.perform(
            .updateConfig(first.id, version: first.meta.version, labels: labels)
        )
        for _ in 2...13 { _ = try await note(session) }
        #expect(
            StackHistory(of: "demo", in: await session.store).records.map(\.number) == [1]
                + Array(4...13)
        )
    }

    @Test func `does not record a no-op deployment twice`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        #expect(try await note(session, changes: [])?.number == 1)
        #expect(try await note(session, changes: []) == nil)
    }

    @Test func `concurrent deployments get distinct numbers`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.refuseOnce("createConfig", with: .rpc(.alreadyExists, "name conflicts"))
        #expect(try await note(session)?.number == 2)
    }

    @Test func `splits a large record, and removes its parts with it`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await change(session) { $0.spec.labels["long"] = String(repeating: "x", count: 600_000) }
        let noted = try await note(session)
        let store = await session.store
        #expect(
            StackHistory(of: "demo", in: store).records == [noted] && noted?.services?.count == 2
        )
        #expect(store.configs.allSatisfy { $0.spec.data.count <= 500_000 })
        await change(session) { $0.spec.labels["long"] = nil }
        for _ in 1...StackHistory.length { _ = try await note(session) }
        #expect(
            await session.store.configs.count(where: StackRecord.isRecord) == StackHistory.length
        )
    }

    @Test func `records belong to the stack but are not treated as leftovers`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        #expect(try await session.plan(demo(), as: "demo", StackOptions(prune: true)) == [])
        _ = try await session.remove("demo")
        #expect(await session.store.configs == [])
    }

    // MARK: - Rollback

    @Test func `a rollback restores the old specs and removes services added later`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        let before = await session.store.services.map(\.spec)
        let extra = "services:\n  extra: {image: web:1.0}"
        let later = try demo(("web:1.0", "web:2.0"), ("replicas: 2", "replicas: 5"))
        _ = try await session.deploy(later, as: "demo")
        _ = try await session.deploy(stack(extra), as: "demo")
        #expect(
            try await session.rollBack("demo", to: .deployment(1)) == [
                "remove demo_extra", "restore demo_web",
            ]
        )
        #expect(await session.store.services.map(\.userSpec) == before)
    }

    @Test func `a rollback finds recreated objects by name and reports missing objects`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let record = try #require(try await note(session))
        _ = try await session.remove("demo")
        _ = try await session.perform(.createConfig(record.configs(of: "demo").record))
        let error = await #expect(throws: StackRollbackRequest.Rejection.self) {
            try await session.rollBack("demo", to: .deployment(1))
        }
        guard case .impossible(let reason)? = error else { throw try #require(error) }
        #expect(
            reason.english == "demo_tick: network demo_back no longer exists. Create it again first"
        )
        _ = try await session.deploy(demo(("replicas: 2", "replicas: 4")), as: "demo")
        try await session.rollBack("demo", to: .deployment(1))
        let store = await session.store
        let web = try await service("demo_web", in: session)
        #expect(web.spec.mode.replicas == 2)
        #expect(web.spec.task.networks.map(\.target) == store.networks.map(\.id))
        #expect(web.spec.task.container.secrets.map(\.id) == store.secrets.map(\.id))
        #expect(
            web.spec.task.container.configs.map(\.id)
                == store.configs.filter { !$0.isInternal }.map(\.id)
        )
    }

    // MARK: - Manual changes

    private func setbacks(
        _ desired: ComposeStack,
        in session: StubSession
    ) async throws -> [String: StackSetback] {
        let store = await session.store
        let plan = StackPlan(try StackRequest(desired, as: "demo"), in: store)
        let item = try #require(plan.items.first { $0.name == "demo_web" })
        return StackSetbacks(of: "demo", in: store).fields(of: item)
    }

    @Test func `a plan distinguishes manual changes from changes in the file`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        await change(session) { web in
            web.spec.mode = .replicated(replicas: 9)
        }
        let desired = try demo(("web:1.0", "web:2.0"))
        #expect(try await setbacks(desired, in: session) == ["replicas": .sinceDeploy(1)])
    }

    @Test func `without a record, only the last change of a service is known`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await change(session) { web in
            web.previousSpec = web.spec
            web.spec.mode = .replicated(replicas: 9)
        }
        #expect(try await setbacks(demo(), in: session) == ["replicas": .lastChange])
        #expect(
            try await setbacks(demo(("replicas: 2", "replicas: 3")), in: session) == [:],
            "neither the old number nor the new one"
        )
    }

    // MARK: - Plan index

    @Test func `each change alters the index, and a stale index blocks a deployment`()
        async throws
    {
        let session = StubSession()
        #expect(PlanIndex(of: "demo", in: await session.store).value == 0)
        _ = try await session.deploy(demo(), as: "demo")
        let planned = PlanIndex(of: "demo", in: await session.store)
        _ = try await note(session)
        await change(session) { web in
            web.updateStatus = UpdateStatus(state: .updating, message: "update in progress")
        }
        #expect(
            PlanIndex(of: "demo", in: await session.store) == planned,
            "what the swarm does, and records, are no changes"
        )
        var request = try StackRequest(demo(("web:1.0", "web:2.0")), as: "demo")
        request.expected = planned
        let deployer = StackDeployer(session: session)
        try await deployer.deploy(request) { _ in }
        let found = PlanIndex(of: "demo", in: await session.store)
        #expect(found != planned)
        await session.forget()
        let late = request
        await #expect(throws: StackError.outrun("demo", expected: planned, found: found)) {
            try await deployer.deploy(late) { _ in }
        }
        #expect(await session.commands.isEmpty)
    }
}
