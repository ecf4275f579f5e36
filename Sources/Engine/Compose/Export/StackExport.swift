import Basics
package import SwarmModel

/// Exports running services as a stack file that would deploy them, as the inverse of
/// ``StackConversion``.
///
/// Secrets are declared as external, because their values must not be written to a file.
package struct StackExport {
    package static let fileName = "stack.yml"

    let stack: StackSpecs
    /// The key in the file of each volume whose name is not a valid key, such as a template.
    private(set) var volumeKeys: [String: String] = [:]
    private let externalNetworks: Set<String>
    private let externalConfigs: Set<String>

    /// Creates an export.
    ///
    /// The networks and configs named here are declared `external`, because they are not part of
    /// the stack in the cluster that will deploy the file.
    package init(
        _ stack: StackSpecs,
        externalNetworks: Set<String> = [],
        externalConfigs: Set<String> = []
    ) {
        self.stack = stack
        self.externalNetworks = externalNetworks
        self.externalConfigs = externalConfigs
        var taken = Set(volumes.keys)
        for name in taken.sorted() where !Schema.Keys.names.matches(name) {
            var key = String(name.map { Schema.Keys.names.matches(String($0)) ? $0 : "_" })
            while !taken.insert(key).inserted { key += "_" }
            volumeKeys[name] = key
        }
    }

    /// The stack file and its config files, with paths relative to the same directory.
    package var files: [(path: String, bytes: [UInt8])] {
        let own = configs.filter { !externalConfigs.contains($0.name) }
        return [(Self.fileName, Array(YAMLWriter.block(Self.node(document)).utf8))]
            + own.map { (Self.path(of: $0), $0.data) }
    }

    /// Warnings about settings and data that the export omits.
    package var warnings: [String] {
        let lost = stack.services.compactMap { service in
            let fields = ServiceExport(service, in: self).unwritten.joined(separator: ", ")
            return fields.isEmpty
                ? nil : "\(service.name): not supported in a stack file: \(fields)"
        }
        return lost + volumes.keys.sorted().map { "the data in volume \($0) is not copied" }
    }

    /// The names of the secrets that must already exist.
    package var secrets: [String] {
        Set(stack.services.flatMap(\.task.container.secrets).map(\.name)).sorted()
    }

    private var configs: [ConfigSpec] { stack.configs.values.sorted { $0.name < $1.name } }

    private var volumes: [String: Mount] {
        let named = stack.services.flatMap(\.task.container.mounts).filter(\.isNamedVolume)
        return Dictionary(named.map { ($0.source, $0) }) { first, _ in first }
    }

    /// Returns the path of a config's file.
    ///
    /// The name comes from an engine, so slashes are replaced to prevent path traversal.
    private static func path(of config: ConfigSpec) -> String {
        "configs/" + config.name.replacing("/", with: "_")
    }

    /// Returns the labels without the ones that a stack deployment adds.
    static func own(_ labels: [String: String]) -> [String: String] {
        labels.filter { $0.key != StackLabel.namespace && $0.key != StackLabel.image }
    }

    // MARK: - Document

    private var document: JSONValue {
        .fields { file in
            file.put("version", "3.13")
            file.section("services") { section in
                for service in stack.services.map({ ServiceExport($0, in: self) }) {
                    section.write(service.key, service.json)
                }
            }
            file.section("networks") { section in
                for network in stack.networks.values {
                    section.write(network.name, json(of: network))
                }
            }
            file.section("configs") { section in
                for config in configs { section.write(config.name, json(of: config)) }
            }
            file.section("secrets") { section in
                for name in secrets { section.write(name, ["external": true]) }
            }
            file.section("volumes") { section in
                for (name, mount) in volumes {
                    section.write(volumeKeys[name] ?? name, Self.json(ofVolume: mount))
                }
            }
        }
    }

    private func json(of network: NetworkSpec) -> JSONValue {
        if ["host", "bridge"].contains(network.name) || externalNetworks.contains(network.name) {
            return ["external": true]
        }
        return .fields { fields in
            fields.put("name", network.name)
            fields.put("driver", network.driver.name)
            // Each swarm assigns its own VXLAN IDs to overlay networks.
            fields.put(
                "driver_opts",
                network.driver.options.filter { !$0.key.hasSuffix(".vxlanid_list") }
            )
            fields.put("attachable", network.attachable)
            fields.put("internal", network.isInternal)
            fields.put("labels", Self.own(network.labels))
            fields.section("ipam") { ipam in
                if let driver = network.addressDriver?.name, driver != "default" {
                    ipam.put("driver", driver)
                }
                ipam.put(
                    "config",
                    network.subnets.map { ["subnet": .string($0.subnet)] as JSONValue }
                )
            }
        }
    }

    private func json(of config: ConfigSpec) -> JSONValue {
        if externalConfigs.contains(config.name) { return ["external": true] }
        return .fields { fields in
            fields.put("name", config.name)
            fields.put("file", Self.path(of: config))
            fields.put("template_driver", config.templating?.name ?? "")
            fields.put("labels", Self.own(config.labels))
        }
    }

    private static func json(ofVolume mount: Mount) -> JSONValue {
        if mount.volumeLabels.isEmpty, mount.volumeDriver == nil {
            return ["external": true, "name": .string(mount.source)]
        }
        return .fields { fields in
            fields.put("name", mount.source)
            fields.put("driver", mount.volumeDriver?.name ?? "")
            fields.put("driver_opts", mount.volumeDriver?.options ?? [:])
            fields.put("labels", own(mount.volumeLabels))
        }
    }

    private static func node(_ value: JSONValue) -> YAMLNode {
        let location = FileLocation(file: fileName, line: 1)
        let content: YAMLNode.Content =
            switch value {
            case .null: .null
            case .bool(let flag): .boolean(flag)
            case .string(let text): .text(text)
            case .number(let text): Int64(text).map { .integer($0) } ?? .number(Double(text) ?? 0)
            case .array(let values): .list(values.map(node))
            case .object(let members):
                .mapping(
                    YAMLMapping(
                        members.map {
                            .init(key: $0.key, keyLocation: location, value: node($0.value))
                        }
                    )
                )
            }
        return YAMLNode(content, at: location)
    }
}

extension JSONFields {
    /// Writes an object unless it is empty.
    mutating func section(_ key: String, _ fill: (inout JSONFields) -> Void) {
        let value = JSONValue.fields(fill)
        if !value.members.isEmpty { write(key, value) }
    }
}
