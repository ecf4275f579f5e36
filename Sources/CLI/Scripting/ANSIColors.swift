import Basics
import FoundationEssentials
import Glibc
import Procedures

/// Colors non-interactive output with the 16 ANSI colors, which work with any terminal theme.
struct ANSIColors {
    let isColored: Bool

    func paint(_ text: SafeText, _ color: CommandReport.Color?) -> TerminalText {
        TerminalText(text, color: isColored && !text.isEmpty ? color : nil)
    }
}

extension CommandReport.Color {
    var ansiCode: Int {
        switch self {
        case .good: 32
        case .warning: 33
        case .bad: 31
        case .accent: 36
        case .dim: 2
        }
    }
}

/// The terminal capabilities of a standard stream.
struct OutputTerminal {
    static var standardInput: OutputTerminal { OutputTerminal(STDIN_FILENO) }
    static var standardOutput: OutputTerminal { OutputTerminal(STDOUT_FILENO) }
    static var standardError: OutputTerminal { OutputTerminal(STDERR_FILENO) }

    static let none = OutputTerminal(-1)

    let isTerminal: Bool
    /// Whether the terminal supports control sequences.
    let isCapable: Bool
    /// Whether colors are enabled.
    let isColored: Bool
    let columns: Int

    init(_ descriptor: Int32) {
        let environment = ProcessInfo.processInfo.environment
        isTerminal = isatty(descriptor) == 1
        isCapable = isTerminal && environment["TERM"].map { $0 != "dumb" && !$0.isEmpty } ?? false
        isColored = isCapable && environment["NO_COLOR"]?.isEmpty ?? true
        var size = winsize()
        let isKnown = ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0
        columns = isKnown ? Int(size.ws_col) : 80
    }
}
