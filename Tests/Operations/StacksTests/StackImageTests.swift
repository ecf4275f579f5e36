import ClusterSession
import Compose
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests that images are sent as `docker stack deploy --resolve-image` sends them.
@Suite struct StackImageTests {
    private static func pinned(_ image: String, _ digit: Character) -> String {
        "\(image)@sha256:" + String(repeating: digit, count: 64)
    }

    private func web(_ image: String = "web:1") throws -> ComposeStack {
        try stack("services: {a: {image: \"\(image)\"}}")
    }

    /// Returns a session with the stack deployed and its image pinned.
    private func deployed() async throws -> StubSession {
        let session = StubSession()
        await session.register(["web:1": Self.pinned("web:1", "a")])
        _ = try await session.deploy(web(), as: "s")
        #expect(await session.image == Self.pinned("web:1", "a"))
        return session
    }

    @Test func `a deployment pins images, and repeating it changes nothing`() async throws {
        let session = try await deployed()
        #expect(try await session.plan(web(), as: "s") == [])
        #expect(await session.options.allSatisfy(\.replacesSpec))
    }

    @Test func `a spec that docker has written in another form is unchanged`() async throws {
        let (session, image) = (StubSession(), Self.pinned("web:1", "a"))
        let linux = Platform(architecture: "amd64", os: "linux")
        await session.register("web:1", as: ResolvedImage(reference: image, platforms: [linux]))
        let file = try stack(
            """
            services:
              a:
                image: web:1
                environment: [A=1, B=2]
                deploy: {placement: {constraints: [node.role == worker, node.labels.a == 1]}}
            """
        )
        _ = try await session.deploy(file, as: "s")
        await session.edit { store in
            var service = store.services[0]
            let attestation = Platform(architecture: "unknown", os: "unknown")
            service.spec.task.placement.platforms = [linux, attestation, linux]
            service.spec.task.placement.constraints = ["node.labels.a==1", "node.role==worker"]
            service.spec.task.container.environment.reverse()
            store.put(service)
        }
        #expect(try await session.plan(file, as: "s") == [])
        let platforms = [linux, Platform(architecture: "arm64", os: "linux")]
        await session.register("web:1", as: ResolvedImage(reference: image, platforms: platforms))
        #expect(try await session.plan(file, as: "s").joined().contains("platforms"))
    }

    @Test func `a file that has the running digest changes nothing`() async throws {
        #expect(try await deployed().plan(web(Self.pinned("web:1", "a")), as: "s") == [])
    }

