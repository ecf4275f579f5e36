import Basics
import ClusterSession
import Compose
import StackDeployment
import SwarmModel
import SwarmStore
import Testing

/// What the swarm remembers of a stack's deployments, and the way back to one.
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

    /// Changes the web service behind everybody's back.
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

    @Test func `a deployment is noted with who, when and what, and read back as it was`()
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

    @Test(arguments: [false, true])
    func `records a deployment once when the manager is lost`(wasWritten: Bool) async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.refuseOnce("createConfig", with: EngineError(status: 0, message: "closed"))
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

    @Test func `the newest ten stay, and numbers go on`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        for _ in 1...13 { _ = try await note(session) }
        let history = StackHistory(of: "demo", in: await session.store)
        #expect(history.records.map(\.number) == Array(4...13))
    }

    @Test func `a deployment that changes nothing is not noted twice`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        #expect(try await note(session, changes: [])?.number == 1)
        #expect(try await note(session, changes: []) == nil)
    }

    @Test func `two at once get a number each`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.refuseOnce("createConfig", with: .rpc(.alreadyExists, "name conflicts"))
        #expect(try await note(session)?.number == 2)
    }

    @Test func `a service of more than a config can hold is noted without its spec`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await change(session) { web in
            web.spec.labels["long"] = String(repeating: "x", count: 600_000)
        }
        _ = try await note(session)
        let record = try #require(StackHistory(of: "demo", in: await session.store).records.last)
        #expect(record.services == nil && record.author == "ada@build")
        #expect(throws: StackError.notKept(1)) {
            try StackRequest(restoring: record, as: "demo")
        }
    }

    @Test func `records are the stack's, and yet no left-overs of its files`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        #expect(try await session.plan(demo(), as: "demo", StackOptions(prune: true)) == [])
        _ = try await session.remove("demo")
        #expect(await session.store.configs == [])
    }

    // MARK: - The way back

    @Test func `a stack goes back to an earlier deployment: old specs, and later services go`()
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
        let record = try #require(
            StackHistory(of: "demo", in: await session.store).record(1)
        )
        let lines = Lines()
        let request = try StackRequest(restoring: record, as: "demo")
        try await StackDeployer(session: session).deploy(request) { lines.take($0) }
        let web = try await service("demo_web", in: session)
        #expect(
            lines.all == [
                "Removing service demo_extra", "Service demo_tick is unchanged",
                "Updating service demo_web (id: \(web.id))",
            ]
        )
        #expect(await session.store.services.map(\.spec) == before)
    }

    @Test func `things made anew since are found by their names, and what is gone is named`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let record = try #require(try await note(session))
        _ = try await session.remove("demo")
        let request = try StackRequest(restoring: record, as: "demo")
        let deployer = StackDeployer(session: session)
        await #expect(throws: StackError.missingObject(.network, "demo_back", deploy: 1)) {
            try await deployer.deploy(request) { _ in }
        }
        _ = try await session.deploy(demo(("replicas: 2", "replicas: 4")), as: "demo")
        try await deployer.deploy(request) { _ in }
        let store = await session.store
        let web = try await service("demo_web", in: session)
        #expect(web.spec.mode.replicas == 2)
        #expect(web.spec.task.networks.map(\.target) == store.networks.map(\.id))
        #expect(web.spec.task.container.secrets.map(\.id) == store.secrets.map(\.id))
        #expect(web.spec.task.container.configs.map(\.id) == store.configs.map(\.id))
    }

    // MARK: - What somebody changed by hand

    private func setbacks(
        _ wanted: ComposeStack,
        in session: StubSession
    ) async throws -> [String: StackSetback] {
        let store = await session.store
        let plan = StackPlan(try StackRequest(wanted, as: "demo"), in: store)
        let item = try #require(plan.items.first { $0.name == "demo_web" })
        return StackPlan.setbacks(of: item, in: "demo", store)
    }

    @Test func `a plan tells what was changed by hand from what the file changes`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await note(session)
        await change(session) { web in
            web.spec.mode = .replicated(replicas: 9)
        }
        let wanted = try demo(("web:1.0", "web:2.0"))
        #expect(try await setbacks(wanted, in: session) == ["replicas": .sinceDeploy(1)])
    }

    @Test func `without a record only the last change of a service is known`() async throws {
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

    // MARK: - The index

    @Test func `the index is another one after each change, and holds a deployment back`()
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
