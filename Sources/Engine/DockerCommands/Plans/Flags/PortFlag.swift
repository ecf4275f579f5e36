import Basics
import SwarmModel

/// Parses published ports in short syntax (`8080:80/udp`) or long syntax
/// (`published=8080,target=80,mode=host`).
///
/// - Source: docker/cli `opts/swarmopts/port.go`; docker/go-connections `nat`.
enum PortFlag {
    static func read(_ text: String) throws(InvalidValue) -> [PortConfig] {
        CommaFields.isLongForm(text) ? [try long(text)] : try short(text)
    }

    private static func long(_ text: String) throws(InvalidValue) -> PortConfig {
        var port = PortConfig(targetPort: 0)
        for field in try CommaFields.read(text) {
            let (key, value) = CommaFields.pair(field.lowercased())
            guard let value, !key.isEmpty else { throw InvalidValue("invalid field: \(field)") }
            switch key {
            case "protocol":
                guard let transport = PortConfig.TransportProtocol(rawValue: value) else {
                    throw InvalidValue("invalid protocol value '\(value)'")
                }
                port.transport = transport
            case "mode":
                guard let mode = PortConfig.PublishMode(rawValue: value) else {
                    throw InvalidValue(
                        "invalid publish mode value (\(value)): must be either 'ingress' or 'host'"
                    )
                }
                port.publishMode = mode
            case "target": port.targetPort = try number(value, "target")
            case "published": port.publishedPort = try number(value, "published")
            default: throw InvalidValue("invalid field key: \(key)")
            }
        }
        if port.targetPort == 0 { throw InvalidValue("missing mandatory field 'target'") }
        return port
    }

    private static func number(_ text: String, _ which: String) throws(InvalidValue) -> UInt32 {
        if let port = UInt16(exactly: (try? NumberFlag.decimal(text)) ?? .max) {
            return UInt32(port)
        }
        let isNumber = !text.isEmpty && text.allSatisfy { ("0"..."9").contains($0) }
        throw InvalidValue(
            "invalid \(which) port (\(text)): value must be an integer: "
                + (isNumber ? "value out of range" : "invalid syntax")
        )
    }

    private static func short(_ text: String) throws(InvalidValue) -> [PortConfig] {
        let ports = try PortSpec.parse(text)
        let address = text.split(separator: ":", omittingEmptySubsequences: false).dropLast(2)
        guard address.joined(separator: ":").isEmpty else {
            throw InvalidValue("hostip is not supported")
        }
        return ports
    }
}
