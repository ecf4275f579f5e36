import Basics
import ClusterSession
import Compose
import Localization
@testable import Operations
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@testable import Stacks

/// Tests the deployment history that the swarm stores for a stack, and rollbacks to a deployment.
@Suite struct StackHistoryTests {
    private func demo(_ change: (String, String)...) throws -> ComposeStack {
        var text = PlainDeploymentTests.demo
        for (old, new) in change { text = text.replacing(old, with: new) }
        return try stack(text, files: PlainDeploymentTests.files)
    }

    private func deploy(releases: ClosedRange<Int>, to session: StubSession) async throws {
        for number in releases { try await session.record(demo(("web:1.0", "web:\(number)"))) }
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
        try await session.record(demo(), message: "first")
        let read = StackEntry.all(of: "demo", in: await session.store)
        #expect(await read.flatMap(\.services) == session.store.services.map(\.spec))
        #expect(read[0].number == 1 && read[0].author == "ada@build" && read[0].message == "first")
        #expect(read[0].services.map(\.name) == ["demo_tick", "demo_web"])
        let config = try #require(await session.store.config(named: "demo_deploy.1"))
        let text = String(decoding: config.spec.data, as: UTF8.self)
        #expect(text.contains("demo_pw"), "a secret is named")
        #expect(!text.contains("s3cret") && !text.contains("czNjcmV0"), "and never held")
    }

    @Test(arguments: [
        (EngineError.noLeader, 1), (.rpc(.alreadyExists, "name conflicts"), 2),
        (EngineError(status: 403, message: "denied"), nil),
    ])
    func `an error of the entry does not stop the deployment`(error: EngineError, number: Int?)
        async throws
    {
        let session = StubSession()
        await session.refuseOnce("createConfig", with: error)
        #expect(try await session.record(demo()) == number)
        #expect(await session.store.services.count == 2)
    }

    @Test func `writes the entry before anything else, as incomplete`() async throws {
        let session = StubSession()
        try await session.record(demo())
        let outcomes = await session.commands.map { command -> String? in
            if case .createConfig(let spec) = command {
                spec.labels[StackEntry.outcomeLabel]
            } else {
                nil
            }
        }
        #expect(outcomes.first == "incomplete")
    }

    @Test(arguments: [false, true])
    func `keeps the newest ten entries, and the last good one`(hasSucceeded: Bool) async throws {
        let session = StubSession()
        try await session.record(demo())
        let first = try #require(await session.store.config(named: "demo_deploy.1"))
        var labels = first.spec.labels
        labels[StackEntry.outcomeLabel] = hasSucceeded ? "succeeded" : "failed"
        _ = try await session.perform(
            .updateConfig(first.id, version: first.meta.version, labels: labels)
        )
        try await deploy(releases: 2...13, to: session)
        let numbers = StackEntry.all(of: "demo", in: await session.store).map(\.number)
        #expect(numbers == (hasSucceeded ? [1] : []) + Array(4...13))
    }

    @Test func `does not record a no-op deployment twice`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        #expect(try await session.record(demo()) == 1)
        #expect(try await session.record(demo()) == nil)
    }

    @Test func `splits a large record, and removes its parts with it`() async throws {
        let session = StubSession()
        let long = String(repeating: "x", count: 600_000)
        try await session.record(demo(("replicas: 2", "labels: {long: \(long)}")))
        let store = await session.store
        #expect(
            StackEntry.all(of: "demo", in: store).first?.specs?["demo_web"]?.labels["long"] == long
        )
        #expect(store.configs.allSatisfy { $0.spec.data.count <= 500_000 })
        await change(session) { $0.spec.labels["long"] = nil }
        try await deploy(releases: 1...StackLog.length, to: session)
        #expect(await session.store.configs.count(where: StackEntry.isRecord) == StackLog.length)
    }

    @Test func `records belong to the stack but are not treated as leftovers`() async throws {
        let session = StubSession()
        try await session.record(demo())
        #expect(try await session.plan(demo(), as: "demo", StackOptions(prune: true)) == [])
        _ = try await session.remove("demo")
        #expect(await session.store.configs == [])
    }

    // MARK: - Rollback

    @Test func `a rollback restores the old specs and removes services added later`()
        async throws
    {
        let session = StubSession()
        try await session.record(demo())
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
        try await session.record(demo())
        let record = try #require(await session.store.config(named: "demo_deploy.1"))
        _ = try await session.remove("demo")
        _ = try await session.perform(.createConfig(record.spec))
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

    private func overwrittenChanges(
        _ desired: ComposeStack,
        in session: StubSession
    ) async throws -> [String: OverwrittenChange] {
        let store = await session.store
        let plan = StackPlan(try StackRequest(desired, as: "demo"), in: store)
        let item = try #require(plan.items.first { $0.name == "demo_web" })
        return OverwrittenChanges(of: "demo", in: store).fields(of: item)
    }

    @Test func `a plan distinguishes manual changes from changes in the file`() async throws {
        let session = StubSession()
        try await session.record(demo())
        await change(session) { web in
            web.spec.mode = .replicated(replicas: 9)
        }
        let desired = try demo(("web:1.0", "web:2.0"))
        #expect(try await overwrittenChanges(desired, in: session) == ["replicas": .sinceDeploy(1)])
    }

    @Test func `without a record, only the last change of a service is known`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await change(session) { web in
            web.previousSpec = web.spec
            web.spec.mode = .replicated(replicas: 9)
        }
        #expect(try await overwrittenChanges(demo(), in: session) == ["replicas": .lastChange])
        #expect(
            try await overwrittenChanges(demo(("replicas: 2", "replicas: 3")), in: session) == [:],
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
        try await session.record(demo())
        await change(session) { web in
            web.updateStatus = UpdateStatus(state: .updating, message: "update in progress")
        }
        #expect(
            PlanIndex(of: "demo", in: await session.store) == planned,
            "what the swarm does, and records, are no changes"
        )
        var request = try StackRequest(demo(("web:1.0", "web:2.0")), as: "demo")
        request.expected = planned
        try await session.deploy(request)
        let found = PlanIndex(of: "demo", in: await session.store)
        #expect(found != planned)
        await session.forget()
        let late = request
        await #expect(throws: StackError.stalePlan("demo", expected: planned, found: found)) {
            try await session.deploy(late)
        }
        #expect(await session.commands.isEmpty)
    }
}
