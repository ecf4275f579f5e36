import Basics

// Command execution. Each step processes the top frame of a job's stack.
extension ShellProcess {
    private static let framesMaximum = 4_000
    private static let jobsMaximum = 64

    /// The exit code after SIGPIPE: 128 + 13.
    private static let brokenPipe: Int32 = 141

    mutating func advance(_ index: Int) {
        jobs[index].state = .ready
        if jobs[index].hasBrokenPipe { return finish(index, Self.brokenPipe) }
        if !jobs[index].pendingTraps.isEmpty, runTrap(index) { return }
        guard let frame = jobs[index].frames.popLast() else { return end(index) }
        guard jobs[index].frames.count < Self.framesMaximum else {
            return fail(
                index,
                ShellError(message: "nesting is too deep", code: 2, endsScript: true)
            )
        }
        switch frame {
        case .command(let command): begin(command, index)
        case .script(let script): readCommand(script, index)
        case .program(let program): proceed(program, index)
        case .expansion(let expansion): proceed(expansion, index)
        case .sequence, .chain, .branches, .loop, .each: proceed(frame, index)
        case .pipeline(let numbers): collect(numbers, index)
        case .wait(let numbers):
            let codes = numbers.map { ended.removeValue(forKey: $0) ?? 127 }
            finish(index, codes.last ?? 0)
        case .negation: jobs[index].status = jobs[index].status == 0 ? 1 : 0
        case .restore(let channels):
            jobs[index].channels = channels
            closeUnused()
        case .call(let arguments, let locals): leaveCall(arguments, locals, index)
        case .trap(let status): jobs[index].status = status
        }
    }

    private mutating func proceed(_ frame: ShellFrame, _ index: Int) {
        let status = jobs[index].status
        switch frame {
        case .sequence(let commands, let next) where next < commands.count:
            if next + 1 < commands.count { push(.sequence(commands, next: next + 1), index) }
            push(.command(commands[next]), index)
        case .chain(let links, let next) where next < links.count:
            push(.chain(links, next: next + 1), index)
            if links[next].isAnd == (status == 0) { push(.command(links[next].command), index) }
        case .branches(let branches, let otherwise, let next):
            if status == 0 {
                push(.command(branches[next].body), index)
            } else if next + 1 < branches.count {
                push(.branches(branches, otherwise: otherwise, next: next + 1), index)
                push(.command(branches[next + 1].condition), index)
            } else if let otherwise {
                push(.command(otherwise), index)
            } else {
                jobs[index].status = 0
            }
        case .loop(var loop):
            if loop.isTesting, (status == 0) == loop.isUntil {
                jobs[index].status = loop.status
                return
            }
            if !loop.isTesting { loop.status = status }
            loop.isTesting.toggle()
            push(.loop(loop), index)
            push(.command(loop.isTesting ? loop.condition : loop.body), index)
        case .each(var each) where each.next < each.words.count:
            guard assign(each.name, each.words[each.next], index) else { return }
            each.next += 1
            push(.each(each), index)
            push(.command(each.body), index)
        default: return
        }
    }

    mutating func push(_ frame: ShellFrame, _ index: Int) { jobs[index].frames.append(frame) }

    /// Records a command's exit code, and exits the shell on failure if `set -e` applies.
    mutating func finish(_ index: Int, _ status: Int32) {
        jobs[index].status = status & 255
        if jobs[index].hasBrokenPipe {
            jobs[index].hasBrokenPipe = false
            jobs[index].frames = []
            jobs[index].traps = [:]
        }
        jobs[index].hasFailedWriting = false
        guard status != 0, jobs[index].options.endsOnFailure, !jobs[index].isBeingTested else {
            return
        }
        jobs[index].frames = []
    }

    /// Prints the error that prevented a command from starting.
    mutating func fail(_ index: Int, _ failure: ShellError) {
        write(Array("\(jobs[index].name): \(failure.message)\n".utf8), to: 2, index)
        if failure.endsScript, !jobs[index].isInteractive {
            jobs[index].frames = []
            jobs[index].status = failure.code
        } else if failure.endsScript {
            interrupt(index, failure.code)
        } else {
            finish(index, failure.code)
        }
    }

