import Machines
import SwarmModel

extension MachinePlugin {
    /// The plugin as `GET /plugins` reports it.
    var wireForm: JSONValue {
        [
            "Id": .string(id),
            "Name": .string(name),
            "Enabled": .bool(isEnabled),
            "Settings": [
                "Mounts": config["Mounts"] ?? [], "Env": JSONValue(environment),
                "Args": config["Args"]?["Value"] ?? [],
                "Devices": config["Linux"]?["Devices"] ?? [],
            ],
            "PluginReference": "",
            "Config": Self.shown(config.value),
        ]
    }

    /// Capitalizes keys as Docker does, because a plugin's config file may use lowercase keys.
    private static func shown(_ value: JSONValue) -> JSONValue {
        switch value {
        case .array(let elements): .array(elements.map(shown))
        case .object(let members):
            .object(
                members.map { member in
                    let key = member.key.prefix(1).uppercased() + member.key.dropFirst()
                    return .init(
                        key: member.key == "rootfs" ? member.key : key,
                        value: shown(member.value)
                    )
                }
            )
        default: value
        }
    }
}
