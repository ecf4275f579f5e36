/// The size of the measurements: full size by default, or a minimal smoke test with `--quick`.
///
/// Measurements pass in their full size and use the returned value, so only this type decides.
enum Extent {
    private static let flag = "--quick"
    static let isQuick = CommandLine.arguments.dropFirst().first == flag
    /// The arguments that make a child process use the same size.
    static let arguments = isQuick ? [flag] : []

    /// The number of tasks, or of anything else that is counted in thousands.
    static func many(_ whole: Int) -> Int { isQuick ? min(whole, 400) : whole }

    static func nodes(_ whole: Int) -> Int { isQuick ? min(whole, 20) : whole }

    /// The number of clients or slow rounds.
    ///
    /// It is even because key presses come in down and up pairs.
    static func few(_ whole: Int) -> Int { isQuick ? min(whole, 4) : whole }

    /// The number of times that a measurement is repeated.
    static func runs(_ whole: Int) -> Int { isQuick ? 1 : whole }

    /// The duration of an observation or a settling period.
    static func time(_ whole: Duration) -> Duration {
        isQuick ? min(whole / 10, .seconds(1)) : whole
    }

    /// The simulation speed while waiting for the setup to finish.
    static let speed = isQuick ? 10 : 1
}
