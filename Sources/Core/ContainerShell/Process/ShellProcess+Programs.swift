import Basics

// Execution of both immediate and long-running programs.
extension ShellProcess {
    /// The simulated latency of a response from the cluster.
    private static let responseTime = Duration.milliseconds(20)

    mutating func start(
        _ program: ShellProgram,
        _ arguments: [String],
        _ environment: [(name: String, value: String)],
        _ index: Int
    ) {
        do throws(ShellError) {
            if let call = try TextTool.call(program, arguments) { return try start(call, index) }
            if try startSlow(program, arguments, index) { return }
            if try startOther(program, arguments, environment, index) { return }
        } catch {
            write(.error(error.message + "\n", code: error.code), index)
            return finish(index, error.code)
        }
        let processes = processes
        var toolbox = ShellUtilities(
            files: FileTree.none,
            now: now,
            setting: setting,
            environment: environment,
            directory: jobs[index].directory,
            person: jobs[index].person,
            processes: processes
        )
        swap(&toolbox.files, &files)
        toolbox.run(program, arguments)
        swap(&toolbox.files, &files)
        write(toolbox.output, index)
        finish(index, toolbox.output.code)
    }

    private var processes: [ShellUtilities.Process] {
        let own = jobs.map { job in
            ShellUtilities.Process(
                number: setting.isFirst || job.number > 1 ? job.number : 27,
                user: job.person.name,
                title: job.title
            )
        }
        if setting.isFirst { return own }
        let first =
            setting.firstCommand.isEmpty ? "(the image's own command)" : setting.firstCommand
        return [ShellUtilities.Process(number: 1, user: "root", title: first)] + own
    }

    // MARK: - Text filters

    private mutating func start(_ call: TextTool.Call, _ index: Int) throws(ShellError) {
        var run = TextRun(tool: call.tool, sources: call.sources, follows: call.follows)
        if case .tee(let paths) = call.tool.work {
            for path in paths {
                let whole = ContainerPath.absolute(path, from: jobs[index].directory)
                do throws(FileError) {
                    try files.write([], to: whole, appending: call.appends, at: now)
                } catch {
                    write(.error("tee: \(path): \(error.message)\n", code: 1), index)
                    run.tool.code = 1
                }
            }
        }
        if run.tool.isRecursive {
            run.sources = (run.sources.isEmpty ? ["."] : run.sources).flatMap { inner($0, index) }
            run.tool.hasNames = true
        }
        if run.sources.isEmpty { run.sources = ["-"] }
        if run.sources.count > 1 { run.tool.hasNames = true }
        push(.program(.text(run)), index)
    }

    /// Returns the files under a directory, or the name itself if it is not a directory.
    private func inner(_ name: String, _ index: Int) -> [String] {
        let path = ContainerPath.absolute(name, from: jobs[index].directory)
        guard files.entry(at: path, followingLinks: false)?.isDirectory ?? false else {
            return [name]
        }
        return files.names(in: path).flatMap { inner(name + "/" + $0, index) }
    }

    private mutating func proceed(_ run: TextRun, _ index: Int) {
        var run = run
        if jobs[index].hasFailedWriting { return finish(index, 1) }
        guard let channel = run.channel else {
            guard !run.sources.isEmpty else { return finish(run, index) }
            open(run.sources.removeFirst(), &run, index)
            return push(.program(.text(run)), index)
        }
        if run.tool.isDone { return endSource(run, index) }
        switch read(channel, line: run.tool.takesLines) {
        case .bytes(let bytes):
            let out: [UInt8]
            do { out = try run.tool.take(bytes) } catch {
                return fail(index, error.failure(of: run.tool.name))
            }
            if case .tee(let paths) = run.tool.work {
                for path in paths {
                    let whole = ContainerPath.absolute(path, from: jobs[index].directory)
                    try? files.write(bytes, to: whole, appending: true, at: now)
                }
            }
            push(.program(.text(run)), index)
            give(out, index)
        case .nothing:
            push(.program(.text(run)), index)
            jobs[index].state = .reading(channel)
        case .secret(let id):
            push(.program(.text(run)), index)
            push(.program(.filling(channel)), index)
            ask(.secret(id), index)
        case .end:
            guard run.follows, case .open = channel else { return endSource(run, index) }
            // Print the last lines, then follow new ones.
            let out = run.tool.endSource()
            run.tool.work = .copy(numbers: false, line: 0)
            push(.program(.text(run)), index)
            jobs[index].state = .sleeping(until: now + .seconds(1))
            give(out, index)
        }
    }

