import SwarmModel

/// What an exit code says, by the conventions of shells and container engines.
///
/// - Source: POSIX, Shell Command Language 2.8.2; from 129 on it is 128 and the number of a signal.
enum ExitMeaning {
    private static let signals: [Int32: (name: String, words: LocalizedText)] = [
        1: ("SIGHUP", "its terminal went away, or it was told to read its settings anew"),
        2: ("SIGINT", "it was interrupted"),
        3: ("SIGQUIT", "it was told to quit"),
        4: ("SIGILL", "an instruction that this processor does not know"),
        5: ("SIGTRAP", "a trap of its own runtime"),
        6: ("SIGABRT", "it gave up by itself: a failed check or an uncaught exception"),
        7: ("SIGBUS", "memory that is not there"),
        8: ("SIGFPE", "a division by zero or the like"),
        9: ("SIGKILL", "killed at once, from outside"),
        11: ("SIGSEGV", "it reached for memory that is not its own"),
        13: ("SIGPIPE", "it wrote to somebody who had gone"),
        15: ("SIGTERM", "it was asked to stop, and did"),
    ]

    /// `SIGKILL`; `nil` for a code that no signal has left.
    static func signal(_ code: Int32) -> String? {
        (129...192).contains(code) ? signals[code - 128]?.name ?? "signal \(code - 128)" : nil
    }

    /// A sentence; `nil` where the application alone knows.
    static func words(_ code: Int32) -> LocalizedText? {
        switch code {
        case 0: return "it ended by itself, without an error"
        case 126: return "its command is there and cannot be executed"
        case 127: return "its command was not found"
        case 255: return "it ended with -1, or its machine stopped under it"
        default:
            guard let name = signal(code) else { return nil }
            return signals[code - 128].map { "\(name): \($0.words)" } ?? LocalizedText(named: name)
        }
    }
}
