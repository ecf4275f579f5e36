import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import Foundation
import ProgramKit
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Compares what a session and the `docker` command send along with a service's image.
@Suite(.optIn(.system), .serialized) struct RegistrySessionTests {
    private static let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
    private static let moved = "sha256:" + String(repeating: "fedcba9876543210", count: 4)
    private static let config = #"{"auths":{"a.test":{"auth":"YW5uOnMzY3JldA=="}}}"#
    private static let login =
        #"{"username":"ann","password":"s3cret","serveraddress":"a.test"}"#

    /// Returns an engine's description of a multi-platform image.
    private static func reported(_ digest: String) -> String {
        """
        {"Descriptor":{"mediaType":"application/vnd.oci.image.index.v1+json","digest":"\(digest)",\
        "size":529},"Platforms":[{"architecture":"amd64","os":"linux"},\
        {"architecture":"arm","os":"linux","variant":"v7"},\
        {"architecture":"arm64","os":"linux","variant":"v8"},\
        {"architecture":"amd64","os":"linux","variant":"v2"},\
        {"architecture":"unknown","os":"unknown"}]}
        """
    }

    private struct Stage {
        let served: ServedEngine
        let front: RegistryFront
        let home: RegistryLoginTests.Home
        let session: EngineSession

        var address: String { served.directory.appending(path: "front.sock").path }

        /// By default, the registry describes its images only to authenticated clients.
        static func set(
            registry: @escaping @Sendable (RegistryFront.Call) -> RegistryFront.Response = { call in
                call.credentials == nil
                    ? (401, #"{"message":"unauthorized: authentication required"}"#)
                    : (200, reported(digest))
            }
        ) async throws -> Stage {
            let served = try await ServedEngine.start()
            let path = served.directory.appending(path: "front.sock").path
            let front = try RegistryFront(before: served.socket, at: path, registry: registry)
            let home = try RegistryLoginTests.Home(config: config)
            let target = EngineTarget(
                address: .socket(path: path),
                name: "test",
                environment: home.environment
            )
            let session = try await EngineSession.attach(to: target)
            return Stage(served: served, front: front, home: home, session: session)
        }

        func stop() async {
            await session.close()
            await served.stop()
            front.stop()
        }

        /// Creates a service as Docker would.
        ///
        /// These tests do not cover specs that an update must fix first.
        func createService(_ name: String) async throws -> ServiceID {
            var spec = ServiceSpec(name: name)
            spec.task.container.image = "nginx:1.27"
            spec.mode = .replicated(replicas: 1)
            let id = try await session.perform(.createService(spec)).createdID
            return try #require(id.flatMap { ServiceID($0) })
        }

        /// Waits until the session has a version of the service newer than `version`, and returns
        /// it.
        func seen(_ id: ServiceID, since version: UInt64 = 0) async throws -> Service {
            try await Wait.polling(for: "a newer service") {
                await session.snapshot().store.service(id)?.meta.version ?? 0 > version
            }
            return try #require(await session.snapshot().store.service(id))
        }

        func change(
            _ id: ServiceID,
            options: RequestOptions,
            _ change: (inout ServiceSpec) -> Void
        ) async throws -> (outcome: CommandOutcome, service: Service) {
            let service = try await seen(id)
            var spec = service.spec
            change(&spec)
            let outcome = try await session.perform(
                .updateService(id, version: service.meta.version, spec: spec),
                options: options
            )
            return (outcome, try await seen(id, since: service.meta.version))
        }
    }

    private static func json(_ credentials: String?) -> String? {
        credentials.flatMap { Base64.decode($0) }.map { String(decoding: $0, as: UTF8.self) }
    }

    @Test func `pins an image and records its platforms under the names that nodes use`()
        async throws
    {
        let stage = try await Stage.set()
        let id = try await stage.createService("web")
        _ = stage.front.takeCalls()
        let all = RequestOptions(sendsRegistryAuth: true, resolvesImage: true)
        let (outcome, service) = try await stage.change(id, options: all) {
            $0.task.container.image = "a.test/web:1"
        }
        #expect(outcome.warnings == [])
        #expect(service.spec.task.container.image == "a.test/web:1@" + Self.digest)
        #expect(
            service.spec.task.placement.platforms == [
                Platform(architecture: "amd64", os: "linux"),
                Platform(architecture: "", os: "linux"),
                Platform(architecture: "arm64", os: "linux"),
            ]
        )
        let calls = stage.front.takeCalls()
        #expect(calls.map { Self.json($0.credentials) } == [Self.login, Self.login])
        #expect(calls.first?.line.contains("/distribution/a.test/web:1/json ") == true)
        #expect(calls.last?.line.contains("registryAuthFrom") == false)
        await stage.stop()
    }

    @Test func `warns and keeps the image unpinned if the registry rejects the query`()
        async throws
    {
        let stage = try await Stage.set()
        let id = try await stage.createService("web")
        _ = stage.front.takeCalls()
        let (outcome, service) = try await stage.change(
            id,
            options: RequestOptions(resolvesImage: true)
        ) { $0.task.container.image = "a.test/web" }
        #expect(service.spec.task.container.image == "a.test/web:latest")
        let warning = try #require(outcome.warnings.first)
        #expect(
            warning.hasPrefix(
                "cannot resolve a.test/web:latest to a digest, so nodes may run different versions"
            )
        )
        #expect(warning.contains("unauthorized: authentication required"))
        // No local credentials are sent, and the service keeps its stored credentials.
        let calls = stage.front.takeCalls()
        #expect(calls.map(\.credentials) == [nil, nil])
        #expect(calls.last?.line.contains("registryAuthFrom=spec") == true)
        await stage.stop()
    }

    @Test(arguments: [(401, "unauthorized", false), (500, "connection refused", true)])
    func `keeps the digest of the same tag only if the nodes cannot pull it either`(
        status: Int,
        message: String,
        keepsDigest: Bool
    ) async throws {
        let stage = try await Stage.set { _ in (status, #"{"message":"\#(message)"}"#) }
        let id = try await stage.createService("web")
        let pinned = "a.test/web:1@" + Self.digest
        _ = try await stage.change(id, options: RequestOptions()) {
            $0.task.container.image = pinned
        }
        let (_, service) = try await stage.change(
            id,
            options: RequestOptions(resolvesImage: true)
        ) { $0.task.container.image = "a.test/web:1" }
        #expect(service.spec.task.container.image == (keepsDigest ? pinned : "a.test/web:1"))
        await stage.stop()
    }

    @Test func `does not query the registry if the image is unchanged`() async throws {
        let stage = try await Stage.set()
        let id = try await stage.createService("web")
        _ = stage.front.takeCalls()
        let (_, service) = try await stage.change(id, options: RequestOptions()) {
            $0.mode = .replicated(replicas: 2)
        }
        #expect(service.spec.task.container.image == "nginx:1.27")
        let calls = stage.front.takeCalls()
        #expect(calls.count == 1)
        #expect(calls.first?.credentials == nil)
        #expect(calls.first?.line.contains("registryAuthFrom=spec") == true)
        await stage.stop()
    }

    @Test func `sends no request if the credentials cannot be loaded`() async throws {
        let stage = try await Stage.set()
        let id = try await stage.createService("web")
        _ = stage.front.takeCalls()
        try "{\"credsStore\":\"gone\"}".write(
            toFile: stage.home.directory.path + "/.docker/config.json",
            atomically: true,
            encoding: .utf8
        )
        let error = await #expect(throws: EngineError.self) {
            try await stage.change(id, options: RequestOptions(sendsRegistryAuth: true)) {
                $0.mode = .replicated(replicas: 2)
            }
        }
        let reason = "docker-credential-gone is set in Docker's config.json but was not found"
        #expect(error?.message.contains(reason) == true)
        #expect(stage.front.takeCalls().isEmpty)
        #expect(try await stage.seen(id).spec.mode == .replicated(replicas: 1))
        await stage.stop()
    }

    @Test func `resolves a tag with the deploying user's credentials`() async throws {
        let stage = try await Stage.set()
        let known = try await stage.session.resolveImage(
            "a.test/web:1",
            options: RequestOptions(sendsRegistryAuth: true)
        )
        #expect(known?.reference == "a.test/web:1@" + Self.digest)
        #expect(known?.platforms.count == 3)
        #expect(try await stage.session.resolveImage("a.test/web:1") == known)
        let error = await #expect(throws: EngineError.self) {
            try await stage.session.resolveImage("a.test/web:1", options: RequestOptions())
        }
        #expect(error?.message.contains("unauthorized: authentication required") == true)
        await stage.stop()
    }

    @Test func `does not resolve images on a cluster served by another skep`() async throws {
        let served = try await ServedEngine.start()
        let session = try await EngineSession.attach(to: served.target)
        #expect(try await session.resolveImage("a.test/web:1") == nil)
        await session.close()
        await served.stop()
    }

    /// The path of the `docker` command, if installed.
    private static let docker = Installed.path(of: "docker")

    @Test(
        .enabled(if: docker != nil, "SKIPPED: there is no docker to compare with"),
        arguments: [
            ["--with-registry-auth"], ["--no-resolve-image"], [],
            ["--with-registry-auth", "--no-resolve-image"],
        ]
    )
    func `sends the same requests as docker`(flags: [String]) async throws {
        let stage = try await Stage.set()
        let docker = try #require(Self.docker)
        var arguments = [docker, "-H", "unix://" + stage.address, "service", "create", "-d"]
        arguments += flags + ["--name", "web", "a.test/web"]
        let result = try await Command(arguments, environment: stage.home.environment).run()
        #expect(result.code == 0, "\(result.errors)")
        let theirs = stage.front.takeCalls()
        var spec = ServiceSpec(name: "other")
        spec.task.container.image = "a.test/web"
        let options = RequestOptions(
            sendsRegistryAuth: flags.contains("--with-registry-auth"),
            resolvesImage: !flags.contains("--no-resolve-image")
        )
        _ = try await stage.session.perform(.createService(spec), options: options)
        let ours = stage.front.takeCalls()
        #expect(ours.map(\.credentials) == theirs.map(\.credentials))
        #expect(theirs.isEmpty == false)
        let specs = try [ours, theirs].map { calls in
            try JSONValue(bytes: try #require(calls.last).body)["TaskTemplate"]
        }
        #expect(
            specs[0]?["ContainerSpec"]?["Image"] == specs[1]?["ContainerSpec"]?["Image"]
        )
        // Only the newest Docker omits unknown and duplicate platforms.
        let platforms = try specs.map {
            Set(try $0?["Placement"]?["Platforms"]?.decoded([Platform].self) ?? [])
                .subtracting([Platform(architecture: "unknown", os: "unknown")])
        }
        #expect(platforms[0] == platforms[1])
        await stage.stop()
    }
}
