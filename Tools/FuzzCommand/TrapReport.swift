import Foundation

/// Reports the current seed when the process traps, because a trap does not identify the scenario.
enum TrapReport {
    /// The exit code after a trap.
    static let exitCode: Int32 = 3
    private static let mark: StaticString = ": the program trapped"

    /// Parses the seed from the output of a process that trapped.
    static func seed(in text: String) -> UInt64? {
        let mark = "\(mark)"
        for line in text.split(separator: "\n") where line.hasSuffix(mark) {
            return UInt64(line.dropFirst("seed ".count).dropLast(mark.count))
        }
        return nil
    }

    /// The current seed.
    ///
    /// It is written before each scenario and read only by the signal handler.
    ///
    /// It is deliberately unsafe: a signal handler must not take locks, and the thread that trapped
    /// is also the writer.
    nonisolated(unsafe) private static var seed: UInt64 = 0

    /// Installs the signal handlers that report the seed.
    static func install() {
        for number in [SIGILL, SIGTRAP, SIGABRT, SIGSEGV, SIGBUS, SIGFPE] {
            signal(number) { _ in TrapReport.report() }
        }
    }

    static func begin(_ seed: UInt64) { self.seed = seed }

    /// Writes the seed without allocating, and exits.
    private static func report() {
        write("seed ")
        var digits: (UInt64, Int) = (seed, 1)
        while digits.0 / UInt64(digits.1) >= 10 { digits.1 *= 10 }
        while digits.1 > 0 {
            var byte = UInt8(48 + digits.0 / UInt64(digits.1) % 10)
            _ = Foundation.write(STDERR_FILENO, &byte, 1)
            digits.1 /= 10
        }
        write(mark)
        write("\n")
        _exit(exitCode)
    }

    private static func write(_ text: StaticString) {
        _ = Foundation.write(STDERR_FILENO, text.utf8Start, text.utf8CodeUnitCount)
    }
}
