import Basics
import SwarmModel

/// A network attachment as specified on the command line.
struct TypedNetwork: Hashable, Sendable {
    var name = ""
    var aliases: [String] = []
    var driverOptions: [String: String] = [:]
}

/// Parses `front` or `name=front,alias=api,driver-opt=KEY=VALUE`.
///
/// - Source: docker/cli `opts/network.go`.
enum NetworkFlag {
    static func read(_ text: String) throws(InvalidValue) -> TypedNetwork {
        guard CommaFields.isLongForm(text) else { return TypedNetwork(name: text) }
        var network = TypedNetwork()
        for field in try CommaFields.read(text) {
            let (word, typed) = CommaFields.pair(field.lowercased())
            guard let typed, !word.isEmpty else { throw InvalidValue("invalid field \(field)") }
            let key = word.withoutOuterSpaces
            let value = typed.withoutOuterSpaces
            switch key {
            case "name": network.name = value
            case "alias": network.aliases.append(value)
            // Options for standalone containers are accepted but not sent for a service.
            case "ip", "ip6", "mac-address", "link-local-ip": break
            case "driver-opt":
                let (name, option) = CommaFields.pair(value)
                guard let option, !name.isEmpty else {
                    throw InvalidValue("invalid key value pair format in driver options")
                }
                network.driverOptions[name.withoutOuterSpaces] = option.withoutOuterSpaces
            case "gw-priority":
                if (try? NumberFlag.signedDecimal(value)) == nil {
                    throw InvalidValue("invalid gw-priority (\(value)): invalid syntax")
                }
            default: throw InvalidValue("invalid field key \(key)")
            }
        }
        if network.name.isEmpty { throw InvalidValue("network name/id is not specified") }
        return network
    }
}