    /// Prints output, or buffers it for a file that is edited in place.
    private mutating func give(_ bytes: [UInt8], _ index: Int) {
        guard case .program(.text(var run)) = jobs[index].frames.last, run.target != nil else {
            return write(bytes, to: 1, index)
        }
        run.kept += bytes
        jobs[index].frames[jobs[index].frames.count - 1] = .program(.text(run))
    }

    private mutating func open(_ source: String, _ run: inout TextRun, _ index: Int) {
        if source == "-" || source == "/dev/stdin" {
            run.channel = jobs[index].channels[0] ?? .null
        } else {
            let path = ContainerPath.absolute(source, from: jobs[index].directory)
            files.actor = jobs[index].person.actor
            do throws(FileError) {
                _ = try files.read(path)
            } catch {
                run.tool.code = run.tool.name == "grep" ? 2 : 1
                if run.tool.hidesMissing { return }
                let text = Self.openFailure(run.tool.name, source, error)
                return write(.error(text, code: 1), index)
            }
            run.channel = .open(open(.file(path: path, offset: 0)))
            if run.tool.changesFiles { run.target = path }
        }
        let title = run.tool.begin(source)
        write(title, to: 1, index)
    }

    private static func openFailure(_ name: String, _ path: String, _ error: FileError) -> String {
        if error == .isDirectory { return "\(name): read error: \(error.message)\n" }
        let opens = name == "cat" || name == "tail"
        return "\(name): " + (opens ? "can't open '\(path)'" : path) + ": \(error.message)\n"
    }

    private mutating func endSource(_ run: TextRun, _ index: Int) {
        var run = run
        run.channel = nil
        let out = run.tool.endSource()
        if run.tool.isDone, case .grep(let grep) = run.tool.work {
            run.tool.isDone = false
            if grep.isQuiet { run.sources = [] }
        }
        push(.program(.text(run)), index)
        give(out, index)
        closeUnused()
    }

    private mutating func finish(_ run: TextRun, _ index: Int) {
        var run = run
        if run.tool.sourceCount == 0, run.tool.name == "tail" {
            write(.error("tail: no files\n", code: 1), index)
        }
        let last: [UInt8]
        do { last = try run.tool.finish() } catch {
            return fail(index, error.failure(of: run.tool.name))
        }
        if let target = run.target {
            do throws(FileError) {
                try files.write(run.kept + last, to: target, at: now)
            } catch {
                write(.error("sed: \(target): \(error.message)\n", code: 1), index)
                run.tool.code = 1
            }
        } else {
            write(last, to: 1, index)
        }
        guard case .arguments(let arguments) = run.tool.work else {
            return finish(index, run.tool.code)
        }
        jobs[index].status = 0
        push(.sequence(arguments.commands, next: 0), index)
    }

    // MARK: - Resuming