    /// Ends a job that has no work left.
    private mutating func end(_ index: Int) {
        if let trap = jobs[index].traps.removeValue(forKey: 0), !trap.isEmpty {
            push(.trap(jobs[index].status), index)
            push(.script(ScriptText(trap)), index)
            return
        }
        let (number, status) = (jobs[index].number, jobs[index].status)
        if index == 0 { return end(status) }
        jobs.remove(at: index)
        ended[number] = status
        if ended.count > 2 * Self.jobsMaximum, let oldest = ended.keys.min() { ended[oldest] = nil }
        closeUnused()
    }

    // MARK: - Starting commands

    private mutating func begin(_ command: ShellCommand, _ index: Int) {
        switch command {
        case .sequence(let commands): push(.sequence(commands, next: 0), index)
        case .chain(let first, let links):
            push(.chain(links, next: 0), index)
            push(.command(first), index)
        case .negated(let inner):
            push(.negation, index)
            push(.command(inner), index)
        case .branches(let branches, let otherwise):
            push(.branches(branches, otherwise: otherwise, next: 0), index)
            push(.command(branches[0].condition), index)
        case .loop(let condition, let body, let isUntil):
            push(.loop(.init(condition: condition, body: body, isUntil: isUntil)), index)
            push(.command(condition), index)
        case .function(let name, let body):
            jobs[index].functions[name] = body
            jobs[index].status = 0
        case .pipeline(let commands): pipe(commands, index)
        case .subshell(let inner):
            guard let child = fork(index, inner) else { return }
            waitFor([child], index)
        case .background(let inner):
            guard let child = fork(index, inner) else { return }
            if let position = jobs.lastIndex(where: { $0.number == child }) {
                jobs[position].isInBackground = true
                if jobs[position].channels[0] == .input { jobs[position].channels[0] = .null }
            }
            jobs[index].lastInBackground = child
            jobs[index].status = 0
        case .simple, .each, .choice, .redirected:
            let desired = jobs[index].substitutions(in: command.words)
            if desired.isEmpty { return perform(command, [], index) }
            push(.expansion(.init(command: command, wanted: desired)), index)
        }
    }

    /// Starts a child job that inherits this job's state.
    ///
    /// - Returns: the child's number, or `nil` after printing an error if there are too many jobs.
    mutating func fork(_ index: Int, _ command: ShellCommand) -> Int? {
        guard jobs.count < Self.jobsMaximum else {
            let message = "can't fork: Resource temporarily unavailable"
            fail(index, ShellError(message: message, code: 2, endsScript: true))
            return nil
        }
        count += 1
        jobs.append(jobs[index].child(count, command))
        return count
    }

    mutating func waitFor(_ numbers: [Int], _ index: Int) {
        push(.pipeline(numbers), index)
        jobs[index].state = .waiting(numbers)
    }

    private mutating func pipe(_ commands: [ShellCommand], _ index: Int) {
        var numbers: [Int] = []
        var before: Int?
        for (position, command) in commands.enumerated() {
            guard let child = fork(index, command) else {
                jobs.removeAll { numbers.contains($0.number) }
                return
            }
            let last = jobs.count - 1
            if let before { jobs[last].channels[0] = .pipeIn(before) }
            if position + 1 < commands.count {
                let pipe = open(.pipe([], isKept: false))
                jobs[last].channels[1] = .pipeOut(pipe)
                before = pipe
            }
            numbers.append(child)
        }
        waitFor(numbers, index)
    }

    private mutating func collect(_ numbers: [Int], _ index: Int) {
        let codes = numbers.map { ended.removeValue(forKey: $0) ?? 0 }
        let failed = jobs[index].options.anyPartFails ? codes.last { $0 != 0 } : nil
        finish(index, failed ?? codes.last ?? 0)
    }

    // MARK: - Substitutions

