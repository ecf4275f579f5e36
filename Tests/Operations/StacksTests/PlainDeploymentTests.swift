import Basics
import ClusterSession
import Compose
import Sending
import Stacks
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@Suite struct PlainDeploymentTests {
    static let demo = """
        services:
          tick:
            image: ticker:1.0
            networks: {back: {aliases: [clock]}}
            deploy: {mode: global}
          web:
            image: web:1.0
            networks: [front, back]
            configs: [site]
            secrets: [pw]
            ports: ["8300:80"]
            deploy: {replicas: 2}
        networks: {back: , front: }
        configs: {site: {file: site.conf}}
        secrets: {pw: {file: pw.txt}}
        """
    static let files = ["site.conf": "key=value\n", "pw.txt": "s3cret\n"]

    private func demo(_ change: (String, String)...) throws -> ComposeStack {
        var text = Self.demo
        for (old, new) in change { text = text.replacing(old, with: new) }
        return try stack(text, files: Self.files)
    }

    @Test func `the first deployment follows Docker's order and prints Docker's output`()
        async throws
    {
        let session = StubSession()
        #expect(
            try await session.deploy(demo(), as: "demo") == [
                "Creating network demo_back", "Creating network demo_front",
                "Creating secret demo_pw", "Creating config demo_site",
                "Creating service demo_tick", "Creating service demo_web",
            ]
        )
        let store = await session.store
        let web = try #require(store.service(named: "demo_web"))
        #expect(web.spec.task.networks.map(\.target) == store.networks.map(\.id))
        #expect(web.spec.task.container.secrets.map(\.id) == store.secrets.map(\.id))
        #expect(web.spec.task.container.configs.map(\.id) == store.configs.map(\.id))
    }

    @Test func `redeploying an unchanged stack sends no requests`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.forget()
        #expect(
            try await session.deploy(demo(), as: "demo") == [
                "Service demo_tick is unchanged", "Service demo_web is unchanged",
            ]
        )
        #expect(await session.commands.isEmpty)
    }

    @Test func `sends only changes, and preserves force-update counters and resolved images`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let digest = "web:1.0@sha256:" + String(repeating: "a", count: 64)
        await session.edit { store in
            guard var web = store.service(named: "demo_web") else {
                Issue.record("there is no such service")
                return
            }
            web.spec.task.forceUpdate = 3
            web.spec.task.container.image = digest
            store.put(web)
        }
        await session.forget()
        let web = try #require(await session.store.service(named: "demo_web"))
        #expect(
            try await session.deploy(demo(("replicas: 2", "replicas: 5")), as: "demo") == [
                "Service demo_tick is unchanged", "Updating service demo_web (id: \(web.id))",
            ]
        )
        var desired = web.spec
        desired.mode = .replicated(replicas: 5)
        #expect(
            await session.commands
                == [.updateService(web.id, version: web.meta.version, spec: desired)]
        )
    }

    @Test func `resumes a paused update that has no failing task`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.edit { store in
            guard var web = store.service(named: "demo_web") else {
                Issue.record("there is no such service")
                return
            }
            web.updateStatus = UpdateStatus(state: .paused, message: "update paused")
            store.put(web)
        }
        #expect(
            try await session.plan(demo(), as: "demo")
                == ["service demo_web resumes its paused update"]
        )
        let web = try #require(await session.store.service(named: "demo_web"))
        #expect(
            try await session.deploy(demo(), as: "demo").last
                == "Updating service demo_web (id: \(web.id))"
        )
    }

    @Test func `resolves many images within sshd's session limit`() async throws {
        let session = StubSession()
        let images = (1...20).map { "app:\($0)" }
        await session.register(
            Dictionary(uniqueKeysWithValues: images.map { ($0, $0 + "-pinned") })
        )
        let services = images.enumerated().map { "  s\($0): {image: '\($1)'}\n" }
        _ = try await session.deploy(stack("services:\n" + services.joined()), as: "demo")
        #expect(await session.peakLookups <= 6)
        let deployed = await session.store.services.map(\.spec.task.container.image)
        #expect(Set(deployed) == Set(images.map { $0 + "-pinned" }))
    }

    @Test func `uses a new image even if the old image was resolved`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        _ = try await session.deploy(demo(("web:1.0", "web:2.0")), as: "demo")
        let web = await session.store.service(named: "demo_web")
        #expect(web?.spec.task.container.image == "web:2.0")
    }

    @Test
    func `rejects a changed config with the engine's message before creating anything`()
        async throws
    {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.forget()
        let changed = try stack(
            Self.demo,
            files: ["site.conf": "key=changed\n", "pw.txt": "s3cret\n"]
        )
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(changed, as: "demo")
        }
        #expect(
            error?.message == "failed to update config demo_site: Error response from daemon: "
                + "rpc error: code = InvalidArgument desc = only updates to Labels are allowed"
        )
        #expect(await session.commands.isEmpty)
    }

    @Test func `updates the labels of a config`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let config = try #require(await session.store.config(named: "demo_site"))
        await session.forget()
        let lines = try await session.deploy(
            demo(("{file: site.conf}", "{file: site.conf, labels: [a=b]}")),
            as: "demo"
        )
        #expect(lines.first == "Updating config demo_site")
        #expect(
            await session.commands == [
                .updateConfig(
                    config.id,
                    version: config.meta.version,
                    labels: ["com.docker.stack.namespace": "demo", "a": "b"]
                )
            ]
        )
    }

    @Test func `keeps a secret that cannot be read back and reports it`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.edit { store in
            guard var secret = store.secret(named: "demo_pw") else {
                Issue.record("there is no such secret")
                return
            }
            secret.spec.data = .sealed([1, 2, 3], size: 7)
            store.put(secret)
        }
        #expect(
            try await session.deploy(demo(), as: "demo").first
                == "Keeping secret demo_pw: its contents cannot be compared with the file"
        )
        let longer = try stack(
            Self.demo,
            files: ["site.conf": "key=value\n", "pw.txt": "another secret\n"]
        )
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(longer, as: "demo")
        }
        #expect(error?.message.hasPrefix("failed to update secret demo_pw: ") == true)
    }

    @Test func `prune first removes the services that are no longer in the file`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        let renamed = try demo(("  tick:", "  tock:"))
        #expect(
            try await session.deploy(renamed, as: "demo") == [
                "Creating service demo_tock", "Service demo_web is unchanged",
            ]
        )
        #expect(await session.store.service(named: "demo_tick") != nil)
        #expect(
            try await session.deploy(renamed, as: "demo", StackOptions(prune: true)) == [
                "Removing service demo_tick", "Service demo_tock is unchanged",
                "Service demo_web is unchanged",
            ]
        )
    }

    @Test(arguments: [
        (
            "services: {a: {image: web:1, networks: [n]}}\nnetworks: {n: {external: true, name: nosuchnet}}",
            "network \"nosuchnet\" is declared as external, but could not be found. You need to "
                + "create a swarm-scoped network before the stack is deployed"
        ),
        (
            "services: {a: {image: web:1, configs: [c]}}\nconfigs: {c: {external: true}}",
            "service a: config not found: c"
        ),
        (
            "services: {a: {image: web:1, secrets: [s]}}\nsecrets: {s: {external: true, name: t}}",
            "service a: secret not found: t"
        ),
    ])
    func `rejects a missing external object before creating anything`(
        text: String,
        expected: String
    ) async throws {
        let session = StubSession()
        let stack = try stack(text)
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(stack, as: "ext")
        }
        #expect(error?.message == expected)
        #expect(await session.commands.isEmpty)
    }

    @Test func `uses existing external objects unchanged`() async throws {
        let session = StubSession()
        _ = try await session.perform(.createNetwork(NetworkSpec(name: "app-net")))
        _ = try await session.perform(.createConfig(ConfigSpec(name: "app.conf", data: [1])))
        await session.forget()
        let text = """
            services: {a: {image: web:1, networks: [n], configs: [c]}}
            networks: {n: {external: true, name: app-net}}
            configs: {c: {external: true, name: app.conf}}
            """
        #expect(try await session.deploy(stack(text), as: "ext") == ["Creating service ext_a"])
        let store = await session.store
        let spec = store.service(named: "ext_a")?.spec
        #expect(spec?.task.networks.map(\.target) == store.networks.map(\.id))
        #expect(spec?.task.container.configs.map(\.file?.name) == ["c"])
    }

    @Test func `does not check predefined networks as external networks`() async throws {
        let session = StubSession()
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(
                stack(
                    "services: {a: {image: web:1, networks: [h]}}\nnetworks: {h: {external: true, name: host}}"
                ),
                as: "s"
            )
        }
        #expect(error?.message == "service a: network not found: host")
    }

    @Test func `resolves host to the swarm's network of that name`() async throws {
        let session = StubSession()
        var random = SeededGenerator(seed: 1)
        let host = NetworkID(using: &random)
        await session.add(FoundNetwork(id: host), named: "host")
        let text = """
            services: {a: {image: web:1, networks: [h]}}
            networks: {h: {external: true, name: host}}
            """
        _ = try await session.deploy(stack(text), as: "s")
        let service = await session.store.service(named: "s_a")
        #expect(service?.spec.task.networks == [NetworkAttachmentSpec(target: host)])
        #expect(try await session.plan(stack(text), as: "s") == [])
    }

    @Test func `rejects a local-scope network with Docker's message`() async throws {
        let session = StubSession()
        await session.add(FoundNetwork(id: nil, scope: "local"), named: "mine")
        let stack = try stack(
            "services: {a: {image: web:1, networks: [n]}}\nnetworks: {n: {external: true, name: mine}}"
        )
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(stack, as: "s")
        }
        #expect(
            error?.message
                == "network \"mine\" is declared as external, but it is not in the right "
                + "scope: \"local\" instead of \"swarm\""
        )
        #expect(await session.commands.isEmpty)
    }

    @Test func `rejects a port conflict before creating anything`() async throws {
        let session = StubSession()
        _ = try await session.deploy(demo(), as: "demo")
        await session.forget()
        for text in [
            "services: {a: {image: web:1, ports: [\"8300:80\"]}}",
            "services: {a: {image: x, ports: [\"1:1\"]}, b: {image: x, ports: [\"1:2\"]}}",
        ] {
            let stack = try stack(text)
            let error = await #expect(throws: StackError.self) {
                try await session.deploy(stack, as: "s")
            }
            #expect(error?.message.contains("is already in use by service") == true)
            #expect(await session.commands.isEmpty)
        }
    }

    @Test func `does not take over objects that belong to no stack`() async throws {
        let session = StubSession()
        _ = try await session.perform(.createNetwork(NetworkSpec(name: "s_default")))
        let plain = try stack("services: {a: {image: web:1}}")
        let first = await #expect(throws: StackError.self) {
            try await session.deploy(plain, as: "s")
        }
        #expect(
            first?.message == "failed to create network s_default: Error response from daemon: "
                + "network with name s_default already exists"
        )
        _ = try await session.perform(.createService(ServiceSpec(name: "t_a")))
        let second = await #expect(throws: StackError.self) {
            try await session.deploy(plain, as: "t")
        }
        #expect(second?.message.contains("service t_a already exists") == true)
    }

    @Test func `a cluster error aborts the deployment and keeps the objects already created`()
        async throws
    {
        let session = StubSession()
        let rejection = EngineError.rpc(.invalidArgument, "port '8300' is already in use")
        await session.refuse("createService", with: rejection)
        let lines = Lines()
        let demo = try demo()
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(demo, as: "demo") { lines.take($0) }
        }
        #expect(
            error?.message
                == "stack.yml:2: failed to create service demo_tick: Error response from daemon: "
                + "rpc error: code = InvalidArgument desc = port '8300' is already in use"
        )
        #expect(lines.all.last == "Creating service demo_tick")
        #expect(await session.store.networks.count == 2)
    }

    @Test func `rejects a blank stack name`() async throws {
        let session = StubSession()
        let demo = try demo()
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(demo, as: " ")
        }
        #expect(error?.message == "invalid stack name: \" \"")
    }
}

