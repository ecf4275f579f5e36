package import ClusterSession
package import Localization
import Scheduling

/// A harm that a change or a failure would cause.
///
/// Admission, forecasts, drains and the fire drill all report risks. A ``Refusal`` wraps a risk that
/// the user has not accepted.
package struct Risk: Hashable, Sendable {
    package enum Cause: Hashable, Sendable {
        /// The cluster rejects the change.
        case rejected
        /// The operation stops at an ``Obstacle``.
        case blocked(RiskKind)
        /// The forecast is incomplete.
        case unknown
        case quorum, leader, nodeDown
        /// A service can start on missing, partial or stale data.
        case data
        case secondWriter
        /// A service is down until its replacement starts.
        case downtime
        /// A service has no running replicas at the end.
        case outage
        /// The user has asked for this end of a service, which needs a warning only if others use it.
        case scaledToZero, removed
        case pending, failing, unreplaced, ineligible
        /// An update does not complete, or does something else than the user may expect.
        case update
        /// The change stops or strands the tasks of a job.
        case job
        /// The change runs a job again.
        case rerun
        case socket, port, image
        /// Requests do not reach a running service.
        case unreachable
        /// The change can disrupt another skep operation.
        case operation
        /// A failed, paused or unpromoted release would reach more tasks.
        case release
    }

    package let cause: Cause
    /// The affected service, or `nil` if the risk is about the cluster.
    package let service: String?
    private let description: LocalizedText
    /// The other services that depend on the affected one.
    package var users: LocalizedText?
    /// The error of the affected tasks, which screens show in their task list instead.
    package let error: String?
    package let fixes: [Fix]
    /// The changed object, if the text does not name it because a dialog's title does.
    package private(set) var subject: String?

    package init(
        _ cause: Cause,
        _ text: LocalizedText,
        service: String? = nil,
        error: String? = nil,
        fixes: [Fix] = []
    ) {
        self.cause = cause
        self.service = service
        description = text
        self.error = error.map { MaskedText($0).string }
        self.fixes = fixes
    }

    init(_ cause: Cause, _ text: LocalizedText, about subject: String) {
        self.init(cause, text)
        self.subject = subject
    }

    package init(_ obstacle: Obstacle, fixes: [Fix] = []) {
        let text = LocalizedText(named: obstacle.message)
        self.init(.blocked(obstacle.kind), text, service: obstacle.service, fixes: fixes)
    }

    package var text: LocalizedText { users.map { "\(description) (\($0))" } ?? description }

    /// The complete text for a subcommand.
    package var message: String {
        [subject, text.english, error].compactMap(\.self).joined(separator: ": ")
    }

    package var needsWarning: Bool { users != nil || ![.scaledToZero, .removed].contains(cause) }

    /// The word for this risk in `--accept`.
    package var kind: RiskKind {
        switch cause {
        case .blocked(let kind): kind
        case .quorum: .quorum
        case .data, .secondWriter: .data
        case .downtime, .outage, .scaledToZero, .removed: .downtime
        case .pending: RiskKind(error.flatMap { FilterRejection(schedulerMessage: $0) })
        case .rerun: .job
        case .image: .image
        case .operation: .operation
        case .release: .release
        case .rejected, .unknown, .leader, .nodeDown, .failing, .unreplaced,
            .ineligible, .update, .job, .socket, .port, .unreachable:
            .service
        }
    }

    /// The argument of `--accept` that covers only this risk, in a change of the node if there is one.
    package func acceptance(on node: String? = nil) -> RiskAcceptance {
        RiskAcceptance(kind, name: service ?? node)
    }
}
