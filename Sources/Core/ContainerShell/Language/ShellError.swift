/// An error that prevents a command from starting.
///
/// The shell prints it, then continues or exits.
struct ShellError: Error, Hashable, Sendable {
    var message: String
    var code: Int32 = 1
    /// Whether the error terminates a script.
    var endsScript = false
}
