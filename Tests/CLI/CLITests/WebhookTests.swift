import EngineClient
import NIOHTTP1
import SuiteKit
import Testing

/// Tests sending notices to a web server that the test runs.
@Suite(.optIn(.system)) struct WebhookTests {
    @Test func `posts to the webhook with its path and query`() async throws {
        let server = try await HookServer(responses: [.noContent])
        let webhook = try Webhook("http://127.0.0.1:\(server.port)/hooks/a?key=b#c")
        try await webhook.post(Array(#"{"a":1}"#.utf8), type: "application/json")
        #expect(
            server.calls == [
                .init(uri: "/hooks/a?key=b", type: "application/json", body: #"{"a":1}"#)
            ]
        )
        try await server.close()
    }

    @Test(arguments: ["ann:p%40ss", "ann:p@ss"])
    func `sends the login of the URL, and never shows it`(login: String) async throws {
        let server = try await HookServer(responses: [.unauthorized])
        let location = "127.0.0.1:\(server.port)"
        let webhook = try Webhook("http://\(login)@\(location)/a@b")
        let rejection = await #expect(throws: Webhook.RequestError.self) {
            try await webhook.post([], type: "text/plain")
        }
        #expect(rejection?.description == "\(location) returned HTTP 401")
        #expect(server.calls.map(\.authorization) == ["Basic YW5uOnBAc3M="])
        #expect(server.calls.map(\.uri) == ["/a@b"])
        try await server.close()
    }

    @Test func `escapes the characters of a path that HTTP does not allow`() async throws {
        let server = try await HookServer(responses: [.ok])
        try await Webhook("http://127.0.0.1:\(server.port)/한?q={a}%20b").post(
            [],
            type: "text/plain"
        )
        #expect(server.calls.map(\.uri) == ["/%ED%95%9C?q=%7Ba%7D%20b"])
        try await server.close()
    }

    @Test func `errors omit the secret path`() async throws {
        let server = try await HookServer(responses: [.internalServerError])
        let location = "127.0.0.1:\(server.port)"
        let webhook = try Webhook("http://\(location)/secret")
        let rejection = await #expect(throws: Webhook.RequestError.self) {
            try await webhook.post([], type: "text/plain")
        }
        #expect(rejection?.description == "\(location) returned HTTP 500")
        try await server.close()
        let silence = await #expect(throws: Webhook.RequestError.self) {
            try await webhook.post([], type: "text/plain")
        }
        // The system may still accept the connection and then reset it.
        let message = silence?.description ?? ""
        #expect(message.hasPrefix("cannot post to \(location): connection re"), "\(message)")
    }

    @Test(arguments: [
        "", "example.org/x", "ftp://example.org/x", "http://", "http:///x",
        "http://u:p@/",
        "http://example.org:99999/", "http://example.org/a b", "http://example.org/a\r\nX: y",
    ])
    func `rejects invalid webhook URLs`(_ address: String) {
        #expect(throws: Webhook.RequestError.self) { try Webhook(address) }
    }
}
