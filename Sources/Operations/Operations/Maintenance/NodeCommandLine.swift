package import SwarmModel
package import SwarmStore

/// The maintenance command for one node, with its placeholders replaced.
///
/// Hostnames are validated here, because a node chooses its own hostname and Swarm does not require
/// it to be valid or unique.
package struct NodeCommandLine: Hashable, Sendable {
    package enum Rejection: Error, Hashable, Sendable {
        case duplicateName, localName, unsafeName, unusableAddress
    }

    package let arguments: [String]
    package let environment: [String: String]

    /// Replaces `{}` with the hostname, `{id}` with the node ID and `{addr}` with the IP address.
    package init(_ template: [String], for node: Node, in store: Store) throws(Rejection) {
        func uses(_ placeholder: String) -> Bool {
            template.contains { Self.replacing([placeholder: ""], in: $0) != $0 }
        }
        let rejection = Self.rejection(ofNameOf: node, in: store)
        let address = Self.address(of: node)
        // Without any placeholder, the command presumably reads SKEP_NODE.
        if let rejection, uses("{}") || (!uses("{id}") && !uses("{addr}")) { throw rejection }
        if address == nil, uses("{addr}") { throw .unusableAddress }
        let values = ["{}": node.displayName, "{id}": "\(node.id)", "{addr}": address ?? ""]
        arguments = template.map { Self.replacing(values, in: $0) }
        environment = [
            "SKEP_NODE": rejection == nil ? node.displayName : "",
            "SKEP_NODE_ID": "\(node.id)", "SKEP_NODE_ADDR": address ?? "",
        ]
    }

    /// Replaces the placeholders in `text`, except for shell variables such as `${id}`.
    private static func replacing(_ values: [String: String], in text: String) -> String {
        text.replacing(#/\$\{(?:id|addr)\}|\{(?:id|addr)?\}/#) {
            values[String($0.output)] ?? String($0.output)
        }
    }

    private static func rejection(ofNameOf node: Node, in store: Store) -> Rejection? {
        let name = node.displayName.lowercased()
        guard
            name.wholeMatch(of: #/[a-z0-9_][a-z0-9_.-]*/#.matchingSemantics(.unicodeScalar)) != nil
        else { return .unsafeName }
        if name.wholeMatch(of: #/(.*\.)?(ip6-)?localhost\d?(\..*)?|(127|0)(\.\d+)*/#) != nil {
            return .localName
        }
        let isDuplicate = store.nodes.contains {
            $0.id != node.id && $0.displayName.lowercased() == name
        }
        return isDuplicate ? .duplicateName : nil
    }

    /// Returns the node's IP address, or `nil` if it has no usable address.
    ///
    /// A leader can report an address such as `0.0.0.0` in its status, so its manager address is
    /// the fallback.
    private static func address(of node: Node) -> String? {
        let manager = node.manager?.address.wholeMatch(of: #/\[?(.*?)\]?:\d+/#).map { String($0.1) }
        return [node.status.address, manager].compactMap(\.self).first {
            $0.wholeMatch(of: #/[0-9a-fA-F:.]+/#) != nil && !$0.hasPrefix("127.")
                && !["0.0.0.0", "::", "::1"].contains($0)
        }
    }
}
