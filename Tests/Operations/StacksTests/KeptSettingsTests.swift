import Basics
import Compose
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Stacks

/// Tests the warnings about settings that Docker applies only when it creates an object.
struct KeptSettingsTests {
    private static let nfs = "driver_opts: {o: addr=a}"
    private let session = StubSession()

    private func file(volume: String = "", network: String = "") throws -> ComposeStack {
        try stack(
            """
            services: {app: {image: "app:1", volumes: ["files:/files"]}}
            volumes: {files: {\(volume)}}
            networks: {default: {\(network)}}
            """
        )
    }

    /// Deploys a file, and returns the start of each warning, which the plan must have too.
    private func warnings(_ file: ComposeStack) async throws -> [String] {
        let planned = try await session.plan(file, as: "s").filter { $0.contains("keeps its old") }
        let printed = try await session.deploy(file, as: "s").filter {
            $0.contains("keeps its old")
        }
        #expect(planned == printed)
        return printed.map { String($0.prefix { $0 != ")" }) + ")" }
    }

    @Test(
        arguments: [
            (nfs, "driver_opts: {o: addr=b}", "driver_opts"), ("", nfs, "driver_opts"),
            (nfs, "", "driver_opts"), ("", "driver: rexray", "driver"),
            ("", "labels: {a: b}", "labels"), (nfs, nfs, nil), ("", "driver: local", nil),
            (nfs, "name: other, driver_opts: {o: addr=b}", nil),
            (nfs, "name: s_files, external: true", nil),
        ] as [(String, String, String?)]
    )
    func `warns if a deployed volume changes`(old: String, new: String, field: String?) async throws
    {
        #expect(try await warnings(file(volume: old)) == [])
        let expected = field.map { ["volume s_files keeps its old settings (\($0))"] } ?? []
        #expect(try await warnings(file(volume: new)) == expected)
    }

    @Test func `warns for as long as a listed volume differs from the file`() async throws {
        await session.edit { store in
            var random = SeededGenerator(seed: 1)
            let node = NodeID(using: &random)
            store.create(
                Volume(name: "s_files", node: node, options: ["o": "addr=a"], createdAt: .zero)
            )
        }
        let changed = try file(volume: "driver_opts: {o: addr=b}")
        #expect(try await warnings(changed).count == 1)
        #expect(try await warnings(changed).count == 1)
        #expect(try await warnings(file(volume: Self.nfs)) == [])
    }

    @Test(arguments: [
        ("", "attachable: true", "attachable"),
        ("", "driver_opts: {encrypted: ''}", "driver_opts"),
        ("driver_opts: {encrypted: ''}", "", "driver_opts"),
    ])
    func `warns if a deployed network changes`(old: String, new: String, field: String) async throws
    {
        #expect(try await warnings(file(network: old)) == [])
        #expect(
            try await warnings(file(network: new))
                == ["network s_default keeps its old settings (\(field))"]
        )
        #expect(
            try await warnings(file(network: old + (old.isEmpty ? "" : ", ") + "name: b")) == []
        )
    }

    @Test(arguments: [
        StackNote.keptVolume(name: "a", fields: []), .keptSettings(.network, name: "a", fields: []),
        .keptSettings(.secret, name: "a", fields: []),
    ])
    func `each warning has a Korean translation`(note: StackNote) {
        #expect(TranslationCatalog.korean.keys.contains(note.line.message))
    }
}
