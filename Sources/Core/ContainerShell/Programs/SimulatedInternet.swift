import SwarmModel

/// The simulated internet.
///
/// Public-looking names resolve to addresses in a range reserved for documentation, and those
/// addresses always respond.
package enum SimulatedInternet {
    private static let range = "198.51.100."
    private static let own: Set<String> = [
        "local", "internal", "invalid", "test", "example", "localhost", "lan", "arpa",
    ]

    /// Returns the address of a name such as `docker.com`, or `nil` for a name that can only be
    /// internal to the cluster.
    package static func address(of host: String) -> String? {
        let parts = host.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count > 1, let last = parts.last, last.count > 1, last.allSatisfy(\.isLetter),
            !own.contains(String(last)), parts.allSatisfy({ !$0.isEmpty }), parts[0] != "tasks"
        else { return nil }
        let number = host.lowercased().utf8.reduce(7) { ($0 &* 31 &+ Int($1)) % 253 }
        return range + "\(number + 1)"
    }

    package static func has(_ address: String) -> Bool { address.hasPrefix(range) }

    /// Returns a placeholder page for an external host.
    package static func page(_ fetch: ShellFetch) -> ShellOutput? {
        guard address(of: fetch.host) != nil || has(fetch.host) else { return nil }
        return .out("(simulated) \(fetch.host)\(fetch.path) is outside the simulated cluster\n")
    }
}