    @Test func `rolls out a moved tag and shows it in the plan`() async throws {
        let session = try await deployed()
        await session.register(["web:1": Self.pinned("web:1", "b")])
        #expect(
            try await session.plan(web(), as: "s") == [
                "web:1: the tag now points to a different image",
                "service s_a: image: web:1 (aaaaaaaaaaaa) → web:1 (bbbbbbbbbbbb) (replaces "
                    + "all tasks)",
            ]
        )
        for resolution in [ImageResolution.changed, .never] {
            let options = StackOptions(resolveImage: resolution)
            #expect(try await session.plan(web(), as: "s", options) == [])
        }
        _ = try await session.deploy(web(), as: "s")
        #expect(await session.image == Self.pinned("web:1", "b"))
    }

    @Test func `reverts a manually changed image`() async throws {
        for hasRegistry in [true, false] {
            let session = hasRegistry ? try await deployed() : StubSession()
            if !hasRegistry { _ = try await session.deploy(web(), as: "s") }
            await session.change { $0.task.container.image = "web:9" }
            #expect(
                try await session.plan(web(), as: "s")
                    == ["service s_a: image: web:9 → web:1 (replaces all tasks)"]
            )
            let kept = StackOptions(resolveImage: .never)
            #expect(try await session.plan(web(), as: "s", kept) == [])
        }
    }

    @Test func `reports an unreachable registry and continues`() async throws {
        let session = StubSession()
        await session.register([:])
        let lines = try await session.deploy(web(), as: "s")
        #expect(
            lines.first
                == "cannot resolve web:1 to a digest, so nodes may run different versions "
                + "(image web:1 could not be accessed)"
        )
        #expect(lines.last == "Creating service s_a")
        #expect(await session.image == "web:1")
    }

    @Test func `keeps the digest while the registry is down`() async throws {
        let session = try await deployed()
        await session.register([:])
        #expect(
            try await session.plan(web(), as: "s") == [
                "cannot check web:1 for a new build, so the deployment keeps the old one "
                    + "(image web:1 could not be accessed)"
            ]
        )
        _ = try await session.deploy(web("web:2"), as: "s")
        _ = try await session.deploy(web(), as: "s")
        #expect(await session.image == Self.pinned("web:1", "a"))
    }

    @Test(arguments: [false, true])
    func `a denied lookup leaves the tag to the nodes, unless they get the rejected login`(
        sendsLogin: Bool
    ) async throws {
        let session = StubSession()
        let pinned = Self.pinned("web:private", "a")
        await session.register(["web:private": pinned])
        _ = try await session.deploy(web("web:private"), as: "s")
        await session.register([:])
        let options = StackOptions(sendsRegistryAuth: sendsLogin)
        let lines = try await session.deploy(web("web:private"), as: "s", options)
        #expect(lines.first?.contains("unauthorized") == true)
        #expect(await session.image == (sendsLogin ? pinned : "web:private"))
    }

    @Test func `makes no forecast for a tag that the registry does not have`() async throws {
        let session = try await deployed()
        let request = try await StackRequest(web("web:typo"), as: "s").lookedUp(in: session)
        let error = #expect(throws: EngineError.self) { try request.checkedDryRun() }
        #expect(error?.message.hasPrefix("the registry does not have web:typo") == true)
    }

    @Test func `sends no credentials to an unchanged job, which would run again`() async throws {
        let session = try await deployed()
        let job = try stack("services: {job: {image: \"web:1\", deploy: {mode: replicated-job}}}")
        let options = StackOptions(sendsRegistryAuth: true)
        _ = try await session.deploy(job, as: "t", options)
        #expect(try await session.plan(job, as: "t", options) == [])
    }

    @Test func `warns once about the registry, and only for services that change`() async throws {
        let session = StubSession()
        await session.register([:])
        func warnings(_ last: String) async throws -> [String] {
            let file = try stack("services: {a: {image: a}, b: {image: b}, c: {image: \(last)}}")
            return try await session.deploy(file, as: "s").filter { $0.contains("cannot resolve") }
                .map { String($0.prefix { $0 != "," }) }
        }
        #expect(try await warnings("c") == ["cannot resolve 3 images to digests"])
        #expect(try await warnings("c") == [])
        #expect(try await warnings("d") == ["cannot resolve d:latest to a digest"])
    }

    @Test func `keeps an image pinned by another client if there is no registry`() async throws {
        let session = StubSession()
        _ = try await session.deploy(web(), as: "s")
        await session.change { $0.task.container.image = Self.pinned("web:1", "c") }
        #expect(try await session.plan(web(), as: "s") == [])
    }

    @Test func `sends registry credentials even if nothing else changes`() async throws {
        let session = try await deployed()
        await session.forget()
        let options = StackOptions(sendsRegistryAuth: true)
        #expect(
            try await session.plan(web(), as: "s", options)
                == ["service s_a gets new registry credentials"]
        )
        _ = try await session.deploy(web(), as: "s", options)
        #expect(
            await session.options == [RequestOptions(sendsRegistryAuth: true, replacesSpec: true)]
        )
    }
}

extension StubSession {
    fileprivate var image: String? { store.services.first?.spec.task.container.image }

    /// Changes the only service out of band.
    fileprivate func change(_ body: @Sendable (inout ServiceSpec) -> Void) {
        edit { store in
            guard var service = store.services.first else { return }
            body(&service.spec)
            store.put(service)
        }
    }
}
