import Basics

/// The shell's built-in commands.
enum ShellBuiltin: String, CaseIterable {
    case nothing = ":"
    case dot = "."
    case `break`, cd, command, `continue`, eval, exec, exit, export, getopts, help, jobs, kill,
        local
    case read, readonly, `return`, set, shift, source, trap, type, ulimit, umask, unset, wait
}

extension ShellProcess {
    mutating func runBuiltin(_ name: String, _ arguments: [String], _ index: Int) {
        guard let builtin = ShellBuiltin(rawValue: name) else { return }
        do throws(ShellError) {
            try run(builtin, arguments, index)
        } catch {
            fail(index, error)
        }
    }

    private mutating func run(
        _ builtin: ShellBuiltin,
        _ arguments: [String],
        _ index: Int
    ) throws(ShellError) {
        switch builtin {
        case .nothing: finish(index, 0)
        case .break, .continue: try leaveLoop(arguments, continues: builtin == .continue, index)
        case .cd: try changeDirectory(arguments, index)
        case .command: command(arguments, index)
        case .dot, .source:
            guard let file = arguments.first else {
                throw ShellError(message: ".: filename argument required", code: 2)
            }
            source(file, isSourced: true, index)
        case .eval:
            jobs[index].status = 0
            push(.script(ScriptText(arguments.joined(separator: " "))), index)
        case .exec:
            guard let name = arguments.first else { return finish(index, 0) }
            // `exec` replaces the shell, so no later command runs.
            jobs[index].frames = []
            jobs[index].traps = [:]
            runProgram(name, Array(arguments.dropFirst()), [], index)
        case .exit:
            let code = try number(arguments.first, "exit", otherwise: jobs[index].status)
            jobs[index].frames = []
            jobs[index].status = code & 255
        case .return:
            let code = try number(arguments.first, "return", otherwise: jobs[index].status)
            unwind(index) {
                switch $0 {
                case .call: true
                case .script(let script): script.isSourced
                default: false
                }
            }
            finish(index, code)
        case .export, .readonly, .local: try declare(builtin, arguments, index)
        case .getopts: getOption(arguments, index)
        case .help:
            write(.out(ShellProgram.help), index)
            finish(index, 0)
        case .jobs:
            let lines = jobs.filter(\.isInBackground).enumerated().map {
                "[\($0.offset + 1)] Running  \($0.element.title)\n"
            }
            write(.out(lines.joined()), index)
            finish(index, 0)
        case .kill: kill(arguments, index)
        case .read: read(arguments, index)
        case .set: try set(arguments, index)
        case .shift:
            let count = Int(try number(arguments.first, "shift", otherwise: 1))
            guard (0...jobs[index].arguments.count).contains(count) else {
                return finish(index, 1)
            }
            jobs[index].arguments.removeFirst(count)
            finish(index, 0)
        case .trap: try trap(arguments, index)
        case .type: type(arguments, index)
        case .ulimit:
            write(.out("unlimited\n"), index)
            finish(index, 0)
        case .umask:
            if arguments.isEmpty { write(.out("0022\n"), index) }
            finish(index, 0)
        case .unset:
            for name in arguments where !name.hasPrefix("-") {
                jobs[index].variables[name] = nil
                jobs[index].functions[name] = nil
            }
            finish(index, 0)
        case .wait: wait(arguments, index)
        }
    }

    private func number(
        _ text: String?,
        _ name: String,
        otherwise: Int32
    ) throws(ShellError) -> Int32 {
        guard let text else { return otherwise }
        guard let number = Int32(text), number >= 0 else {
            throw ShellError(
                message: "\(name): Illegal number: \(text)",
                code: 2,
                endsScript: true
            )
        }
        return number
    }

    // MARK: - Loops, directories, variables

    private mutating func leaveLoop(
        _ arguments: [String],
        continues: Bool,
        _ index: Int
    ) throws(ShellError) {
        var left = try number(arguments.first, continues ? "continue" : "break", otherwise: 1)
        jobs[index].status = 0
        // The command has no effect outside a loop.
        let hasLoop = jobs[index].frames.contains {
            switch $0 {
            case .loop, .each: true
            default: false
            }
        }
        guard hasLoop else { return }
        let frame = unwind(index) {
            switch $0 {
            case .loop, .each:
                left -= 1
                return left <= 0
            default: return false
            }
        }
        guard continues, let frame else { return }
        if case .loop(var loop) = frame {
            loop.isTesting = true
            push(.loop(loop), index)
            push(.command(loop.condition), index)
        } else {
            push(frame, index)
        }
    }

