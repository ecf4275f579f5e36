/// A program's parsed command-line arguments.
struct ProgramOptions {
    private(set) var letters: Set<Character> = []
    private(set) var values: [Character: String] = [:]
    private(set) var rest: [String] = []

    /// Parses arguments.
    ///
    /// - Parameters:
    ///   - name: the program name, used in errors.
    ///   - arguments: the arguments to parse.
    ///   - flags: the option letters that take no value.
    ///   - valued: the option letters that take a value.
    ///   - longNames: long option names, mapped to their letters.
    ///   - stopsEarly: whether option parsing stops at the first positional argument.
    /// - Throws: if an option is unknown or its value is missing.
    init(
        _ name: String,
        _ arguments: [String],
        flags: String = "",
        valued: String = "",
        longNames: [String: Character] = [:],
        stopsEarly: Bool = false
    ) throws(ShellError) {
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
                guard let letter = longNames[String(parts.first ?? "")] else {
                    throw ShellError(
                        message: "\(name): unrecognized option: \(argument.dropFirst(2))"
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
                        throw ShellError(
                            message: "\(name): option requires an argument: \(letter)"
                        )
                    }
                    values[letter] = value
                    break
                }
                guard flags.contains(letter) else {
                    throw ShellError(message: "\(name): unrecognized option: \(letter)")
                }
                letters.insert(letter)
            }
        }
    }

    func has(_ letter: Character) -> Bool { letters.contains(letter) }
}
