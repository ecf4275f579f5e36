import Compose
import SwarmModel
import SwarmStore
import Testing

@testable import Stacks

struct UnsetVariableTests {
    private let session = StubSession()

    private func file(_ setting: String, _ environment: [String: String]) throws -> ComposeStack {
        let text = "services: {app: {image: \"app:1\", \(setting)}}"
        let files = [SourceFile(path: "stack.yml", text: text)]
        return try ComposeLoader.load(ComposeInput(files: files, environment: environment)) { _ in
            []
        }
    }

    @Test(arguments: [
        (#"environment: {PASSWORD: "${A}"}"#, "environment PASSWORD"),
        (#"environment: ["URL=pg://app:${A}@db/${B}"]"#, "environment URL"),
        (#"command: [serve, "--pin=$A"]"#, "command"),
        (#"deploy: {labels: {host: "${A}.invalid"}}"#, "deploy.labels host"),
    ])
    func `refuses to empty a value that the service has`(setting: String, field: String)
        async throws
    {
        _ = try await session.deploy(file(setting, ["A": "one", "B": "x"]), as: "s")
        let before = await session.store.services
        let emptied = try file(setting, ["B": "y"])
        let error = await #expect(throws: StackError.self) {
            try await session.deploy(emptied, as: "s")
        }
        #expect(error?.message.contains("variable A is not set") == true)
        #expect(error?.message.contains(field) == true)
        #expect(await session.store.services == before)
        _ = try await session.deploy(file(setting, ["A": "", "B": "y"]), as: "s")
        #expect(await session.store.services != before)
    }

    @Test(arguments: [
        (#"environment: {URL: "pg://app:${A}@db/${B}"}"#, ["B": "x"]),
        (#"environment: {PASSWORD: "${A}", NAME: "$B"}"#, ["B": "x"]),
        (#"environment: {PASSWORD: "${A:-}", NAME: "$B"}"#, ["A": "one", "B": "x"]),
    ])
    func `deploys if the value was empty before, or has a default`(
        setting: String,
        first: [String: String]
    )
        async throws
    {
        _ = try await session.deploy(file(setting, first), as: "s")
        let before = await session.store.services
        _ = try await session.deploy(file(setting, ["B": "y"]), as: "s")
        #expect(await session.store.services != before)
    }
}
