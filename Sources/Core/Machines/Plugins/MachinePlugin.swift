package import Basics
package import SwarmModel
import ContainerShell

/// A plugin that a user created from a directory.
///
/// Its code never runs.
package struct MachinePlugin: Codable, Hashable, Sendable {
    package let id: String
    package let name: String
    package internal(set) var isEnabled = false
    /// The plugin's complete `config.json`.
    package let config: StoredJSON
    package internal(set) var environment: [String]
}

extension MachineEngine {
    /// Creates a plugin from an archive that contains `config.json` and `rootfs`.
    ///
    /// - Throws: 400 if either is missing, or 409 if the name is in use.
    package mutating func createPlugin(
        _ reference: String,
        _ archive: [UInt8],
        at now: WallTime
    ) throws(EngineError) {
        guard ImageReference(reference) != nil else {
            throw .wrong("failed to parse reference \"\(reference)\": invalid reference format")
        }
        let name = FamiliarName.tagged(reference)
        guard plugins[name] == nil else {
            throw .conflict("plugin \"\(name)\" already exists")
        }
        var files = FileTree.empty
        do throws(FileError) {
            try files.extract(try Gunzip.unpacked(archive, message: "unexpected EOF"), into: "/")
        } catch {
            throw .wrong(error.message)
        }
        guard case .file(let bytes)? = files.entry(at: "/config.json")?.kind,
            let config = try? JSONParser.parse(bytes)
        else { throw .wrong("config.json not found") }
        guard files.entry(at: "/rootfs")?.isDirectory == true else {
            throw .wrong("rootfs not found")
        }
        let settings = (config["Env"]?.elements ?? []).compactMap { variable -> String? in
            guard let name = variable["Name"]?.text else { return nil }
            return "\(name)=\(variable["Value"]?.text ?? "")"
        }
        plugins[name] = MachinePlugin(
            id: ContainerID(using: &random).description,
            name: name,
            config: StoredJSON(config),
            environment: settings
        )
        reportPlugin("create", name, at: now)
    }

    package func plugin(_ reference: String) throws(EngineError) -> MachinePlugin {
        let name = FamiliarName.tagged(reference)
        if let plugin = plugins[name] ?? plugins.values.first(where: { $0.id.hasPrefix(reference) })
        {
            return plugin
        }
        throw EngineError(status: 404, message: "plugin \"\(reference)\" not found")
    }

    package mutating func enablePlugin(
        _ reference: String,
        _ isOn: Bool,
        at now: WallTime
    ) throws(EngineError) {
        let plugin = try plugin(reference)
        guard plugin.isEnabled != isOn else {
            let state = isOn ? "enabled" : "disabled"
            throw EngineError(status: 500, message: "plugin \(plugin.name) is already \(state)")
        }
        plugins[plugin.name]?.isEnabled = isOn
        reportPlugin(isOn ? "enable" : "disable", plugin.name, at: now)
    }

    /// Sets `NAME=VALUE` variables on a disabled plugin.
    package mutating func setPlugin(_ reference: String, _ lines: [String]) throws(EngineError) {
        let plugin = try plugin(reference)
        if plugin.isEnabled {
            throw .conflict("cannot set on an active plugin, disable plugin before setting")
        }
        for line in lines {
            let name = line.prefix { $0 != "=" }
            guard let index = plugin.environment.firstIndex(where: { $0.hasPrefix(name + "=") })
            else {
                throw .wrong("setting \"\(name)\" not found in the plugin configuration")
            }
            plugins[plugin.name]?.environment[index] = line
        }
    }

    package mutating func removePlugin(
        _ reference: String,
        isForced: Bool,
        at now: WallTime
    ) throws(EngineError) -> MachinePlugin {
        let plugin = try plugin(reference)
        if plugin.isEnabled, !isForced {
            throw .conflict("plugin \(plugin.name) is enabled - disable it before removing")
        }
        plugins[plugin.name] = nil
        reportPlugin("remove", plugin.name, at: now)
        return plugin
    }

    private mutating func reportPlugin(_ action: String, _ name: String, at now: WallTime) {
        report(
            EngineEvent(
                type: "plugin",
                action: action,
                id: name,
                attributes: ["name": name],
                time: now
            )
        )
    }
}
