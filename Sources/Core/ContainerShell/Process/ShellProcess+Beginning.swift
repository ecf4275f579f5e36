import Basics

// Process startup and signal handling.
extension ShellProcess {
    private static let ignored: Set<UInt8> = [17, 18, 19, 20, 21, 22, 23, 28]

    mutating func begin() {
        // Seed with the hostname so that each container gets different random numbers.
        random = FNV.hash(setting.hostname.utf8, seed: random)
        let person =
            files.person(setting.user)
            ?? FileTree.Person(actor: .root, name: setting.user, home: "/")
        var variables: [String: ShellJob.Variable] = [:]
        func set(_ name: String, _ value: String) {
            variables[name] = .init(value: value, isExported: true)
        }
        set("PATH", ShellProgram.path)
        set("HOSTNAME", setting.hostname)
        set("HOME", person.home)
        if setting.isTerminal { set("TERM", "xterm") }
        for entry in setting.environment {
            let parts = entry.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            set(String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
        }
        var job = ShellJob(
            number: 1,
            frames: [],
            variables: variables,
            directory: ContainerPath.plain(setting.directory),
            person: person,
            title: words.joined(separator: " ")
        )
        job.name = words.first ?? "sh"
        jobs = [job]
        files.actor = person.actor
        let path = variables["PATH"]?.value ?? ""
        let name = words.first ?? ""
        switch ShellProgram.find(name, files, directory: setting.directory, path: path) {
        case .shell: beginOwnShell(name, Array(words.dropFirst()))
        case .script(let path): beginOwnShell(name, [path] + words.dropFirst())
        default: runProgram(name, Array(words.dropFirst()), [], 0)
        }
    }

    private mutating func beginOwnShell(_ name: String, _ arguments: [String]) {
        jobs[0].variables["PWD"] = .init(value: jobs[0].directory, isExported: true)
        jobs[0].variables["SHLVL"] = .init(value: "1", isExported: true)
        beginShell(name, arguments, 0)
    }

    // MARK: - Signals

    mutating func receive(_ signal: UInt8) {
        guard signal != 0, !jobs.isEmpty else { return }
        if signal == 9 { return end(137) }
        if let trap = jobs[0].traps[Int(signal)] {
            if !trap.isEmpty { jobs[0].pendingTraps.append(Int(signal)) }
            return
        }
        if jobs[0].isInteractive {
            // An interactive shell cancels its command on SIGINT, exits on SIGHUP and ignores the
            // rest.
            if signal == 2 {
                typed = []
                interrupt(0, 130)
            }
            if signal != 1 { return }
        }
        if signal == 2, case .program(.ping(let ping)) = jobs[0].frames.last {
            jobs[0].frames.removeLast()
            write(ping.statistics, 0)
            jobs[0].status = ping.received > 0 ? 0 : 1
            jobs[0].state = .ready
            return
        }
        if setting.isFirst || Self.ignored.contains(signal) { return }
        end(128 + Int32(signal))
    }

    /// Cancels an interactive shell's current command and returns to the prompt.
    mutating func interrupt(_ index: Int, _ code: Int32) {
        // Remove only jobs that started after this shell. A parent shell that waits for it
        // survives.
        let number = jobs[index].number
        jobs.removeAll { $0.number > number && !$0.isInBackground }
        let frame = unwind(index) {
            if case .script(let script) = $0 { script.isInteractive } else { false }
        }
        guard case .script(var script)? = frame else { return }
        script.bytes = []
        script.isUnfinished = false
        script.hasPrompted = false
        push(.script(script), index)
        jobs[index].status = code
        jobs[index].state = .ready
        jobs[index].pendingTraps = []
        closeUnused()
    }

    /// Runs the trap for a pending signal.
    ///
    /// Returns `false` if the current program must finish first.
    mutating func runTrap(_ index: Int) -> Bool {
        if case .program = jobs[index].frames.last { return false }
        let signal = jobs[index].pendingTraps.removeFirst()
        if jobs[index].isInWait {
            jobs[index].frames.removeLast()
            jobs[index].status = 128 + Int32(signal)
        }
        guard let trap = jobs[index].traps[signal] else { return true }
        push(.trap(jobs[index].status), index)
        push(.script(ScriptText(trap)), index)
        return true
    }
}
