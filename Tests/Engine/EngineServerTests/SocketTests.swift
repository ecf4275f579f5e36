import ServerAPI
import SuiteKit
import Testing

@testable import EngineServer

import Glibc

/// Tests raw bytes on a real socket.
///
/// Invalid requests must be rejected without harming the server.
@Suite(.optIn(.system), .serialized) struct SocketTests {
    @Test(arguments: [
        ("GARBAGE\r\n\r\n", "HTTP/1.1 400"),
        ("GET / HTTP/9.9\r\n\r\n", "HTTP/1.1 400"),
        ("GET /v1.41/../x HTTP/1.1\r\nConnection: close\r\n\r\n", "HTTP/1.1 404"),
        ("GET /v1.41/services/%zz HTTP/1.1\r\nConnection: close\r\n\r\n", "HTTP/1.1 400"),
        ("GET /_ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n", "HTTP/1.1 200"),
        (
            "POST /services/create HTTP/1.1\r\nHost: a\r\nContent-Length: 99999999999\r\n\r\n",
            "HTTP/1.1 413"
        ),
        (
            "POST /services/create HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 4"
                + "\r\n\r\n{bad", "HTTP/1.1 400"
        ),
        ("POST /configs/create HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "HTTP/1.1 400"),
    ])
    func `API-8 rejects bytes that are not a valid request`(
        bytes: String,
        start: String
    ) async throws {
        try await withServer { server in
            let response = try await Socket.exchange(bytes, at: server.address)
            #expect(response.hasPrefix(start), "\(response.prefix(60))")
            let next = try await Socket.exchange(
                "GET /_ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
                at: server.address
            )
            #expect(next.hasSuffix("OK"))
        }
    }

    @Test func `a read-only client cannot make changes or run commands`() async throws {
        try await withServer(isReadOnly: true) { server in
            for (line, status) in [
                ("GET /v1.41/services HTTP/1.1", 200), ("HEAD /_ping HTTP/1.1", 200),
                ("POST /v1.41/services/create HTTP/1.1\r\nContent-Length: 0", 403),
                ("POST /containers/x/exec HTTP/1.1\r\nContent-Length: 0", 403),
                ("DELETE /services/x HTTP/1.1", 403),
                ("GET /containers/x/attach/ws HTTP/1.1\r\nUpgrade: websocket", 403),
            ] {
                let response = try await Socket.exchange(
                    "\(line)\r\nHost: a\r\nConnection: close\r\n\r\n",
                    at: server.address
                )
                #expect(
                    response.hasPrefix("HTTP/1.1 \(status) "),
                    "\(line): \(response.prefix(60))"
                )
            }
        }
    }

    @Test func `API-1 responses carry the API version and a ping carries the swarm state`()
        async throws
    {
        try await withServer { server in
            let response = try await Socket.exchange(
                "HEAD /_ping HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
                at: server.address
            )
            #expect(response.contains("Api-Version: 1.55\r\n"))
            #expect(response.contains("Ostype: linux\r\n"))
            #expect(response.contains("Swarm: active/manager\r\n"))
            #expect(response.contains("Content-Length: 2\r\n"))
            #expect(response.hasSuffix("\r\n\r\n"))
        }
    }

    @Test func `API-1 the socket is private to its owner and is removed with the server`()
        async throws
    {
        var path = ""
        try await withServer { server in
            path = String(server.address.dropFirst("unix://".count))
            var status = stat()
            #expect(stat(path, &status) == 0)
            #expect(status.st_mode & 0o777 == 0o600)
        }
        #expect(access(path, F_OK) != 0)
    }
}
