import Basics
import Compose
import SwarmModel
import Testing

@Suite struct StackExportTests {
    /// Returns the specs of a stack on a cluster where object IDs are derived from names.
    private func specs(of stack: ComposeStack) throws -> StackSpecs {
        let name = try StackName("shop")
        let objects = stack.objects(of: name)
        var specs = StackSpecs(name: "shop")
        var resolver = StackResolver()
        func random(_ name: String) -> SeededGenerator {
            SeededGenerator(seed: name.utf8.reduce(7) { $0 &* 131 &+ UInt64($1) })
        }
        for network in objects.networks + objects.externalNetworks.map({ NetworkSpec(name: $0) }) {
            var generator = random(network.name)
            let id = NetworkID(using: &generator)
            (resolver.networks[network.name], specs.networks[id]) = (id, network)
        }
        _ = try stack.requests(of: name) { name in
            var generator = random(name)
            resolver.secrets[name] = SecretID(using: &generator)
            resolver.configs[name] = ConfigID(using: &generator)
            return name
        }
        specs.services = try stack.serviceSpecs(of: name, resolver: resolver)
        for used in specs.services.flatMap(\.task.container.configs) {
            specs.configs[used.id] =
                objects.configs.first { $0.name == used.name }
                ?? ConfigSpec(name: used.name, data: [1])
        }
        return specs
    }

    @Test(arguments: [false, true])
    func `volumes whose names are not valid keys keep their names`(isExternal: Bool) throws {
        // Replacing the invalid characters is not enough, because these keys would collide.
        let file = service(
            #"volumes: ["one:/a", "two:/b", "plain:/c"]"#,
            top: """
                volumes:
                  one: {name: "data-{{.Task.Slot}}", external: \(isExternal)}
                  two: {name: "data-{{.Task.Slot }}", external: \(isExternal)}
                  plain: {name: data-__.Task.Slot__, external: \(isExternal)}
                """
        )
        let before = try specs(of: load(file))
        let exported = String(decoding: StackExport(before).files[0].bytes, as: UTF8.self)
        let after = try specs(of: load(exported))
        let mounts = after.services.flatMap(\.task.container.mounts)
        #expect(mounts.count == 3)
        #expect(mounts == before.services.flatMap(\.task.container.mounts))
    }

    @Test(arguments: StackCases.names)
    func `an exported file deploys the same specs or produces a warning`(name: String) throws {
        let sources = try StackCases.files(of: name).map {
            SourceFile(path: $0, bytes: try StackCases.bytes($0))
        }
        let input = ComposeInput(files: sources, environment: StackCases.environment(of: name))
        let before = try specs(of: ComposeLoader.load(input, readFile: StackCases.bytes))
        let export = StackExport(
            before,
            externalNetworks: Set(before.networks.values.filter(\.labels.isEmpty).map(\.name)),
            externalConfigs: Set(before.configs.values.filter(\.labels.isEmpty).map(\.name))
        )
        let files = export.files
        let written = ComposeInput(files: [
            SourceFile(path: "/moved/stack.yml", bytes: files[0].bytes)
        ])
        let after = try specs(
            of: ComposeLoader.load(written) { path in
                files.first { path.hasSuffix($0.path) }?.bytes ?? []
            }
        )
        #expect(after.networks == before.networks)
        #expect(after.configs.allSatisfy { before.configs[$0.key] == $0.value })
        #expect(after.services.map(\.name) == before.services.map(\.name))
        for (old, new) in zip(before.services, after.services) {
            // An empty block has no effect.
            let differences = SpecDifference.between(old, new).filter { $0.before.unmasked != "{}" }
            let isWarnedOf = export.warnings.contains { $0.hasPrefix(old.name + ":") }
            #expect(differences.isEmpty != isWarnedOf, "\(old.name): \(differences)")
        }
    }
}