    private mutating func proceed(_ expansion: ShellFrame.Expansion, _ index: Int) {
        var expansion = expansion
        if let job = expansion.job {
            jobs[index].status = ended.removeValue(forKey: job) ?? 0
            var text: [UInt8] = []
            if case .pipe(let bytes, _) = handles.removeValue(forKey: expansion.pipe) {
                text = bytes
            }
            while text.last == 0x0A { text.removeLast() }
            text.removeAll { $0 == 0 }
            let commands = expansion.wanted[expansion.found.count]
            let found = FoundOutput(commands: commands, text: String(decoding: text, as: UTF8.self))
            expansion.found.append(found)
            expansion.job = nil
        }
        guard expansion.found.count < expansion.wanted.count else {
            return perform(expansion.command, expansion.found, index)
        }
        guard let child = fork(index, .sequence([])) else { return }
        let last = jobs.count - 1
        expansion.pipe = open(.pipe([], isKept: true))
        expansion.job = child
        jobs[last].channels[1] = .pipeOut(expansion.pipe)
        jobs[last].frames = [.script(ScriptText(expansion.wanted[expansion.found.count]))]
        push(.expansion(expansion), index)
        jobs[index].state = .waiting([child])
    }

    // MARK: - Scripts

    private mutating func readCommand(_ script: ScriptText, _ index: Int) {
        if script.readsInput { return readInput(script, index) }
        var script = script
        var reader = ShellReader(script.bytes, from: script.place)
        do throws(ShellSyntaxError) {
            guard let command = try reader.nextLine() else { return }
            script.place = reader.index
            if reader.index < script.bytes.count || script.isSourced {
                push(.script(script), index)
            }
            push(.command(command), index)
        } catch {
            fail(index, ShellError(message: error.message, code: 2, endsScript: true))
        }
    }

    /// Reads the shell's commands from stdin, line by line.
    private mutating func readInput(_ script: ScriptText, _ index: Int) {
        var script = script
        if script.isInteractive, !script.hasPrompted {
            emit(.out(prompt(of: jobs[index], script)))
            script.hasPrompted = true
        }
        let channel = jobs[index].channels[0] ?? .null
        switch read(channel, line: true) {
        case .bytes(let line): script.bytes += line
        case .secret(let id):
            push(.script(script), index)
            push(.program(.filling(channel)), index)
            return ask(.secret(id), index)
        case .nothing:
            push(.script(script), index)
            jobs[index].state = .reading(channel)
            return
        case .end:
            if script.isInteractive { emit(.out("\n")) }
            if script.isUnfinished {
                let message = "syntax error: unexpected end of file"
                fail(index, ShellError(message: message, code: 2, endsScript: true))
            }
            return
        }
        script.hasPrompted = false
        var reader = ShellReader(script.bytes)
        do throws(ShellSyntaxError) {
            let command = try reader.nextLine()
            script.bytes = []
            script.isUnfinished = false
            push(.script(script), index)
            if let command { push(.command(command), index) }
        } catch {
            if case .unfinished = error, script.bytes.count < ScriptText.lengthMaximum {
                script.isUnfinished = true
                return push(.script(script), index)
            }
            script.bytes = []
            script.isUnfinished = false
            push(.script(script), index)
            fail(index, ShellError(message: error.message, code: 2, endsScript: true))
        }
    }

    func prompt(of job: ShellJob, _ script: ScriptText) -> String {
        if script.isUnfinished { return "> " }
        let home = job.value("HOME") ?? ""
        let isHome = home != "/" && job.directory == home
        return (isHome ? "~" : job.directory) + (job.person.actor.user == 0 ? " # " : " $ ")
    }

    // MARK: - Unwinding

    /// Pops frames up to and including the first match, restoring descriptors, arguments and
    /// variables.
    @discardableResult
    mutating func unwind(_ index: Int, to isDesired: (ShellFrame) -> Bool) -> ShellFrame? {
        while let frame = jobs[index].frames.popLast() {
            switch frame {
            case .restore(let channels): jobs[index].channels = channels
            case .call(let arguments, let locals): leaveCall(arguments, locals, index)
            default: break
            }
            if isDesired(frame) { return frame }
        }
        return nil
    }

    private mutating func leaveCall(
        _ arguments: [String],
        _ locals: [String: ShellJob.Variable?],
        _ index: Int
    ) {
        jobs[index].arguments = arguments
        for (name, variable) in locals { jobs[index].variables[name] = variable }
    }
}

extension ShellCommand {
    /// The words that are expanded before the command runs.
    fileprivate var words: [ScriptWord] {
        switch self {
        case .simple(let simple):
            simple.assignments.map(\.value) + simple.words + simple.redirections.map(\.word)
        case .each(_, let words, _): words ?? []
        case .choice(let word, _): [word]
        case .redirected(_, let redirections): redirections.map(\.word)
        default: []
        }
    }
}
