/// An error with a user-facing message.
///
/// The program exits with code 1.
struct CLIError: Error, CustomStringConvertible {
    let description: String

    init(_ error: any Error) { description = errorText(error) }
    init(_ description: String) { self.description = description }
}
