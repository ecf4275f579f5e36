/// An error with a user-facing message.
///
/// The program exits with code 1.
struct CLIError: Error, CustomStringConvertible {
    let description: String

    /// Whether an argument names no object, which a console shows as a hint at its prompt.
    private(set) var isUnknownName = false

    init(noSuch kind: String, _ name: String, advice: String? = nil) {
        description = "no such \(kind): \(name)" + (advice.map { ". " + $0 } ?? "")
        isUnknownName = true
    }

    init(_ error: any Error) { self = error as? CLIError ?? CLIError(errorText(error)) }
    init(_ description: String) { self.description = description }
}
