/// Parses `[[address:]published:]target[/protocol]`, where each port may be a range.
///
/// - Source: docker/go-connections `nat/nat.go`; docker/cli `opts/swarmopts/port.go`.
package enum PortSpec {
    package static func parse(_ text: String) throws(InvalidValue) -> [PortConfig] {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        let last = parts[parts.count - 1].split(separator: "/", omittingEmptySubsequences: false)
        let host = parts.count > 1 ? parts[parts.count - 2] : ""
        try check(address: parts.dropLast(2).joined(separator: ":"))
        guard let container = last.first, !container.isEmpty else {
            throw InvalidValue("no port specified: \(text)<empty>")
        }
        guard let targets = range(container) else {
            throw InvalidValue("invalid containerPort: \(container)")
        }
        var published: ClosedRange<UInt16> = 0...0
        if !host.isEmpty {
            guard let range = range(host) else {
                throw InvalidValue("invalid hostPort: \(host)")
            }
            guard targets.count == 1 || targets.count == range.count else {
                throw InvalidValue(
                    "invalid ranges specified for container and host Ports: "
                        + "\(container) and \(host)"
                )
            }
            published = range
        }
        let word = last.count > 1 && !last[1].isEmpty ? last[1].lowercased() : "tcp"
        guard let transport = PortConfig.TransportProtocol(rawValue: word) else {
            throw InvalidValue("invalid proto: \(last[1])")
        }
        return targets.flatMap { target in
            let offset = target - targets.lowerBound
            let all = targets.count == 1 || host.isEmpty
            let first = published.lowerBound + (all ? 0 : offset)
            return (all ? published : first...first).map {
                PortConfig(
                    transport: transport,
                    targetPort: UInt32(target),
                    publishedPort: UInt32($0)
                )
            }
        }
    }

    private static func check(address text: String) throws(InvalidValue) {
        guard !text.isEmpty else { return }
        let isBracketed = text.hasPrefix("[") && text.hasSuffix("]")
        let bare = isBracketed ? String(text.dropFirst().dropLast()) : text
        guard InternetAddress(bare) != nil else {
            throw InvalidValue("invalid IP address: \(bare)")
        }
    }

    package static func range(_ text: Substring) -> ClosedRange<UInt16>? {
        let ends = text.split(separator: "-", omittingEmptySubsequences: false).prefix(2)
        let numbers = ends.compactMap { $0.allSatisfy(\.isDigit) ? UInt16($0) : nil }
        guard numbers.count == ends.count, let first = numbers.first, let last = numbers.last,
            first <= last
        else { return nil }
        return first...last
    }
}
