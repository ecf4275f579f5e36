/// What was written behind a program's name, taken apart.
struct ProgramOptions {
    private(set) var letters: Set<Character> = []
    private(set) var values: [Character: String] = [:]
    private(set) var rest: [String] = []

    /// Takes arguments apart.
    ///
    /// - Parameters:
    ///   - name: the program, for errors.
    ///   - arguments: what was written.
    ///   - flags: letters that may stand alone.
    ///   - valued: letters with a value behind them.
    ///   - words: longer names, with the letters they stand for.
    ///   - stopsEarly: whether everything behind the first other word belongs to that.
    /// - Throws: for a letter that there is not, and a value that is missing.
    init(
        _ name: String,
        _ arguments: [String],
        flags: String = "",
        valued: String = "",
        words: [String: Character] = [:],
        stopsEarly: Bool = false
    ) throws(ShellFailure) {
        var left = arguments[...]
        while let argument = left.popFirst() {
            if argument == "--" {
                rest += left
                return
            }
            guard argument.hasPrefix("-"), argument.count > 1 else {
                rest.append(argument)
                if stopsEarly {
                    rest += left
                    return
                }
                continue
            }
            if argument.hasPrefix("--") {
                let parts = argument.dropFirst(2).split(separator: "=", maxSplits: 1)
                guard let letter = words[String(parts.first ?? "")] else {
                    throw ShellFailure(
                        words: "\(name): unrecognized option: \(argument.dropFirst(2))"
                    )
                }
                if valued.contains(letter) {
                    values[letter] = parts.count > 1 ? String(parts[1]) : left.popFirst()
                } else {
                    letters.insert(letter)
                }
                continue
            }
            var word = argument.dropFirst()
            while let letter = word.popFirst() {
                if valued.contains(letter) {
                    guard let value = word.isEmpty ? left.popFirst() : String(word) else {
                        throw ShellFailure(words: "\(name): option requires an argument: \(letter)")
                    }
                    values[letter] = value
                    break
                }
                guard flags.contains(letter) else {
                    throw ShellFailure(words: "\(name): unrecognized option: \(letter)")
                }
                letters.insert(letter)
            }
        }
    }

    func has(_ letter: Character) -> Bool { letters.contains(letter) }
}
