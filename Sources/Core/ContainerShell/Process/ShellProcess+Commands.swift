import Basics

// Word expansion, redirections and the execution of simple commands.
extension ShellProcess {
    private func context(_ index: Int, _ found: [FoundOutput]) -> ShellJob.Context {
        ShellJob.Context(
            entries: { [files, directory = jobs[index].directory] in
                files.names(in: ContainerPath.absolute($0, from: directory))
            },
            found: found,
            random: random
        )
    }

    /// Runs a command after its `$(…)` substitutions have completed.
    mutating func perform(_ command: ShellCommand, _ found: [FoundOutput], _ index: Int) {
        do throws(ShellError) {
            var context = context(index, found)
            switch command {
            case .simple(let simple): try perform(simple, &context, index)
            case .each(let name, let words, let body):
                let arguments = try words.map { (words) throws(ShellError) in
                    try jobs[index].expand(words, &context)
                }
                jobs[index].status = 0
                let each = ShellFrame.Each(
                    name: name,
                    words: arguments ?? jobs[index].arguments,
                    body: body
                )
                push(.each(each), index)
            case .choice(let word, let choices):
                let text = try jobs[index].text(of: word, &context)
                jobs[index].status = 0
                for choice in choices {
                    for pattern in choice.patterns
                    where try jobs[index].pattern(of: pattern, &context).matches(text) {
                        return push(.command(choice.body), index)
                    }
                }
            case .redirected(let inner, let redirections):
                let channels = jobs[index].channels
                try redirect(redirections, &context, index)
                push(.restore(channels), index)
                push(.command(inner), index)
            default: push(.command(command), index)
            }
            random = context.random
        } catch {
            fail(index, error)
        }
    }

    private mutating func perform(
        _ command: SimpleCommand,
        _ context: inout ShellJob.Context,
        _ index: Int
    ) throws(ShellError) {
        let status = jobs[index].status
        let hasSubstitutions = !context.found.isEmpty
        let arguments = try jobs[index].expand(command.words, &context)
        for word in arguments { noteEffort(bytes: word.utf8.count) }
        var assignments: [(name: String, value: String)] = []
        for assignment in command.assignments {
            let value = try jobs[index].text(of: assignment.value, &context)
            noteEffort(bytes: value.utf8.count)
            // Later assignments may refer to earlier ones.
            if arguments.isEmpty { try jobs[index].set(assignment.name, value) }
            assignments.append((assignment.name, value))
        }
        if jobs[index].options.traces, !(arguments.isEmpty && assignments.isEmpty) {
            let shown = assignments.map { "\($0.name)=\($0.value)" } + arguments
            write(Array("+ \(shown.joined(separator: " "))\n".utf8), to: 2, index)
        }
        let channels = jobs[index].channels
        try redirect(command.redirections, &context, index)
        // Drop the closure, because it retains the file tree and would force a copy on every
        // change.
        context.entries = { _ in [] }
        let isKept = arguments == ["exec"]
        if !command.redirections.isEmpty, !isKept { push(.restore(channels), index) }
        guard let name = arguments.first else {
            return finish(index, hasSubstitutions ? status : 0)
        }
        run(name, Array(arguments.dropFirst()), assignments, index)
    }

    /// Sets a variable.
    ///
    /// On failure, prints the error and returns `false`.
    @discardableResult
    mutating func assign(_ name: String, _ value: String, _ index: Int) -> Bool {
        do throws(ShellError) {
            try jobs[index].set(name, value)
            return true
        } catch {
            fail(index, error)
            return false
        }
    }

    // MARK: - Redirections

    private mutating func redirect(
        _ redirections: [Redirection],
        _ context: inout ShellJob.Context,
        _ index: Int
    ) throws(ShellError) {
        let old = jobs[index].channels
        do throws(ShellError) {
            for redirection in redirections {
                let text = try jobs[index].text(of: redirection.word, &context)
                let channel = try channel(redirection.kind, text, index)
                if redirection.descriptor == ShellReader.both {
                    jobs[index].channels[1] = channel
                    jobs[index].channels[2] = channel
                } else {
                    jobs[index].channels[redirection.descriptor] = channel
                }
            }
        } catch {
            jobs[index].channels = old
            throw error
        }
    }

