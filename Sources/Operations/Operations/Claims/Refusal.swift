package import Localization
package import SwarmModel

/// Why ``Admission`` does not allow a change, and what the user can do about it.
package struct Refusal: Error, Hashable, Sendable, CustomStringConvertible {
    package let reason: LocalizedText
    package let remedy: LocalizedText
    /// The argument of `--accept` that overrides the refusal.
    package let override: RiskAcceptance
    /// The operation that is in the way, if there is one.
    package private(set) var claim: Claim?

    init(_ reason: LocalizedText, remedy: LocalizedText, override: RiskAcceptance) {
        self.reason = reason
        self.remedy = remedy
        self.override = override
    }

    /// - Parameters:
    ///   - subject: The name of the service, stack or node that the change applies to.
    ///   - claim: The operation that holds it.
    ///   - risk: The risk of changing it anyway.
    init(_ subject: String, heldBy claim: Claim, risk: RiskKind = .operation) {
        self.init(
            "\(subject) is in use by \(claim.description).",
            remedy: claim.remedy,
            override: RiskAcceptance(risk)
        )
        self.claim = claim
    }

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
