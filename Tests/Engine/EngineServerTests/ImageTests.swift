import Basics
import ServerAPI
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests images that users create from a Dockerfile, a container or an archive.
@Suite(.optIn(.system)) struct ImageTests {
    private static let dockerfile = """
        FROM alpine
        ARG WORD=one
        RUN echo $WORD > /word
        COPY page /srv/page
        LABEL kind=test
        CMD cat /word /srv/page
        """

    /// Builds an image from a context that was written inside a container.
    private func build(_ kit: ServerKit, _ query: String) async throws -> [JSONValue] {
        let lines = Self.dockerfile.split(separator: "\n").map { "echo '\($0)' >> /c/Dockerfile" }
        _ = try await kit.run(
            "context",
            (["mkdir /c", "echo page > /c/page"] + lines).joined(separator: "; ")
        )
        let context = try await kit.bytes("GET", "/containers/context/archive?path=/c/.")
        let response = try await kit.bytes("POST", "/build?" + query, context.bytes)
        return try String(decoding: response.bytes, as: UTF8.self).split(separator: "\n")
            .map { try JSONParser.parse(Array($0.utf8)) }
    }

    @Test func `API-19 builds an image from a Dockerfile and runs it`() async throws {
        let kit = try await ServerKit()
        let event = try await build(kit, "t=own:1&buildargs=%7B%22WORD%22%3A%22two%22%7D")
        let text = event.compactMap { $0["stream"]?.text }.joined()
        #expect(text.contains("Step 1/6 : FROM alpine"))
        #expect(text.contains("Successfully tagged own:1"), "\(text) \(event.last ?? .null)")
        let image = try await kit.send("GET", "/images/own:1/json").json
        #expect(image["Config"]?["Labels"]?["kind"] == "test")
        let made = try await kit.send("POST", "/containers/create?name=aa", ["Image": "own:1"])
        #expect(made.status == 201)
        #expect(try await kit.send("POST", "/containers/aa/start").status == 204)
        try await kit.end(of: "aa")
        #expect(try await kit.log(of: "aa") == "two\npage\n")
        let again = try await build(ServerKit(), "t=own:1&dockerfile=nope")
        #expect(again.last?["message"]?.text?.contains("nope") == true)
    }

    @Test func `API-19 commits a container, saves the image and loads it again`()
        async throws
    {
        let kit = try await ServerKit()
        _ = try await kit.run("aa", "echo kept > /file")
        let commit = "/commit?container=aa&repo=mine&tag=1"
        #expect(try await kit.send("POST", commit, [:]).status == 201)
        let archive = try await kit.bytes("GET", "/images/mine:1/get")
        #expect(archive.status == 200)
        #expect(try await kit.send("DELETE", "/images/mine:1").status == 200)
        #expect(try await kit.send("GET", "/images/mine:1/json").status == 404)
        let loaded = try await kit.bytes("POST", "/images/load", archive.bytes)
        #expect(String(decoding: loaded.bytes, as: UTF8.self).contains("Loaded image: mine:1"))
        let made = try await kit.send(
            "POST",
            "/containers/create?name=bb",
            ["Image": "mine:1", "Cmd": ["cat", "/file"]]
        )
        #expect(made.status == 201)
        #expect(try await kit.send("POST", "/containers/bb/start").status == 204)
        try await kit.end(of: "bb")
        #expect(try await kit.log(of: "bb") == "kept\n")
    }

    @Test func `API-19 tags an image and keeps it while a container uses it`()
        async throws
    {
        let kit = try await ServerKit()
        try await kit.start("aa", ["sleep", "1000"])
        #expect(try await kit.send("POST", "/images/alpine/tag?repo=own&tag=2").status == 201)
        #expect(try await kit.send("GET", "/images/own:2/json").status == 200)
        #expect(try await kit.send("DELETE", "/images/own:2").json == [["Untagged": "own:2"]])
        #expect(try await kit.send("DELETE", "/images/alpine").status == 409)
        let changes = try await kit.send("GET", "/images/alpine/history").json
        #expect(!changes.elements.isEmpty)
    }
}
