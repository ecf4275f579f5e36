import ServerAPI
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests the errors for operations that skep does not support.
@Suite(.optIn(.system)) struct RejectionTests {
    @Test(arguments: [
        (
            "POST", "/auth", 401,
            "login is not supported because a simulated cluster has no registry"
        ),
        (
            "GET", "/distribution/nginx/json", 403,
            "skep does not contact registries because its images are simulated"
        ),
        (
            "POST", "/build?version=2", 501,
            "skep supports only the classic builder. Set DOCKER_BUILDKIT=0"
        ),
        (
            "POST", "/images/web/push", 501,
            "skep does not contact registries. Use docker save to write an image to a file"
        ),
        (
            "GET", "/containers/web/attach/ws", 501,
            "skep cannot attach over WebSocket. Use POST /containers/ID/attach"
        ),
        (
            "GET", "/images/search?term=x", 501,
            "skep does not contact registries because its images are simulated"
        ),
        (
            "POST", "/plugins/pull?remote=a/b", 501,
            "skep does not contact registries. Use docker plugin create to create a plugin "
                + "from a directory"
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
        let result = try await kit.send(method, path, method == "POST" ? ["Name": "n"] : nil)
        #expect(result.status == status)
        #expect(result.message == message)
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
