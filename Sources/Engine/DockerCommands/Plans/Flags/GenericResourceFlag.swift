import Basics
import SwarmModel

/// Parses generic resources such as `gpu=2`, which are defined in a node's configuration.
///
/// - Source: docker/cli `cli/command/service/generic_resource_opts.go`; swarmkit
///   `api/genericresource/parse.go`.
enum GenericResourceFlag {
    static func check(_ text: String) throws(InvalidValue) -> String {
        if text.contains("=") { return text }
        throw InvalidValue("invalid generic-resource format `\(text)` expected `name=value`")
    }

    /// Combines all values into resource requests.
    ///
    /// A service can only request numeric amounts.
    static func counts(_ texts: [String]) throws(DockerCommandError) -> [GenericResource] {
        var order: [String] = []
        var values: [String: [String]] = [:]
        for text in texts {
            let parts = text.split(separator: "=", omittingEmptySubsequences: false)
            guard parts.count == 2 else {
                throw unreadable("incorrect term \(text), missing '=' or malformed expression")
            }
            let kind = String(parts[0]).withoutOuterSpaces
            if values[kind] == nil { order.append(kind) }
            values[kind, default: []].append(String(parts[1]).withoutOuterSpaces)
        }
        return try order.map { kind throws(DockerCommandError) in
            try count(of: kind, values[kind] ?? [])
        }
    }

    private static func count(
        of kind: String,
        _ values: [String]
    ) throws(DockerCommandError) -> GenericResource {
        let numbers = values.compactMap { try? NumberFlag.signedDecimal($0) }
        if let number = numbers.first, values.count == 1 {
            if number < 0 { throw unreadable("cannot ask for negative resource \(kind)") }
            return .discrete(kind: kind, value: number)
        }
        if !numbers.isEmpty {
            throw unreadable(
                "mixed discrete and named resources in expression "
                    + "'\(kind)=[\(values.joined(separator: " "))]'"
            )
        }
        throw DockerCommandError(
            "invalid generic-resource request `\(kind)=\(values[0])`, Named Generic Resources is "
                + "not supported for service create or update"
        )
    }

    private static func unreadable(_ reason: String) -> DockerCommandError {
        DockerCommandError(
            "invalid generic resource specification: could not parse GenericResource: \(reason)"
        )
    }
}
