/// A sequence of Docker commands to which two engines must respond identically.
///
/// `Scripts/README.md` describes the format.
struct ContractScript: Equatable, Sendable {
    var name: String
    /// The number of machines that the script needs.
    var nodes = 1
    var steps: [Step] = []

    enum Step: Equatable, Sendable {
        case command(Command)
        /// Powers a machine off or on.
        case power(node: Int, isOn: Bool, line: Int)
    }

    /// A shell command and the rules for comparing its two outputs.
    struct Command: Equatable, Sendable {
        /// The node whose engine receives the command.
        var node = 1
        var text: String
        /// The line number in the script file.
        var line: Int
        /// The variable that stores the output.
        var variable: String?
        /// Whether to retry until both outputs match and stay the same.
        var isEventual = false
        /// Text to wait for.
        ///
        /// The command is retried on each engine until its output contains the text.
        var awaited: String?
        /// Whether to ignore the order of lines.
        var isSorted = false
        /// Whether the output is a progress display, of which only the final state is
        /// deterministic.
        var showsProgress = false
        /// Whether to compare only success or failure.
        var isQuiet = false
    }

    struct Mistake: Error, Equatable, CustomStringConvertible {
        let line: Int
        let text: String
        var description: String { "line \(line): \(text)" }
    }

    /// Parses a script.
    ///
    /// - Throws: ``Mistake`` with the line number.
    init(name: String, _ text: String) throws {
        self.name = name
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        for (index, line) in lines.enumerated() {
            try read(Self.trimmed(line), number: index + 1)
        }
    }

    private mutating func read(_ line: Substring, number: Int) throws {
        if line.isEmpty || line.hasPrefix("#") { return }
        if let match = line.wholeMatch(of: /nodes: (\d)/), let count = Int(match.1) {
            nodes = count
        } else if let match = line.wholeMatch(of: /power (on|off) node(\d)/),
            let node = Int(match.2)
        {
            steps.append(.power(node: node, isOn: match.1 == "on", line: number))
        } else {
            steps.append(.command(try Self.command(line, number: number)))
        }
    }

    /// Parses the comparison modifiers, the target node and the shell command.
    private static func command(_ line: Substring, number: Int) throws -> Command {
        var command = Command(text: "", line: number)
        var rest = line
        while let match = rest.prefixMatch(of: /([a-z]+)(?: ([A-Z_]+)| "([^"]*)")?: +/) {
            switch (match.1, match.2, match.3) {
            case ("eventually", nil, nil): command.isEventual = true
            case ("sorted", nil, nil): command.isSorted = true
            case ("progress", nil, nil): command.showsProgress = true
            case ("quiet", nil, nil): command.isQuiet = true
            case ("set", let name?, nil): command.variable = String(name)
            case ("until", nil, let text?): command.awaited = String(text)
            default: throw Mistake(line: number, text: "unknown modifier: \(match.0)")
            }
            rest = rest[match.range.upperBound...]
        }
        guard let match = rest.wholeMatch(of: /(?:node(\d))?\$ (.+)/) else {
            throw Mistake(line: number, text: "expected a command or a directive: \(line)")
        }
        if let node = match.1.flatMap({ Int($0) }) { command.node = node }
        command.text = String(match.2)
        return command
    }

    private static func trimmed(_ text: Substring) -> Substring {
        let start = text.drop { $0 == " " }
        return start.prefix(
            upTo: start.lastIndex { $0 != " " }.map(start.index(after:)) ?? start.startIndex
        )
    }
}
