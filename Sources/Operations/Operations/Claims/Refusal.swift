package import Localization
package import SwarmModel

/// A risk for which ``Admission`` does not allow a change, because the user has not accepted it.
package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
    package let risk: Risk
    /// The operation that is in the way, if there is one.
    package private(set) var claim: Claim?

    init(_ cause: Risk.Cause, _ reason: LocalizedText, service: String?, remedy: LocalizedText) {
        risk = Risk(cause, reason, service: service, fixes: [Fix(remedy)])
    }

    /// - Parameters:
    ///   - subject: The name of the service, stack or node that the change applies to.
    ///   - claim: The operation that holds it.
    ///   - cause: The risk of changing it anyway.
    init(_ subject: String, heldBy claim: Claim, cause: Risk.Cause = .operation) {
        let reason: LocalizedText = "\(subject) is in use by \(claim.description)."
        self.init(cause, reason, service: nil, remedy: claim.remedy)
        self.claim = claim
    }

    package var reason: LocalizedText { risk.text }
    package var remedy: LocalizedText { risk.fixes.text }
    /// The argument of `--accept` that overrides the refusal.
    package var override: RiskAcceptance { risk.acceptance() }

    /// The complete message for a subcommand.
    package var text: LocalizedText {
        "\(reason) \(remedy) To continue anyway, add --accept \(override.description)."
    }

    package var message: String { text.english }

    package var description: String { message }

    /// The error for a step of an operation, which tries again while another operation is running.
    package var engineError: EngineError {
        EngineError(status: claim?.state == .running ? 409 : 403, message: message)
    }
}