    private mutating func channel(
        _ kind: Redirection.Kind,
        _ text: String,
        _ index: Int
    ) throws(ShellError) -> ShellChannel? {
        switch kind {
        case .text: return .open(open(.text(Array(text.utf8))))
        case .copy:
            if text == "-" { return nil }
            guard let number = Int(text), let channel = jobs[index].channels[number] else {
                throw ShellError(message: "\(text): Bad file descriptor", code: 2)
            }
            return channel
        case .read, .write, .append: return try openFile(text, kind, index)
        }
    }

    private static let ownChannels: [String: Int] = [
        "/dev/stdin": 0, "/dev/stdout": 1, "/dev/stderr": 2, "/proc/self/fd/0": 0,
        "/proc/self/fd/1": 1, "/proc/self/fd/2": 2, "/dev/fd/0": 0, "/dev/fd/1": 1, "/dev/fd/2": 2,
    ]

    /// Opens a file for reading or writing.
    ///
    /// Names such as `/dev/stdout` map to their descriptors.
    private mutating func openFile(
        _ name: String,
        _ kind: Redirection.Kind,
        _ index: Int
    ) throws(ShellError) -> ShellChannel? {
        if let number = Self.ownChannels[name] { return jobs[index].channels[number] }
        if name == "/dev/null" { return .null }
        // Output written to these paths goes to the container's log.
        if name == "/dev/tty" || (name.hasPrefix("/proc/1/fd/") && setting.isFirst) {
            return kind == .read ? .input : name.hasSuffix("2") ? .errors : .output
        }
        let path = ContainerPath.absolute(name, from: jobs[index].directory)
        trace?.append(["<", path])
        files.actor = jobs[index].person.actor
        do throws(FileError) {
            if kind == .read {
                _ = try files.read(path)
            } else {
                try files.write([], to: path, appending: kind == .append, at: now)
            }
        } catch {
            let verb = kind == .read ? "open" : "create"
            // BusyBox's shell has its own messages for a missing file and a missing directory.
            let message =
                error == .notFound && kind != .read ? "nonexistent directory" : error.message
            let reason = kind == .read && error == .notFound ? "no such file" : message
            throw ShellError(message: "can't \(verb) \(name): \(reason)", code: 1)
        }
        return .open(open(.file(path: path, offset: 0)))
    }

    // MARK: - Running

    /// Runs a function, a built-in command or a program.
    mutating func run(
        _ name: String,
        _ arguments: [String],
        _ assignments: [(name: String, value: String)],
        _ index: Int
    ) {
        if let function = jobs[index].functions[name] {
            for assignment in assignments {
                guard assign(assignment.name, assignment.value, index) else { return }
            }
            push(.call(arguments: jobs[index].arguments, locals: [:]), index)
            jobs[index].arguments = arguments
            return push(.command(function), index)
        }
        if ShellBuiltin(rawValue: name) != nil {
            trace?.append([name] + arguments)
            let isSpecial = name != "read" && name != "cd"
            let old = assignments.map { ($0.name, jobs[index].variables[$0.name]) }
            for assignment in assignments {
                guard assign(assignment.name, assignment.value, index) else { return }
            }
            runBuiltin(name, arguments, index)
            if !isSpecial, jobs.indices.contains(index) {
                for (name, variable) in old { jobs[index].variables[name] = variable }
            }
            return
        }
        runProgram(name, arguments, assignments, index)
    }

