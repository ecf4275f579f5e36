import EngineAPI
import SwarmModel
import Testing

@testable import EngineServer

/// Tests the errors for operations that skep does not support.
@Suite struct RefusalTests {
    @Test(arguments: [
        ("POST", "/auth", 401, "skep asks no registry: there is nowhere to log in"),
        (
            "GET", "/distribution/nginx/json", 403,
            "skep asks no registry: its images are simulated"
        ),
        (
            "POST", "/build?version=2", 501,
            "skep builds as the classic builder does: set DOCKER_BUILDKIT=0"
        ),
        (
            "POST", "/images/web/push", 501,
            "skep asks no registry: docker save writes an image to a file"
        ),
        (
            "GET", "/containers/web/attach/ws", 501,
            "skep attaches without web sockets: POST /containers/ID/attach does it"
        ),
        ("GET", "/images/search?term=x", 501, "skep asks no registry: its images are simulated"),
        (
            "POST", "/plugins/pull?remote=a/b", 501,
            "skep asks no registry: docker plugin create makes a plugin of a folder"
        ),
        ("POST", "/plugins/a/b/enable", 404, "plugin \"a/b\" not found"),
        ("GET", "/plugins/a/b/json", 404, "plugin \"a/b\" not found"),
    ])
    func `API-8 rejects unsupported operations with an explanation`(
        method: String,
        path: String,
        status: Int,
        message: String
    ) async throws {
        let kit = try await ServerKit()
        let answer = try await kit.send(method, path, method == "POST" ? ["Name": "n"] : nil)
        #expect(answer.status == status)
        #expect(answer.message == message)
    }

    @Test func `API-7 a node's disk usage includes its images, containers and volumes`()
        async throws
    {
        let kit = try await ServerKit()
        _ = try await kit.container(of: "nginx:alpine")
        _ = try await kit.send("POST", "/volumes/create", ["Name": "data"])
        let usage = try await kit.send("GET", "/system/df").json
        #expect(usage["Containers"]?.elements.count == 1)
        #expect(usage["Volumes"]?.elements.first?["UsageData"]?["RefCount"] == 0)
        #expect((usage["LayersSize"]?.integer ?? 0) > 1_000_000)
        #expect(try await kit.send("GET", "/plugins").json == [])
    }
}
