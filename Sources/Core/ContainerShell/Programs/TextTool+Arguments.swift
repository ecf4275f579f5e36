// Argument parsing for the text filters.
extension TextTool {
    struct Call {
        var tool: TextTool
        /// The input files.
        ///
        /// If this is empty, the filter reads stdin.
        var sources: [String] = []
        /// `tail -f`.
        var follows = false
        /// Whether `tee` appends to its files instead of truncating them.
        var appends = false
    }

    /// Parses an invocation.
    ///
    /// Returns `nil` if the program is not a text filter.
    static func call(
        _ program: ShellProgram,
        _ arguments: [String]
    ) throws(ShellError) -> Call? {
        let name = program.rawValue
        switch program {
        case .cat, .nl:
            let options = try ProgramOptions(name, arguments, flags: "nuvetAbE")
            let numbers = program == .nl || options.has("n")
            return Call(tool: .init(name, .copy(numbers: numbers, line: 0)), sources: options.rest)
        case .tee:
            let options = try ProgramOptions(name, arguments, flags: "ai")
            return Call(tool: .init(name, .tee(options.rest)), appends: options.has("a"))
        case .grep, .egrep, .fgrep: return try grep(program, arguments)
        case .sed: return try sed(arguments)
        case .head: return try head(arguments)
        case .tail: return try tail(arguments)
        case .wc:
            let options = try ProgramOptions(name, arguments, flags: "lwcmL")
            let letters = options.letters.isEmpty ? "lwc" : String(options.letters.sorted())
            return Call(tool: .init(name, .count(Count(letters: letters))), sources: options.rest)
        case .sort:
            let options = try ProgramOptions(name, arguments, flags: "nruhfbdsiz", valued: "kto")
            var sort = Sort()
            sort.isNumeric = options.has("n")
            sort.isHuman = options.has("h")
            sort.isReversed = options.has("r")
            sort.isUnique = options.has("u")
            sort.ignoresCase = options.has("f")
            sort.separator = options.values["t"]?.utf8.first
            if let key = options.values["k"] {
                sort.field = Int(key.prefix { $0.isNumber }).map { max(1, $0) }
                if key.contains("n") { sort.isNumeric = true }
                if key.contains("r") { sort.isReversed = true }
            }
            return Call(tool: .init(name, .sort(sort)), sources: options.rest)
        case .uniq:
            let options = try ProgramOptions(name, arguments, flags: "cdui")
            let unique = Unique(
                showsCount: options.has("c"),
                onlyRepeated: options.has("d"),
                onlySingle: options.has("u")
            )
            return Call(tool: .init(name, .unique(unique)), sources: options.rest)
        case .cut: return try cut(arguments)
        case .tr: return try tr(arguments)
        case .rev, .tac:
            let work = Work.reverse(lines: program == .tac, kept: [])
            return Call(tool: .init(name, work), sources: arguments)
        case .base64:
            let options = try ProgramOptions(name, arguments, flags: "di", valued: "w")
            let work = Work.base64(decodes: options.has("d"), kept: [])
            return Call(tool: .init(name, work), sources: options.rest)
        case .xargs:
            let options = try ProgramOptions(
                name,
                arguments,
                flags: "0rtp",
                valued: "nIPs",
                stopsEarly: true
            )
            let work = Arguments(
                command: options.rest.isEmpty ? ["echo"] : options.rest,
                most: options.values["n"].flatMap { Int($0) }.map { max(1, $0) },
                placeholder: options.values["I"],
                isNullSeparated: options.has("0")
            )
            return Call(tool: .init(name, .arguments(work)))
        default: return nil
        }
    }

    private static func grep(
        _ program: ShellProgram,
        _ arguments: [String]
    ) throws(ShellError) -> Call {
        // `-e` may be repeated to give several patterns.
        var texts: [String] = []
        var rest: [String] = []
        var left = arguments[...]
        while let word = left.popFirst() {
            if word == "--" {
                rest += [word] + left
                break
            }
            if word == "-e", let text = left.popFirst() {
                texts.append(text)
            } else {
                rest.append(word)
            }
        }
        let longNames: [String: Character] = [
            "quiet": "q", "silent": "q", "ignore-case": "i", "invert-match": "v", "count": "c",
            "line-number": "n", "recursive": "r", "extended-regexp": "E", "fixed-strings": "F",
            "only-matching": "o", "color": "s", "no-filename": "h",
        ]
        let options = try ProgramOptions(
            "grep",
            rest,
            flags: "qivcnlrREFowxshHaL",
            valued: "ABCme",
            longNames: longNames
        )
        var sources = options.rest
        if texts.isEmpty {
            guard !sources.isEmpty else {
                throw ShellError(message: "grep: a pattern is missing", code: 2)
            }
            texts = [sources.removeFirst()]
        }
        var patterns: [TextPattern] = []
        for text in texts {
            let pattern = TextPattern(
                text,
                isExtended: program == .egrep || options.has("E"),
                ignoresCase: options.has("i"),
                isFixed: program == .fgrep || options.has("F")
            )
            guard let pattern else {
                throw ShellError(message: "grep: bad regex '\(text)'", code: 2)
            }
            patterns.append(pattern)
        }
        var grep = Grep(patterns)
        grep.isInverted = options.has("v")
        grep.isQuiet = options.has("q")
        grep.showsCount = options.has("c")
        grep.showsNumbers = options.has("n")
        grep.showsFiles = options.has("l")
        grep.onlyMatches = options.has("o")
        grep.isWholeLine = options.has("x")
        grep.isWord = options.has("w")
        grep.hidesNames = options.has("h")
        let around = options.values["C"].flatMap { Int($0) } ?? 0
        grep.before = options.values["B"].flatMap { Int($0) } ?? around
        grep.after = options.values["A"].flatMap { Int($0) } ?? around
        grep.most = options.values["m"].flatMap { Int($0) } ?? .max
        var call = Call(tool: .init("grep", .grep(grep)), sources: sources)
        call.tool.isRecursive = options.has("r") || options.has("R")
        call.tool.hidesMissing = options.has("s")
        call.tool.hasNames = options.has("H")
        return call
    }