    /// Runs a built-in program or a script, or reports that the program is missing.
    mutating func runProgram(
        _ name: String,
        _ arguments: [String],
        _ assignments: [(name: String, value: String)],
        _ index: Int
    ) {
        trace?.append([name] + arguments)
        let path = jobs[index].value("PATH") ?? ""
        files.actor = jobs[index].person.actor
        jobs[index].title = ([name] + arguments).joined(separator: " ")
        switch ShellProgram.find(name, files, directory: jobs[index].directory, path: path) {
        case .program(let program):
            var environment = jobs[index].environment
            for assignment in assignments {
                environment.removeAll { $0.name == assignment.name }
                environment.append(assignment)
            }
            start(program, arguments, environment, index)
        case .shell: runShell(name, arguments, assignments, index)
        case .script(let path): runShell(name, [path] + arguments, assignments, index)
        case .denied:
            fail(index, ShellError(message: "\(name): Permission denied", code: 126))
        case .missing:
            push(.program(.missing(name)), index)
            jobs[index].answer = nil
            miss(name)
        }
    }

    /// Starts a child shell as a separate job that inherits only the environment.
    private mutating func runShell(
        _ name: String,
        _ arguments: [String],
        _ assignments: [(name: String, value: String)],
        _ index: Int
    ) {
        guard let child = fork(index, .sequence([])) else { return }
        let last = jobs.count - 1
        for assignment in assignments {
            jobs[last].variables[assignment.name] = .init(value: assignment.value, isExported: true)
        }
        jobs[last].variables = jobs[last].variables.filter(\.value.isExported)
        jobs[last].functions = [:]
        jobs[last].options = .init()
        jobs[last].isTested = false
        beginShell(name, arguments, last)
        waitFor([child], index)
    }

    /// Turns a job into a shell that runs a `-c` command, a script file or stdin.
    mutating func beginShell(_ name: String, _ arguments: [String], _ index: Int) {
        jobs[index].name = ContainerPath.name(of: name)
        jobs[index].frames = []
        var rest = arguments[...]
        var takesCommands = false
        var isInteractive = false
        while let option = rest.first, option.hasPrefix("-") || option.hasPrefix("+"),
            option.count > 1
        {
            rest.removeFirst()
            if option == "--" { break }
            if option.hasPrefix("--") { continue }
            if option == "-o" || option == "+o" {
                _ = setOption(rest.popFirst() ?? "", option == "-o", index)
                continue
            }
            for letter in option.dropFirst() {
                switch letter {
                case "c": takesCommands = true
                case "i": isInteractive = true
                case "l", "s": continue
                default:
                    guard setOption(String(letter), option.hasPrefix("-"), index) else {
                        let message = "\(jobs[index].name): illegal option -\(letter)\n"
                        write(Array(message.utf8), to: 2, index)
                        jobs[index].status = 2
                        return
                    }
                }
            }
        }
        if takesCommands {
            guard let commands = rest.popFirst() else {
                let message = "\(jobs[index].name): -c requires an argument\n"
                write(Array(message.utf8), to: 2, index)
                jobs[index].status = 2
                return
            }
            if let name = rest.popFirst() { jobs[index].name = name }
            jobs[index].arguments = Array(rest)
            return push(.script(ScriptText(commands)), index)
        }
        if let file = rest.popFirst() {
            jobs[index].name = file
            jobs[index].arguments = Array(rest)
            return source(file, isSourced: false, index)
        }
        var script = ScriptText("")
        script.readsInput = true
        script.isInteractive =
            isInteractive || (setting.isTerminal && jobs[index].channels[0] == .input)
        push(.script(script), index)
    }

    /// Runs the commands in a file.
    mutating func source(_ file: String, isSourced: Bool, _ index: Int) {
        let path = ContainerPath.absolute(file, from: jobs[index].directory)
        files.actor = jobs[index].person.actor
        do throws(FileError) {
            guard let bytes = try files.read(path) else { throw .permissionDenied }
            var script = ScriptText(bytes: bytes)
            script.isSourced = isSourced
            push(.script(script), index)
        } catch {
            let message = "can't open '\(file)': \(error.message)"
            fail(index, ShellError(message: message, code: 2, endsScript: !isSourced))
        }
    }
}
