import Basics
import SwarmModel

/// A word in a spec or in an error that is used as a host name.
struct HostMention: Hashable, Sendable {
    let host: String
    /// The name of the variable, or the part of the spec.
    let source: String

    private static let separators = Set(" \t\n,;\"'[]()=?&".utf8)
    private static let keyEndings = [
        "host", "hosts", "hostname", "server", "servers", "addr", "address", "url", "uri",
        "endpoint", "broker", "brokers", "upstream", "nodes",
    ]
    private static let connectionWords = [
        "connect", "conn refused", "resol", "lookup", "host",
        "address", "unreach", "timed out", "timeout", "dial ", "upstream", "name or service",
    ]

    /// Their case matters, because `ModuleNotFoundError` is no `ENOTFOUND`.
    private static let connectionCodes = ["ECONN", "ENOTFOUND", "EAI_AGAIN"]

    static func all(in container: ContainerSpec) -> [HostMention] {
        let variables = container.environment.flatMap { entry -> [HostMention] in
            let name = entry.prefix { $0 != "=" }
            let value = entry[name.endIndex...].dropFirst()
            return hosts(in: value, isHostList: isKey(name) && !value.contains("://")).map {
                Self(host: $0, source: String(name))
            }
        }
        let command = hosts(in: (container.command + container.args).joined(separator: " ")[...])
        let check = hosts(inCheckOf: container)
        return variables + command.map { Self(host: $0, source: "command") }
            + check.map { Self(host: $0, source: "health check") }
    }

    static func hosts(inCheckOf container: ContainerSpec) -> [String] {
        hosts(in: (container.healthCheck?.test ?? []).joined(separator: " ")[...])
    }

    /// Any word of a connection error can be its host, because every library has its own wording.
    static func all(inError line: String) -> [HostMention] {
        guard isConnectionError(line) else { return [] }
        return line.lowercased().split { !$0.isLetter && !$0.isNumber && !"._-".contains($0) }
            .map { Self(host: String($0), source: "last error") }
    }

    /// Whether each `host:port` of an error is a name or the loopback, which no service can hide behind.
    static func namesOnlyHosts(_ line: String) -> Bool {
        let hosts = line.matches(of: /([\w.-]+):\d{2,5}(?!\d|:\d)/).map(\.1).filter {
            $0.contains(".") || $0.contains(where: \.isLetter)
        }
        return !hosts.isEmpty
            && hosts.allSatisfy { $0.hasPrefix("127.") || $0.contains(where: \.isLetter) }
    }

    static func isConnectionError(_ line: String) -> Bool {
        connectionCodes.contains(where: line.contains)
            || connectionWords.contains(where: line.lowercased().contains)
    }

    private static func isKey(_ word: Substring) -> Bool {
        word == "-h" || keyEndings.contains(where: word.lowercased().hasSuffix)
    }

    /// A bare word counts only after a key such as `DB_HOST`, because `postgres` is also a user.
    private static func hosts(in text: Substring, isHostList: Bool = false) -> [String] {
        var hosts: [String] = []
        var previous: Substring = ""
        for word in text.utf8.split(whereSeparator: separators.contains).map(Substring.init) {
            defer { previous = word }
            let scheme = word.firstRange(of: "://")
            let rest = scheme.map { word[$0.upperBound...] } ?? word
            let authority = rest[
                (rest.lastIndex(of: "@").map(rest.index(after:)) ?? rest.startIndex)...
            ]
            .prefix { $0 != "/" }
            let host = authority.prefix { $0 != ":" }
            // A smaller number is more likely the tag of an image.
            let hasPort = Int(authority[host.endIndex...].dropFirst()).map { $0 >= 80 } ?? false
            guard !host.isEmpty, scheme != nil || hasPort || isHostList || isKey(previous) else {
                continue
            }
            hosts.append(host.lowercased())
        }
        return hosts
    }
}
