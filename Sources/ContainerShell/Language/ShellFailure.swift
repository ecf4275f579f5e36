/// Why a command could not be begun; a shell says it and goes on, or ends.
struct ShellFailure: Error, Hashable, Sendable {
    var words: String
    var code: Int32 = 1
    /// Whether a script ends with it.
    var endsScript = false
}