    private mutating func changeDirectory(
        _ arguments: [String],
        _ index: Int
    ) throws(ShellError) {
        let desired = arguments.first { $0 != "-P" && $0 != "-L" && $0 != "--" }
        let isBack = desired == "-"
        let name =
            (isBack ? jobs[index].value("OLDPWD") : desired ?? jobs[index].value("HOME")) ?? "/"
        let path = ContainerPath.plain(ContainerPath.absolute(name, from: jobs[index].directory))
        files.actor = jobs[index].person.actor
        guard let entry = files.entry(at: path) else {
            throw ShellError(
                message: "cd: can't cd to \(name): No such file or directory",
                code: 2
            )
        }
        guard entry.isDirectory, files.may(1, entry) else {
            let reason = entry.isDirectory ? "Permission denied" : "Not a directory"
            throw ShellError(message: "cd: can't cd to \(name): \(reason)", code: 2)
        }
        try jobs[index].set("OLDPWD", jobs[index].directory)
        jobs[index].directory = path
        try jobs[index].set("PWD", path)
        if isBack { write(.out(path + "\n"), index) }
        finish(index, 0)
    }

    private mutating func declare(
        _ builtin: ShellBuiltin,
        _ arguments: [String],
        _ index: Int
    ) throws(ShellError) {
        let names = arguments.filter { !$0.hasPrefix("-") }
        if names.isEmpty, builtin != .local {
            let shown = jobs[index].variables.sorted { $0.key < $1.key }
                .filter { builtin == .export ? $0.value.isExported : $0.value.isFixed }
                .map { "\(builtin.rawValue) \($0.key)=\(Self.quoted($0.value.value))\n" }
            write(.out(shown.joined()), index)
        }
        for entry in names {
            let parts = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let name = String(parts[0])
            guard ShellReader.isName(name) else {
                throw ShellError(
                    message: "\(builtin.rawValue): \(entry): bad variable name",
                    code: 2
                )
            }
            if builtin == .local { keep(name, index) }
            if parts.count > 1 {
                try jobs[index].set(name, String(parts[1]))
            } else if jobs[index].variables[name] == nil {
                jobs[index].variables[name] = .init(value: "")
            }
            if builtin == .export { jobs[index].variables[name]?.isExported = true }
            if builtin == .readonly { jobs[index].variables[name]?.isFixed = true }
        }
        finish(index, 0)
    }

    /// Saves a variable's value so that it is restored when the current function returns.
    private mutating func keep(_ name: String, _ index: Int) {
        let position = jobs[index].frames.lastIndex { if case .call = $0 { true } else { false } }
        guard let position, case .call(let arguments, var locals) = jobs[index].frames[position],
            locals[name] == nil
        else { return }
        locals[name] = .some(jobs[index].variables[name])
        jobs[index].frames[position] = .call(arguments: arguments, locals: locals)
    }

    static func quoted(_ text: String) -> String {
        "'"
            + text.split(separator: "'", omittingEmptySubsequences: false).joined(
                separator: "'\"'\"'"
            )
            + "'"
    }

    // MARK: - Options

    private mutating func set(_ arguments: [String], _ index: Int) throws(ShellError) {
        if arguments.isEmpty {
            let lines = jobs[index].variables.sorted { $0.key < $1.key }
                .map { "\($0.key)=\(Self.quoted($0.value.value))\n" }
            write(.out(lines.joined()), index)
            return finish(index, 0)
        }
        var rest = arguments[...]
        while let option = rest.first, option.hasPrefix("-") || option.hasPrefix("+") {
            rest.removeFirst()
            if option == "--" {
                jobs[index].arguments = Array(rest)
                return finish(index, 0)
            }
            let isOn = option.hasPrefix("-")
            for letter in option.dropFirst() {
                let name = letter == "o" ? rest.popFirst() ?? "" : String(letter)
                guard setOption(name, isOn, index) else {
                    throw ShellError(
                        message: "set: illegal option \(option)",
                        code: 2,
                        endsScript: true
                    )
                }
            }
        }
        if !rest.isEmpty { jobs[index].arguments = Array(rest) }
        finish(index, 0)
    }

