import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// A port argument: `80`, or `8080:80` with the local port first, as in `docker run -p`.
package struct PortPair: Hashable, Sendable {
    package let port: Int
    package let localPort: Int?

    /// - Throws: An error that names the invalid port.
    package init(_ text: String) throws(PromptError) {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count) else {
            throw PromptError("invalid port \(text): use PORT or LOCALPORT:PORT")
        }
        port = try Self.number(parts[parts.count - 1])
        // With `:80`, skep chooses the local port.
        localPort = parts.count == 2 && !parts[0].isEmpty ? try Self.number(parts[0]) : nil
    }

    /// Parses a port number.
    package static func number(_ text: String) throws(PromptError) -> Int {
        guard let number = Int(text), (1...65_535).contains(number) else {
            throw PromptError("invalid port \(text): must be between 1 and 65535")
        }
        return number
    }
}
