import SwarmModel

extension PortSpec {
    /// The maximum number of ports in a file, somewhat more than the full port range.
    private static let maximumPorts = 100_000

    /// Counts the ports of all services without expanding their ranges.
    static func checkCount(in root: YAMLNode) throws(ComposeError) {
        var count = 0
        for service in root.mapping?["services"]?.mapping?.entries ?? [] {
            for item in service.value.mapping?["ports"]?.list ?? [] {
                let sides = (item.text ?? "").split(separator: ":").suffix(2)
                count += sides.compactMap { range($0.prefix { $0 != "/" })?.count }.max() ?? 1
                guard count <= maximumPorts else {
                    throw .refused("more than \(maximumPorts) ports", at: item.location)
                }
            }
        }
    }

    /// Returns the ports in the order that Docker sends them, sorted by the string
    /// `target/protocol`.
    static func ports(_ text: String) throws(InvalidValue) -> [StackPort] {
        let keyed = try parse(text).map {
            (key: "\($0.targetPort)/\($0.transport.rawValue)", port: $0)
        }
        return keyed.sorted { $0.key < $1.key }.map { _, port in
            StackPort(
                mode: "ingress",
                target: port.targetPort,
                published: port.publishedPort,
                transport: port.transport.rawValue
            )
        }
    }
}
