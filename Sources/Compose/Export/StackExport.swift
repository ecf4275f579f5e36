import Basics
package import SwarmModel

/// Writes services that run as the stack file that would deploy them: ``StackConversion`` backwards.
///
/// Secrets are named as external ones, since their values belong into no file.
package struct StackExport {
    package static let fileName = "stack.yml"

    let stack: StackSpecs
    private let externalNetworks: Set<String>
    private let externalConfigs: Set<String>

    /// The external networks and configs, by their names, are others' where the stack goes.
    package init(
        _ stack: StackSpecs,
        externalNetworks: Set<String> = [],
        externalConfigs: Set<String> = []
    ) {
        self.stack = stack
        self.externalNetworks = externalNetworks
        self.externalConfigs = externalConfigs
    }

    /// The stack file and those of its configs, by their paths beside each other.
    package var files: [(path: String, bytes: [UInt8])] {
        let own = configs.filter { !externalConfigs.contains($0.name) }
        return [(Self.fileName, Array(YAMLWriter.block(Self.node(document)).utf8))]
            + own.map { (Self.path(of: $0), $0.data) }
    }

    /// What the files do not bring along.
    package var warnings: [String] {
        let lost = stack.services.compactMap { service in
            let fields = ServiceExport(service, in: self).unwritten.joined(separator: ", ")
            return fields.isEmpty ? nil : "\(service.name): a stack file cannot say \(fields)"
        }
        return lost + volumes.keys.sorted().map { "the data of volume \($0) stays where it is" }
    }

    /// The names of the secrets that have to be there already.
    package var secrets: [String] {
        Set(stack.services.flatMap(\.task.container.secrets).map(\.name)).sorted()
    }

    private var configs: [ConfigSpec] { stack.configs.values.sorted { $0.name < $1.name } }

    private var volumes: [String: Mount] {
        let named = stack.services.flatMap(\.task.container.mounts).filter {
            $0.kind == .volume && !$0.source.isEmpty
        }
        return Dictionary(named.map { ($0.source, $0) }) { first, _ in first }
    }

    /// A name comes from an engine, and leads into no other folder.
    private static func path(of config: ConfigSpec) -> String {
        "configs/" + config.name.replacing("/", with: "_")
    }

    /// Without those that deploying adds.
    static func own(_ labels: [String: String]) -> [String: String] {
        labels.filter { $0.key != StackLabel.namespace && $0.key != StackLabel.image }
    }

    // MARK: - The document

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
                for (name, mount) in volumes { section.write(name, Self.json(ofVolume: mount)) }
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
            // Each swarm numbers its overlays by itself.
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
        let place = SourcePlace(file: fileName, line: 1)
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
                        members.map { .init(key: $0.key, keyPlace: place, value: node($0.value)) }
                    )
                )
            }
        return YAMLNode(content, at: place)
    }
}

extension JSONFields {
    /// Writes an object, unless nothing is in it.
    mutating func section(_ key: String, _ fill: (inout JSONFields) -> Void) {
        let value = JSONValue.fields(fill)
        if !value.members.isEmpty { write(key, value) }
    }
}
