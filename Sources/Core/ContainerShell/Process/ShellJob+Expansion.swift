// Word expansion.
extension ShellJob {
    /// The data that word expansion needs from outside the job: directory listings, `$(…)` output
    /// and the random seed.
    struct Context {
        /// Returns the names in a directory.
        var entries: (String) -> [String]
        /// The outputs of `$(…)` that have not been used yet.
        var found: [FoundOutput]
        var random: UInt64

        mutating func output(of commands: String) -> String {
            guard let index = found.firstIndex(where: { $0.commands == commands }) else {
                return ""
            }
            return found.remove(at: index).text
        }
    }

    /// The maximum number of words that a command can expand to.
    static let fieldsMaximum = 250_000
    private static let blanks = " \t\n"

    private var separators: String { value("IFS") ?? Self.blanks }

    /// Expands words, including field splitting and pathname expansion.
    mutating func expand(
        _ words: [ScriptWord],
        _ context: inout Context
    ) throws(ShellError) -> [String] {
        var result: [String] = []
        var length = 0
        for word in words {
            // Fast path for plain words.
            if let plain = word.plain, !plain.contains(where: { "*?[~".contains($0) }) {
                result.append(plain)
                continue
            }
            var fields = WordFields(separators: separators)
            try expand(word, &fields, &context, takesApart: true)
            let count = result.count
            for pattern in fields.finished() {
                if options.keepsPatterns {
                    result.append(pattern.text)
                } else {
                    result += pattern.words(context.entries)
                }
            }
            length += result[count...].reduce(0) { $0 + $1.utf8.count + 1 }
            try Self.checkSize(length: length, fields: result.count)
        }
        return result
    }

    private static func checkSize(length: Int, fields: Int) throws(ShellError) {
        guard length > lengthMaximum || fields > fieldsMaximum else { return }
        let limit = length > lengthMaximum ? "\(lengthMaximum) bytes" : "\(fieldsMaximum) words"
        let message = "argument list too long (the limit is \(limit))"
        throw ShellError(message: message, code: 2, endsScript: true)
    }

    /// Expands a word to a single string.
    mutating func text(
        of word: ScriptWord,
        _ context: inout Context
    ) throws(ShellError) -> String {
        try pattern(of: word, &context).text
    }

    /// Expands a word to a pattern.
    mutating func pattern(
        of word: ScriptWord,
        _ context: inout Context
    ) throws(ShellError) -> ShellPattern {
        var fields = WordFields(separators: "")
        try expand(word, &fields, &context, takesApart: false)
        return fields.finished().first ?? ShellPattern()
    }

    private mutating func expand(
        _ word: ScriptWord,
        _ fields: inout WordFields,
        _ context: inout Context,
        takesApart: Bool
    ) throws(ShellError) {
        for (index, piece) in word.pieces.enumerated() {
            switch piece {
            case .text(var text, let isQuoted):
                if !isQuoted, index == 0, text == "~" || text.hasPrefix("~/") {
                    fields.append(value("HOME") ?? "/", isQuoted: true)
                    text.removeFirst()
                }
                if !text.isEmpty || isQuoted { fields.append(text, isQuoted: isQuoted) }
            case .parameter(let parameter, let isQuoted):
                let isApart = takesApart && !isQuoted
                if ["@", "*"].contains(parameter.name), parameter.change == nil,
                    takesApart, isApart || parameter.name == "@"
                {
                    addArguments(&fields, isQuoted: isQuoted)
                } else if let change = parameter.change,
                    case .otherwise(.use, let countsEmpty, let other) = change,
                    !has(parameter.name, countsEmpty: countsEmpty), isApart
                {
                    // Quotes inside the default value still apply.
                    try expand(other, &fields, &context, takesApart: true)
                } else {
                    add(try value(of: parameter, &context), &fields, isQuoted: isQuoted, isApart)
                }
            case .output(let commands, let isQuoted):
                let text = context.output(of: commands)
                add(text, &fields, isQuoted: isQuoted, takesApart && !isQuoted)
            case .arithmetic(let inner, let isQuoted):
                let text = try text(of: inner, &context)
                let result = try ShellArithmetic.result(of: text) {
                    [self, random = context.random] in
                    var random = random
                    return parameterValue($0, &random) ?? ""
                }
                context.random = Self.next(context.random)
                for change in result.assigned { try set(change.name, "\(change.value)") }
                fields.append("\(result.number)", isQuoted: isQuoted)
            }
            try Self.checkSize(length: fields.length, fields: fields.done.count)
        }
    }

    private func add(
        _ text: String,
        _ fields: inout WordFields,
        isQuoted: Bool,
        _ isApart: Bool
    ) {
        if isApart { fields.appendApart(text) } else { fields.append(text, isQuoted: isQuoted) }
    }

    /// Adds each positional parameter as a separate word.
    private func addArguments(_ fields: inout WordFields, isQuoted: Bool) {
        for (index, argument) in arguments.enumerated() {
            if index > 0 { fields.close() }
            if isQuoted {
                fields.append(argument, isQuoted: true)
            } else {
                fields.appendApart(argument)
            }
        }
    }