    private static func sed(_ arguments: [String]) throws(ShellError) -> Call {
        var scripts: [String] = []
        var rest: [String] = []
        var (isExtended, isSilent, isInPlace) = (false, false, false)
        var left = arguments[...]
        while let word = left.popFirst() {
            guard word.hasPrefix("-"), word.count > 1 else {
                rest.append(word)
                continue
            }
            if word == "-e" || word == "--expression" {
                scripts.append(left.popFirst() ?? "")
                continue
            }
            for letter in word.dropFirst() {
                switch letter {
                case "n": isSilent = true
                case "E", "r": isExtended = true
                case "i": isInPlace = true
                case "s", "u", "z": continue
                default: throw ShellError(message: "sed: unrecognized option: \(letter)")
                }
            }
        }
        if scripts.isEmpty {
            guard !rest.isEmpty else { throw ShellError(message: "sed: a command is missing") }
            scripts = [rest.removeFirst()]
        }
        guard let sed = Sed(scripts, isExtended: isExtended, isSilent: isSilent) else {
            throw ShellError(
                message: "sed: unsupported command \(scripts.joined(separator: " "))"
            )
        }
        var call = Call(tool: .init("sed", .sed(sed)), sources: rest)
        call.tool.changesFiles = isInPlace
        return call
    }

    /// Rewrites `-5` as `-n 5`.
    private static func plainCounts(_ arguments: [String]) -> [String] {
        arguments.flatMap { word in
            let isCount =
                word.hasPrefix("-") && word.count > 1 && word.dropFirst().allSatisfy(\.isNumber)
            return isCount ? ["-n", String(word.dropFirst())] : [word]
        }
    }

    private static func number(_ text: String, _ name: String) throws(ShellError) -> Int {
        let unit = text.last?.lowercased()
        let factor = unit == "k" ? 1_024 : unit == "m" ? 1_048_576 : 1
        guard let number = Int(factor == 1 ? text : String(text.dropLast())),
            number.magnitude < 1 << 32
        else { throw ShellError(message: "\(name): invalid number '\(text)'") }
        return number * factor
    }

    private static func head(_ arguments: [String]) throws(ShellError) -> Call {
        let options = try ProgramOptions("head", plainCounts(arguments), flags: "qv", valued: "nc")
        let bytes = try options.values["c"].map { (text) throws(ShellError) in
            try number(text, "head")
        }
        let lines = try options.values["n"].map { (text) throws(ShellError) in
            try number(text, "head")
        }
        let left = max(0, bytes ?? lines ?? 10)
        let work = Work.head(
            lines: bytes == nil ? left : nil,
            bytes: bytes == nil ? nil : left,
            left: left
        )
        var tool = TextTool("head", work)
        tool.isDone = left == 0
        return Call(tool: tool, sources: options.rest)
    }

    private static func tail(_ arguments: [String]) throws(ShellError) -> Call {
        let options = try ProgramOptions(
            "tail",
            plainCounts(arguments),
            flags: "fFqv",
            valued: "ncs"
        )
        var tail = Tail()
        if let text = options.values["c"] { tail.bytes = abs(try number(text, "tail")) }
        if let text = options.values["n"] {
            let count = abs(
                try number(text.hasPrefix("+") ? String(text.dropFirst()) : text, "tail")
            )
            if text.hasPrefix("+") { tail.from = count } else { tail.lines = min(count, 1_000_000) }
        }
        var call = Call(tool: .init("tail", .tail(tail)), sources: options.rest)
        call.follows = options.has("f") || options.has("F")
        return call
    }

    private static func cut(_ arguments: [String]) throws(ShellError) -> Call {
        let options = try ProgramOptions("cut", arguments, flags: "sn", valued: "fbcd")
        let list = options.values["f"] ?? options.values["c"] ?? options.values["b"] ?? ""
        guard let ranges = Cut.ranges(list), !list.isEmpty else {
            throw ShellError(message: "cut: expected a list of bytes, characters, or fields")
        }
        let cut = Cut(
            ranges: ranges,
            isBytes: options.values["f"] == nil,
            separator: options.values["d"]?.utf8.first ?? 0x09,
            onlyWithSeparator: options.has("s")
        )
        return Call(tool: .init("cut", .cut(cut)), sources: options.rest)
    }

    private static func tr(_ arguments: [String]) throws(ShellError) -> Call {
        let options = try ProgramOptions("tr", arguments, flags: "dscC", stopsEarly: true)
        guard let from = options.rest.first else {
            throw ShellError(message: "tr: a set is missing")
        }
        let to = options.rest.dropFirst().first
        guard to != nil || options.has("d") || options.has("s") else {
            throw ShellError(message: "tr: a second set is missing")
        }
        let translation = Translation(
            from,
            to ?? "",
            deletes: options.has("d"),
            squeezes: options.has("s"),
            isInverted: options.has("c") || options.has("C")
        )
        return Call(tool: .init("tr", .translate(translation)))
    }
}
