import Basics
import ClusterSession
import Compose
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests secrets and configs whose files change.
///
/// Docker rejects the change, so they are rotated.
@Suite struct StackDataTests {
    private static let text = """
        services: {a: {image: "web:1", secrets: [key], configs: [conf]}}
        secrets: {key: {file: key.txt}}
        configs: {conf: {file: conf.txt}}
        """

    private func keyed(key: String = "old", conf: String = "old") throws -> ComposeStack {
        try stack(Self.text, files: ["key.txt": key, "conf.txt": conf])
    }

    @Test func `rejects a changed file with the remedy, even if its size is unchanged`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(keyed(), as: "s")
        #expect(
            try await session.plan(keyed(key: "new"), as: "s") == [
                "secret s_key has changed, and Docker cannot update it. Use --renew to create s_key-v2 as its replacement."
            ]
        )
        let request = try await StackRequest(keyed(key: "new", conf: "new"), as: "s")
            .lookedUp(in: session)
        let plan = StackPlan(request, in: await session.store)
        #expect(plan.successors == ["s_key-v2", "s_conf-v2"])
        #expect(plan.rejection?.hasReplacement == true)
    }

    @Test func `rotated objects replace the originals and persist through the next deployment`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(keyed(), as: "s")
        let changed = try keyed(key: "new", conf: "new")
        let renewing = StackOptions(renewsData: true)
        #expect(
            try await session.plan(changed, as: "s", renewing) == [
                "secret s_key-v2 replaces s_key", "config s_conf-v2 replaces s_conf",
                "service s_a: secrets key: s_key → s_key-v2; configs conf: s_conf → "
                    + "s_conf-v2 (replaces all tasks)",
            ]
        )
        _ = try await session.deploy(changed, as: "s", renewing)
        let store = await session.store
        let container = store.service(named: "s_a")?.spec.task.container
        #expect(container?.secrets.map(\.name) == ["s_key-v2"])
        #expect(container?.secrets.first?.id == store.secret(named: "s_key-v2")?.id)
        #expect(container?.secrets.map(\.file?.name) == ["key"])
        #expect(container?.configs.first?.id == store.config(named: "s_conf-v2")?.id)
        await session.forget()
        _ = try await session.deploy(changed, as: "s")
        #expect(await session.commands == [])
    }

    @Test func `the plan rejects a renewal whose name is too long`() async throws {
        let key = String(repeating: "k", count: 60)
        let text = "{services: {w: {image: web, configs: [\(key)]}}, configs: {\(key): {file: k}}}"
        let session = StubSession()
        _ = try await session.deploy(stack(text, files: ["k": "one"]), as: "s")
        let request = try StackRequest(
            stack(text, files: ["k": "two"]),
            as: "s",
            options: StackOptions(renewsData: true)
        )
        #expect(StackPlan(request, in: await session.store).rejection != nil)
    }

    @Test func `a changed template driver is reported, and applied by a renewal`() async throws {
        let session = StubSession()
        _ = try await session.deploy(keyed(), as: "s")
        let text = Self.text.replacing(".txt}", with: ".txt, template_driver: golang}")
        let changed = try stack(text, files: ["key.txt": "old", "conf.txt": "old"])
        #expect(
            try await session.plan(changed, as: "s").count {
                $0.hasSuffix("differs: template_driver")
            } == 2
        )
        _ = try await session.deploy(changed, as: "s", StackOptions(renewsData: true))
        _ = try await session.deploy(changed, as: "s")
        let store = await session.store
        #expect(
            store.service(named: "s_a")?.spec.task.container.configs.map(\.name) == ["s_conf-v2"]
        )
        #expect(store.secret(named: "s_key-v2")?.spec.templating?.name == "golang")
    }

    @Test func `leaves the check of a secret's driver to the engine`() async throws {
        let session = StubSession()
        let text = Self.text.replacing("file: key.txt", with: "driver: vault")
        _ = try await session.deploy(stack(text, files: ["conf.txt": "a"]), as: "s")
        #expect(await session.store.secret(named: "s_key")?.spec.driver?.name == "vault")
    }

    @Test func `the plan shows that the old file restores the original objects`() async throws {
        let session = StubSession()
        _ = try await session.deploy(keyed(), as: "s")
        _ = try await session.deploy(keyed(key: "new"), as: "s", StackOptions(renewsData: true))
        #expect(
            try await session.plan(keyed(), as: "s").first
                == "service s_a: secrets key: s_key-v2 → s_key (replaces all tasks)"
        )
    }

    @Test func `keeps the secret that services use if its contents cannot be compared`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(keyed(), as: "s")
        _ = try await session.deploy(keyed(key: "new"), as: "s", StackOptions(renewsData: true))
        await session.edit { store in
            for var secret in store.secrets {
                secret.spec.data = .sealed([], size: 3)
                store.put(secret)
            }
        }
        #expect(
            try await session.plan(keyed(key: "xyz"), as: "s").first
                == "secret s_key-v2 is kept; its contents cannot be compared"
        )
    }

    @Test(arguments: [
        ("key.txt", "secret", "secret data must be larger than 0 and less than 512000 bytes"),
        ("conf.txt", "config", "config data must be larger than 0 and less than 1024000 bytes"),
    ])
    func `rejects an empty file before creating anything`(
        file: String,
        kind: String,
        message: String
    ) async throws {
        let session = StubSession()
        let empty = try keyed(key: kind == "secret" ? "" : "x", conf: kind == "config" ? "" : "x")
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(empty, as: "s")
        }
        #expect(error?.message.hasSuffix(message) == true)
        #expect(await session.commands == [])
    }

    @Test(arguments: [
        ("key", "key-v2", ["key", "key-v2", "key-v10"]),
        ("key-v2", "key-v3", ["key-v2", "key-v10"]),
        ("other", "other-v2", []),
    ])
    func `finds rotated versions by name, oldest first`(
        name: String,
        next: String,
        versions: [String]
    ) {
        let all = ["key-v10", "key", "key-v2", "keys", "key-vx", "key-v2-v3"]
        #expect(RotatedName.next(after: name) == next)
        #expect(RotatedName.versions(of: name, in: all, \.self) == versions)
    }
}
