import Glibc

/// The signals that a service may name for its end.
enum SignalNames {
    private static let numbers: [String: Int32] = [
        "HUP": SIGHUP, "INT": SIGINT, "QUIT": SIGQUIT, "ABRT": SIGABRT, "KILL": SIGKILL,
        "USR1": SIGUSR1, "USR2": SIGUSR2, "PIPE": SIGPIPE, "ALRM": SIGALRM, "TERM": SIGTERM,
        "CONT": SIGCONT, "STOP": SIGSTOP, "TSTP": SIGTSTP, "TTIN": SIGTTIN, "TTOU": SIGTTOU,
        "URG": SIGURG, "XCPU": SIGXCPU, "XFSZ": SIGXFSZ, "VTALRM": SIGVTALRM, "PROF": SIGPROF,
        "WINCH": SIGWINCH, "IO": SIGIO, "PWR": SIGPWR, "SYS": SIGSYS,
    ]

    /// A name with or without `SIG`, or a number; `nil` for what is none.
    static func number(_ text: String) -> UInt8? {
        if let number = UInt8(text) { return (1...64).contains(number) ? number : nil }
        let name = text.uppercased()
        let number = numbers[name.hasPrefix("SIG") ? String(name.dropFirst(3)) : name]
        return number.map { UInt8($0) }
    }
}
