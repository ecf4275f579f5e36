import Localization
import SwarmModel

/// The conventional meanings of exit codes in shells and container engines.
///
/// - Source: POSIX, Shell Command Language 2.8.2. Codes from 129 are 128 plus a signal number.
enum ExitMeaning {
    private static let signals: [Int32: (name: String, message: LocalizedText)] = [
        1: ("SIGHUP", "the terminal closed, or a configuration reload was requested"),
        2: ("SIGINT", "interrupted"),
        3: ("SIGQUIT", "stopped by a quit signal"),
        4: ("SIGILL", "illegal CPU instruction"),
        5: ("SIGTRAP", "runtime trap"),
        6: ("SIGABRT", "aborted by a failed assertion or an uncaught exception"),
        7: ("SIGBUS", "bus error (invalid memory access)"),
        8: ("SIGFPE", "arithmetic error, such as division by zero"),
        9: ("SIGKILL", "forcibly killed"),
        11: ("SIGSEGV", "segmentation fault"),
        13: ("SIGPIPE", "write to a closed pipe or socket"),
        15: ("SIGTERM", "terminated on request"),
    ]

    /// Returns the signal name, such as `SIGKILL`, or `nil` if the code does not indicate a signal.
    static func signal(_ code: Int32) -> String? {
        (129...192).contains(code) ? signals[code - 128]?.name ?? "signal \(code - 128)" : nil
    }

    /// Returns the meaning of an exit code, or `nil` if the code is application-specific.
    static func text(_ code: Int32) -> LocalizedText? {
        switch code {
        case 0: return "exited normally"
        case 126: return "the command is not executable"
        case 127: return "command not found"
        case 255: return "the process exited with -1, or its machine stopped"
        default:
            guard let name = signal(code) else { return nil }
            return signals[code - 128].map { "\(name): \($0.message)" }
                ?? LocalizedText(named: name)
        }
    }
}
