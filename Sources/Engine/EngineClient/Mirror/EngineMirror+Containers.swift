import Basics
import ClusterSession
import SwarmModel

extension StandaloneContainerInfo {
    /// Parses an element of `GET /containers/json`, or returns `nil` if it is invalid or belongs to
    /// a task.
    init?(_ value: JSONValue, on node: NodeID) {
        let labels = value["Labels"]
        guard let id = (value["Id"]?.text).flatMap({ ContainerID($0) }),
            labels?["com.docker.swarm.task.id"] == nil
        else { return nil }
        let status = value["Status"]?.text ?? ""
        // The status looks like `Exited (3) 5 minutes ago` or `Up 3 hours (healthy)`.
        let inside = status.split(separator: "(").dropFirst().first?.prefix { $0 != ")" } ?? ""
        let health = inside.hasPrefix("health: ") ? "starting" : String(inside)
        let networks = value["NetworkSettings"]?["Networks"]?.members ?? []
        let ports = (value["Ports"]?.elements ?? []).compactMap { port -> String? in
            guard let published = port["PublicPort"]?.integer,
                let target = port["PrivatePort"]?.integer
            else { return nil }
            return "\(published)→\(target)/\(port["Type"]?.text ?? "tcp")"
        }
        self.init(
            id: id,
            node: node,
            name: String((value["Names"]?.elements.first?.text ?? id.short).drop { $0 == "/" }),
            image: value["Image"]?.text ?? "",
            command: [value["Command"]?.text ?? ""],
            state: value["State"]?.text ?? "",
            exitCode: Int32(inside) ?? 0,
            health: ["starting", "healthy", "unhealthy"].contains(health) ? health : "",
            // Use seconds, because Go's zero time overflows in nanoseconds.
            createdAt: Moment.zero + .seconds(value["Created"]?.integer ?? 0),
            addresses: networks.compactMap { network in
                let address = network.value["IPAddress"]?.text ?? ""
                return address.isEmpty ? nil : "\(network.key) \(address)"
            },
            // IPv4 and IPv6 list the same port, so remove duplicates.
            ports: ports.reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
        )
    }
}
