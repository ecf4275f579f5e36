import SwarmModel

/// Splits the words after a command into flags and arguments.
///
/// - Source: spf13/pflag `parseArgs`, `parseLongArg`, `parseSingleShortArg`.
struct FlagReader {
    private let command: DockerCommand
    private var rest: ArraySlice<String>
    /// The flag values by long name.
    private(set) var flags: [String: [String]] = [:]
    private(set) var arguments: [String] = []
    private(set) var wantsHelp = false
    /// Whether all remaining words are arguments, even if they start with a dash.
    private(set) var areFlagsOver = false
    /// The word being parsed.
    private(set) var word = ""

    init(_ arguments: ArraySlice<String>, of command: DockerCommand) {
        rest = arguments
        self.command = command
    }

    mutating func read() throws(FlagValueError) {
        while let next = rest.popFirst() {
            word = next
            if next == "--" {
                areFlagsOver = true
                break
            } else if next.hasPrefix("--") {
                try readName(next)
            } else if next.hasPrefix("-"), next != "-" {
                try readLetters(next.dropFirst())
            } else {
                arguments.append(next)
                areFlagsOver = command.endsFlagsAtArgument
                if areFlagsOver { break }
            }
        }
        arguments += rest
    }

    private mutating func readName(_ word: String) throws(FlagValueError) {
        let parts = word.dropFirst(2).split(
            separator: "=",
            maxSplits: 1,
            omittingEmptySubsequences: false
        )
        let name = parts[0]
        if name.isEmpty || name.hasPrefix("-") { throw .badSyntax(word) }
        let typed = parts.count > 1 ? String(parts[1]) : nil
        if name == "help" {
            let value = typed ?? "true"
            do throws(InvalidValue) { wantsHelp = try FlagValues.toggle(value) } catch {
                throw .value(value, flag: "--help", reason: error.reason)
            }
            return
        }
        guard let flag = command.flag(name) else { throw .unknown(String(name)) }
        guard let value = typed ?? (flag.kind == .toggle ? "true" : rest.popFirst()) else {
            throw .noValue(word)
        }
        try add(value, to: flag)
    }

    private mutating func readLetters(_ word: Substring) throws(FlagValueError) {
        var letters = word
        while let letter = letters.first {
            let shown = String(letters)
            letters = letters.dropFirst()
            guard let flag = command.flag(letter: letter) else {
                guard letter == "h" else { throw .unknownLetter(letter, in: shown) }
                wantsHelp = true
                return
            }
            if letters.first == "=", letters.count > 1 {
                try add(String(letters.dropFirst()), to: flag)
                return
            }
            if flag.kind == .toggle {
                try add("true", to: flag)
            } else if letters.isEmpty {
                guard let value = rest.popFirst() else {
                    throw .noValueForLetter(letter, in: shown)
                }
                try add(value, to: flag)
            } else {
                try add(String(letters), to: flag)
                return
            }
        }
    }

    private mutating func add(_ value: String, to flag: DockerFlag) throws(FlagValueError) {
        flags[flag.name, default: []].append(try FlagValues.checked(value, of: flag))
    }
}