    mutating func proceed(_ program: RunningProgram, _ index: Int) {
        switch program {
        case .sleep: finish(index, 0)
        case .text(let run): proceed(run, index)
        case .reader(let reading): proceed(reading, index)
        case .ping(let ping): proceed(ping, index)
        case .filling(let channel):
            let response = takeResponse(index)
            fill(channel, with: response.out)
            if response.code != 0 { write(ShellOutput(error: response.error), index) }
        case .fetch(let run): show(takeResponse(index), of: run, index)
        case .asked: respond(takeResponse(index), index)
        case .answered(let output):
            write(output, index)
            finish(index, output.code)
        case .missing(let name):
            let note = "(this container is simulated: run help to list its commands)"
            fail(index, ShellError(message: "\(name): not found \(note)", code: 127))
        case .yes(let bytes):
            push(.program(program), index)
            write(bytes, to: 1, index)
            if jobs[index].hasFailedWriting {
                jobs[index].frames.removeLast()
                finish(index, 1)
            }
        case .top:
            push(.program(program), index)
            jobs[index].state = .sleeping(until: now + .seconds(5))
            showProcesses(index)
        case .timed(let job, _, let signal):
            if let position = jobs.firstIndex(where: { $0.number == job }) {
                jobs[position].frames = []
                jobs[position].traps = [:]
                jobs[position].status = 128 + Int32(signal)
                jobs[position].state = .ready
                push(.pipeline([job]), index)
                jobs[index].state = .waiting([job])
            } else {
                finish(index, ended.removeValue(forKey: job) ?? 0)
            }
        case .forever:
            push(.program(program), index)
            jobs[index].state = .sleeping(until: now + .seconds(86_400))
        }
    }

    private mutating func takeResponse(_ index: Int) -> ShellOutput {
        defer { jobs[index].answer = nil }
        return jobs[index].answer ?? ShellOutput(code: 1)
    }

    /// Prints a response after the simulated latency.
    mutating func respond(_ output: ShellOutput, _ index: Int) {
        push(.program(.answered(output)), index)
        jobs[index].state = .sleeping(until: now + Self.responseTime)
    }

    private mutating func show(_ output: ShellOutput, of run: FetchRun, _ index: Int) {
        guard let path = run.path, output.code == 0 else { return respond(output, index) }
        let whole = ContainerPath.absolute(path, from: jobs[index].directory)
        do throws(FileError) {
            try files.write(output.out, to: whole, at: now)
            let location =
                run.fetch.port.map { "\(run.fetch.host):\($0)" } ?? "\(run.fetch.host):80"
            let text = "Connecting to \(location)\nsaving to '\(path)'\n'\(path)' saved\n"
            respond(run.isQuiet ? ShellOutput() : .error(text, code: 0), index)
        } catch {
            respond(
                .error("\(run.fetch.tool): can't open '\(path)': \(error.message)\n", code: 1),
                index
            )
        }
    }

    private mutating func showProcesses(_ index: Int) {
        let lines = processes.map {
            "\(ShellUtilities.padded($0.number, 5))     0 \(ShellUtilities.filled($0.user, 8)) S     1664   0%   0   0% \($0.title)\n"
        }
        let head = "Mem: 65536K used, 983040K free\nCPU:   0% usr   0% sys 100% idle\n"
        write(
            .out(head + "  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n" + lines.joined()),
            index
        )
    }
}

extension TextTool.Arguments {
    /// The commands that `xargs` runs for its input.
    fileprivate var commands: [ShellCommand] {
        let separators: Set<UInt8> =
            isNullSeparated ? [0] : placeholder != nil ? [0x0A] : [0x20, 0x09, 0x0A]
        let words = kept.split { separators.contains($0) }.map {
            String(decoding: $0, as: UTF8.self)
        }
        func simple(_ arguments: [String]) -> ShellCommand {
            .simple(SimpleCommand(words: arguments.map { ScriptWord(quoted: $0) }))
        }
        if let placeholder {
            return words.map { word in simple(command.map { $0.replacing(placeholder, with: word) })
            }
        }
        let most = most ?? max(1, words.count)
        let groups = stride(from: 0, to: max(1, words.count), by: most)
        return groups.map { simple(command + words[$0..<min($0 + most, words.count)]) }
    }
}
