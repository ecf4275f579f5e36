/// The size of the measurements: full size by default, or a minimal smoke test with `--quick`.
///
/// Each function takes a measurement's full size and returns the size to use.
enum Extent {
    private static let flag = "--quick"
    static let isQuick = CommandLine.arguments.dropFirst().first == flag
    /// The arguments that make a child process use the same size.
    static let arguments = isQuick ? [flag] : []

    /// Returns the number of tasks, or of other numerous items, to use: at most 400 with `--quick`.
    static func many(_ whole: Int) -> Int { isQuick ? min(whole, 400) : whole }

    static func nodes(_ whole: Int) -> Int { isQuick ? min(whole, 20) : whole }

    /// Returns the number of clients or slow rounds to use: at most 4 with `--quick`.
    ///
    /// The limit is even, because the benchmarks press the down and up keys in pairs.
    static func few(_ whole: Int) -> Int { isQuick ? min(whole, 4) : whole }

    /// Returns the number of times to repeat a measurement: 1 with `--quick`.
    static func runs(_ whole: Int) -> Int { isQuick ? 1 : whole }

    /// Returns how long to observe or wait: at most one second with `--quick`.
    static func time(_ whole: Duration) -> Duration {
        isQuick ? min(whole / 10, .seconds(1)) : whole
    }

    /// The simulation speed while waiting for the setup to finish.
    static let speed = isQuick ? 10 : 1
}
