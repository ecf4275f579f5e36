import SwarmModel

/// A warning in the JSON output of `plan`, `what-if` or a dry run.
struct TypedWarning: Sendable {
    /// The released name of the risk, such as `data`, `writers` or `job`.
    let kind: String
    let service: String?
    let message: String

    static func all(in output: String) -> [TypedWarning] {
        guard let json = try? JSONValue(bytes: Array(output.utf8)) else { return [] }
        return (json["Expected"] ?? json)[path: "Warnings"].elements.map {
            TypedWarning(
                kind: $0[path: "Kind"].text ?? "",
                service: $0[path: "Service"].text,
                message: $0[path: "Message"].text ?? ""
            )
        }
    }

    func predicts(_ check: GuaranteeViolation.Check, of name: String) -> Bool {
        service == name && check == .disturbedJob && kind == "job"
    }
}
