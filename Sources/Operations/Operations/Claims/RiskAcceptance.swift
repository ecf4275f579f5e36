package import ClusterSession

/// An argument of `--accept`: `RISK`, or `RISK:NAME` for one service or node.
package struct RiskAcceptance: Hashable, Sendable, CustomStringConvertible {
    package let kind: RiskKind
    package let name: String?

    package init(_ kind: RiskKind, name: String? = nil) {
        self.kind = kind
        self.name = name
    }

    /// Accepts that a service is down until its node returns, so that it stays with its data.
    package init(stoppingInPlace service: String) { self.init(.downtime, name: service) }

    package init?(_ text: String) {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard let kind = RiskKind(rawValue: String(parts[0])), parts.last != "" else { return nil }
        self.init(kind, name: parts.dropFirst().first.map(String.init))
    }

    package var description: String { kind.rawValue + (name.map { ":\($0)" } ?? "") }
}

extension Sequence<RiskAcceptance> {
    package func stopsInPlace(_ service: String) -> Bool {
        contains(RiskAcceptance(stoppingInPlace: service))
    }

    package func accepts(_ risk: Risk, on node: String) -> Bool {
        accepts(risk.kind, service: risk.service, node: node)
    }

    package func accepts(_ kind: RiskKind, service: String?, node: String) -> Bool {
        kind == .downtime || contains { $0.kind == kind && [nil, service, node].contains($0.name) }
    }
}
