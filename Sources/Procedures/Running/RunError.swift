/// An error with a user-facing message.
///
/// The program exits with code 1.
package struct RunError: Error, CustomStringConvertible {
    package let description: String

    /// Whether an argument names no object, which a console shows as a hint at its prompt.
    package private(set) var isUnknownName = false
    /// Whether skep has declined the change before its first write.
    private(set) var isRefusal = false

    package init(refusing reason: String) {
        description = reason
        isRefusal = true
    }

    package init(noSuch kind: String, _ name: String, advice: String? = nil) {
        description = "no such \(kind): \(name)" + (advice.map { ". " + $0 } ?? "")
        isUnknownName = true
    }

    package init(_ error: any Error) { self = error as? RunError ?? RunError(errorText(error)) }
    package init(_ description: String) { self.description = description }
}
