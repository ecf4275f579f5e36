/// A part of an operation that is not possible unless the user decides to continue without it.
package struct Obstacle: Hashable, Sendable {
    package let kind: RiskKind
    /// The name of the service that is in the way, or `nil` if the whole operation has failed.
    package let service: String?
    private let reason: String

    package init(_ reason: String, kind: RiskKind = .service, service: String? = nil) {
        self.kind = kind
        self.service = service
        self.reason = reason
    }

    package var message: String { service.map { "\($0): \(reason)" } ?? reason }
}