@Suite struct StackRemovalTests {
    @Test func `removes services first and networks last, with Docker's output`() async throws {
        let session = StubSession()
        let demo = try stack(PlainDeploymentTests.demo, files: PlainDeploymentTests.files)
        _ = try await session.deploy(demo, as: "demo")
        _ = try await session.deploy(stack("services: {a: {image: web:1}}"), as: "other")
        #expect(
            try await session.remove("demo") == [
                "Removing service demo_tick", "Removing service demo_web",
                "Removing secret demo_pw", "Removing config demo_site",
                "Removing network demo_back", "Removing network demo_front",
            ]
        )
        let store = await session.store
        #expect(store.services.map(\.name) == ["other_a"])
        #expect(store.networks.map(\.name) == ["other_default"])
        #expect(store.secrets.isEmpty && store.configs.isEmpty)
    }

    @Test func `keeps volumes`() async throws {
        let session = StubSession()
        var random = SeededGenerator(seed: 9)
        let node = NodeID(using: &random)
        await session.edit { $0.create(Volume(name: "s_data", node: node, createdAt: .zero)) }
        _ = try await session.deploy(stack("services: {a: {image: web:1}}"), as: "s")
        _ = try await session.remove("s")
        #expect(await session.store.volumes.map(\.name) == ["s_data"])
    }

    @Test func `removing a nonexistent stack succeeds`() async throws {
        #expect(try await StubSession().remove("nosuch") == ["Nothing found in stack: nosuch"])
    }

    @Test func `reports a failed removal and still removes the other objects`()
        async throws
    {
        let session = StubSession()
        let demo = try stack(PlainDeploymentTests.demo, files: PlainDeploymentTests.files)
        _ = try await session.deploy(demo, as: "demo")
        await session.refuse("removeConfig", with: EngineError(status: 400, message: "in use"))
        let lines = Lines()
        let error = await #expect(throws: StackError.self) {
            try await StackRemoval(session: session).remove("demo") { lines.take($0) }
        }
        #expect(error?.message == "failed to remove some resources from stack: demo")
        let config = try #require(await session.store.configs.first)
        #expect(
            lines.all.contains(
                "Failed to remove config \(config.id): Error response from daemon: in use"
            )
        )
        #expect(lines.all.last == "Removing network demo_front")
        #expect(await session.store.networks.isEmpty)
    }
}