    /// Sets an option by letter or name.
    ///
    /// Returns `false` for an unknown option.
    mutating func setOption(_ name: String, _ isOn: Bool, _ index: Int) -> Bool {
        switch name {
        case "e", "errexit": jobs[index].options.endsOnFailure = isOn
        case "x", "xtrace": jobs[index].options.traces = isOn
        case "u", "nounset": jobs[index].options.needsValues = isOn
        case "f", "noglob": jobs[index].options.keepsPatterns = isOn
        case "pipefail": jobs[index].options.anyPartFails = isOn
        case "a", "b", "C", "m", "n", "v", "h", "B", "": break
        default: return false
        }
        return true
    }

    // MARK: - Command lookup

    private mutating func command(_ arguments: [String], _ index: Int) {
        guard let first = arguments.first else { return finish(index, 0) }
        guard first.hasPrefix("-") else {
            let rest = Array(arguments.dropFirst())
            if ShellBuiltin(rawValue: first) != nil { return runBuiltin(first, rest, index) }
            return runProgram(first, rest, [], index)
        }
        var code: Int32 = 0
        for name in arguments.dropFirst() {
            if let location = location(of: name, index) {
                write(.out(location + "\n"), index)
            } else {
                code = 127
            }
        }
        finish(index, code)
    }

    private mutating func type(_ arguments: [String], _ index: Int) {
        var code: Int32 = 0
        for name in arguments {
            if let location = location(of: name, index) {
                let what = location == name ? "is a shell builtin" : "is \(location)"
                write(.out("\(name) \(what)\n"), index)
            } else {
                write(.error("\(name): not found\n", code: 127), index)
                code = 127
            }
        }
        finish(index, code)
    }

    private func location(of name: String, _ index: Int) -> String? {
        if jobs[index].functions[name] != nil || ShellBuiltin(rawValue: name) != nil { return name }
        let path = jobs[index].value("PATH") ?? ""
        let found = ShellProgram.find(name, files, directory: jobs[index].directory, path: path)
        if found == .missing || found == .denied { return nil }
        if case .script(let path) = found { return path }
        return name.contains("/") ? name : "/bin/" + name
    }

    private mutating func getOption(_ arguments: [String], _ index: Int) {
        guard arguments.count >= 2 else { return finish(index, 2) }
        let given = arguments.count > 2 ? Array(arguments.dropFirst(2)) : jobs[index].arguments
        // `OPTIND` is the index of the argument, and `OPTOFF` is the offset within that argument.
        let position = max(1, Int(jobs[index].value("OPTIND") ?? "1") ?? 1)
        let letter = min(max(1, Int(jobs[index].value("OPTOFF") ?? "1") ?? 1), 4_096)
        func set(_ name: String, _ value: String) { assign(name, value, index) }
        guard position <= given.count, given[position - 1].hasPrefix("-"),
            given[position - 1].count > 1,
            given[position - 1] != "--"
        else {
            set(arguments[1], "?")
            return finish(index, 1)
        }
        let word = Array(given[position - 1])
        let option = word[min(letter, word.count - 1)]
        var next = letter + 1 < word.count ? (position, letter + 1) : (position + 1, 1)
        let known = Array(arguments[0])
        if let found = known.firstIndex(of: option), option != ":" {
            set(arguments[1], String(option))
            if found + 1 < known.count, known[found + 1] == ":" {
                let own = String(word.dropFirst(letter + 1))
                let value = own.isEmpty ? (position < given.count ? given[position] : "") : own
                set("OPTARG", value)
                next = (position + (own.isEmpty ? 2 : 1), 1)
            }
        } else {
            if known.first != ":" {
                write(.error("Illegal option -\(option)\n", code: 0), index)
            }
            set(arguments[1], "?")
        }
        set("OPTIND", "\(next.0)")
        set("OPTOFF", "\(next.1)")
        finish(index, 0)
    }
}