    private func has(_ name: String, countsEmpty: Bool) -> Bool {
        var random: UInt64 = 1
        guard let value = parameterValue(name, &random) else { return false }
        return !countsEmpty || !value.isEmpty
    }

    /// Returns the value of a variable or special parameter, or `nil` if it is unset.
    private func parameterValue(_ name: String, _ random: inout UInt64) -> String? {
        switch name {
        case "?": return "\(status)"
        case "$": return "\(isInBackground ? number : 1)"
        case "#": return "\(arguments.count)"
        case "!": return lastInBackground.map { "\($0)" }
        case "-": return (options.endsOnFailure ? "e" : "") + (options.traces ? "x" : "")
        case "0": return self.name
        case "@", "*":
            let separator = separators.first.map { String($0) } ?? ""
            return arguments.isEmpty ? nil : arguments.joined(separator: separator)
        case "RANDOM" where variables[name] == nil:
            random = Self.next(random)
            return "\(random >> 49)"
        default:
            if let index = Int(name) {
                return (1...max(1, arguments.count)).contains(index) && index <= arguments.count
                    ? arguments[index - 1] : nil
            }
            return value(name)
        }
    }

    static func next(_ random: UInt64) -> UInt64 {
        random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    }

    private mutating func value(
        of parameter: ScriptWord.Parameter,
        _ context: inout Context
    ) throws(ShellError) -> String {
        let name = parameter.name
        let value = parameterValue(name, &context.random)
        if case .otherwise(let method, let countsEmpty, let word) = parameter.change {
            let has = value.map { !countsEmpty || !$0.isEmpty } ?? false
            return try otherwise(name, has ? value : nil, method, word, &context)
        }
        if value == nil, options.needsValues, !["@", "*"].contains(name) {
            throw ShellError(message: "\(name): parameter not set", code: 2, endsScript: true)
        }
        let text = value ?? ""
        switch parameter.change {
        case nil, .otherwise: return text
        case .length: return "\(text.count)"
        case .cut(let fromEnd, let longest, let word):
            let pattern = try pattern(of: word, &context)
            guard let length = pattern.cut(text, fromEnd: fromEnd, longest: longest) else {
                return text
            }
            return String(fromEnd ? text.dropLast(length) : text.dropFirst(length))
        case .replace(let word, let new, let all):
            let pattern = try pattern(of: word, &context)
            if pattern.text.isEmpty { return text }
            return pattern.replacing(in: text, by: try self.text(of: new, &context), all: all)
        case .part(let start, let length):
            let start = try number(start, &context)
            let from = start < 0 ? max(0, text.count + start) : min(start, text.count)
            let rest = text.dropFirst(from)
            guard let length else { return String(rest) }
            let count = try number(length, &context)
            return String(count < 0 ? rest.dropLast(-count) : rest.prefix(count))
        }
    }

    private mutating func number(
        _ word: ScriptWord,
        _ context: inout Context
    ) throws(ShellError) -> Int {
        let text = try text(of: word, &context)
        let result = try ShellArithmetic.result(of: text) { [self] in value($0) ?? "" }
        return Int(max(-1 << 30, min(1 << 30, result.number)))
    }

    private mutating func otherwise(
        _ name: String,
        _ value: String?,
        _ method: ScriptWord.Parameter.Otherwise,
        _ word: ScriptWord,
        _ context: inout Context
    ) throws(ShellError) -> String {
        switch method {
        case .use:
            if let value { return value }
            return try text(of: word, &context)
        case .instead: return value == nil ? "" : try text(of: word, &context)
        case .assign:
            if let value { return value }
            let new = try text(of: word, &context)
            try set(name, new)
            return new
        case .fail:
            if let value { return value }
            let reason = try text(of: word, &context)
            throw ShellError(
                message: "\(name): \(reason.isEmpty ? "parameter not set" : reason)",
                code: 2,
                endsScript: true
            )
        }
    }

    // MARK: - Substitutions

    /// Returns, in order, the command substitutions that must run before the words can be expanded.
    func substitutions(in words: [ScriptWord]) -> [String] {
        words.flatMap { word in
            word.pieces.flatMap { piece -> [String] in
                switch piece {
                case .text: []
                case .output(let commands, _): [commands]
                case .arithmetic(let inner, _): substitutions(in: [inner])
                case .parameter(let parameter, _): substitutions(in: parameter)
                }
            }
        }
    }

    private func substitutions(in parameter: ScriptWord.Parameter) -> [String] {
        switch parameter.change {
        case nil, .length: return []
        case .cut(_, _, let word): return substitutions(in: [word])
        case .replace(let word, let new, _): return substitutions(in: [word, new])
        case .part(let start, let length):
            return substitutions(in: [start] + (length.map { [$0] } ?? []))
        case .otherwise(let method, let countsEmpty, let word):
            // Substitutions in an unused alternative do not run.
            let has = has(parameter.name, countsEmpty: countsEmpty)
            return has == (method == .instead) ? substitutions(in: [word]) : []
        }
    }
}
