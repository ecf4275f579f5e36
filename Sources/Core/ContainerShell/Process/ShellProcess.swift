package import Basics

/// The settings that a process starts with.
package struct ProcessSetting: Codable, Hashable, Sendable {
    package var hostname: String
    /// `NAME=VALUE` entries, in order.
    ///
    /// `PATH`, `HOSTNAME` and `HOME` are added.
    package var environment: [String]
    package var directory: String
    /// A user name or ID, optionally with a group.
    package var user: String
    /// The names or IDs of the user's supplementary groups.
    package var groups: [String] = []
    /// Addresses with their prefix lengths.
    package var addresses: [String]
    package var isTerminal: Bool
    /// Whether the process is PID 1 of its container.
    ///
    /// The kernel does not deliver unhandled signals to PID 1. A process that runs under an init
    /// process is not PID 1.
    package var isFirst: Bool
    /// The command of PID 1, which `ps` shows when this process is not PID 1.
    package var firstCommand: String
    /// The maximum number of steps without blocking.
    ///
    /// The limit stops a busy loop.
    package var patience = 400_000

    package init(
        hostname: String,
        environment: [String] = [],
        directory: String = "/",
        user: String = "",
        addresses: [String] = [],
        isTerminal: Bool = false,
        isFirst: Bool = true,
        firstCommand: String = ""
    ) {
        self.hostname = hostname
        self.environment = environment
        self.directory = directory.isEmpty ? "/" : directory
        self.user = user.isEmpty ? "root" : user
        self.addresses = addresses
        self.isTerminal = isTerminal
        self.isFirst = isFirst
        self.firstCommand = firstCommand
    }
}

/// A process in a container, executed step by step.
///
/// The caller supplies the container's files and the time, responds to the process's requests, and
/// wakes the process after a sleep. The value contains all child jobs, such as pipeline stages.
package struct ShellProcess: Codable, Sendable {
    package enum Event: Hashable, Sendable {
        case begin
        /// The response to a request.
        case answered(ShellOutput)
        /// A sleep has ended, or the output has been written.
        case woke
        case input([UInt8])
        case inputEnded
        case signal(UInt8)
    }

    package enum Step: Hashable, Sendable {
        /// The process wrote output, and resumes on ``Event/woke``.
        case wrote(ShellOutput)
        case asks(ShellQuestion)
        /// The process sleeps, but input and signals can still arrive.
        case sleeps(Duration)
        /// The process is waiting only for input.
        case reads
        case ended(Int32)
        /// The shell does not have the program.
        ///
        /// The caller can run the program itself, or send ``Event/woke`` to make the shell print
        /// "not found".
        case notFound(String)
    }

    package let words: [String]
    package let setting: ProcessSetting

    /// The main process, followed by its child jobs.
    var jobs: [ShellJob] = []
    /// Exit codes that have not been collected yet.
    var ended: [Int: Int32] = [:]
    var handles: [Int: ShellHandle] = [:]
    var count = 1
    private var turn = 0

    var typed: [UInt8] = []
    private(set) var hasInputEnded = false

    private var written: [ShellOutput] = []
    private var question: ShellQuestion?
    private var missing: String?
    private var ending: Int32?

    /// The number of steps since the process last blocked.
    ///
    /// Large transfers count as several steps.
    private var effort = 0
    /// The time at which the requested sleep ends.
    private var alarm: WallTime?
    var random: UInt64 = 0x5DEE_CE66

    /// The commands that have run and the files that were opened, if ``IsolatedRun`` asks for them.
    ///
    /// An opened file is recorded as `<` and its name.
    var trace: [[String]]?

    // The container's files, borrowed for the duration of a step.
    var files = FileTree.none
    var now = WallTime(nanoseconds: 0)

    private enum CodingKeys: CodingKey {
        case words, setting, jobs, ended, handles, count, turn, typed, hasInputEnded, written
        case question, missing, ending, effort, alarm, random
    }

    private static let stoppedCode: Int32 = 152
    private static let bytesPerStep = 512

    package init(arguments: [String], setting: ProcessSetting) {
        self.words = arguments
        self.setting = setting
    }

    /// Whether the shell can run a command with this name.
    ///
    /// The simulated behavior of the image handles all other commands.
    package static func knows(_ word: String, _ files: FileTree) -> Bool {
        ShellProgram.find(word, files, directory: "/", path: ShellProgram.path) != .missing
    }

    /// Runs the process until it needs the caller to act.
    ///
    /// - Parameters:
    ///   - event: the event that resumes the process.
    ///   - files: the files of the container.
    ///   - now: the current time in the container.
    /// - Returns: the action that the process needs from the caller.
    package mutating func step(_ event: Event, _ files: inout FileTree, now: WallTime) -> Step {
        swap(&self.files, &files)
        self.now = now
        take(event)
        let step = proceed()
        self.files.actor = .root
        swap(&self.files, &files)
        return step
    }

    /// Whether any job is listening for connections.
    package var listens: Bool {
        jobs.contains { if case .program(.forever) = $0.frames.last { true } else { false } }
    }

    /// The prompt of an interactive shell, or `nil` while a command runs.
    package var prompt: String? {
        guard let first = jobs.first, case .script(let script) = first.frames.last,
            script.isInteractive
        else { return nil }
        return prompt(of: first, script)
    }

    // MARK: - Events

    private mutating func take(_ event: Event) {
        switch event {
        case .begin:
            if jobs.isEmpty { begin() }
        case .answered(let output):
            question = nil
            for index in jobs.indices {
                if case .asking = jobs[index].state { jobs[index].answer = output }
            }
        case .woke:
            guard let due = alarm else { return }
            alarm = nil
            for index in jobs.indices {
                if case .sleeping(let until) = jobs[index].state, until <= due {
                    jobs[index].state = .ready
                }
            }
        case .input(let bytes): typed += bytes
        case .inputEnded: hasInputEnded = true
        case .signal(let number): receive(number)
        }
    }

    /// Returns whether stdin has ended.
    ///
    /// On a terminal, Ctrl-D ends the input for one reader only.
    mutating func takeInputEnd() -> Bool {
        defer { if setting.isTerminal { hasInputEnded = false } }
        return hasInputEnded
    }

    // MARK: - Scheduling

    private mutating func proceed() -> Step {
        while true {
            if !written.isEmpty { return .wrote(written.removeFirst()) }
            if let question { return .asks(question) }
            if let name = missing {
                missing = nil
                return .notFound(name)
            }
            if let ending { return .ended(ending) }
            guard let index = nextReady() else { return rest() }
            effort += 1
            if effort > setting.patience {
                let text =
                    "sh: stopped: the simulated shell does not allow a loop that never waits\n"
                end(Self.stoppedCode)
                return .wrote(.error(text, code: Self.stoppedCode))
            }
            advance(index)
        }
    }

    /// Terminates the process and all its jobs.
    mutating func end(_ code: Int32) {
        ending = code & 255
        jobs = []
        handles = [:]
    }

    /// Returns the next runnable job.
    ///
    /// Jobs are scheduled round-robin in time slices.
    private mutating func nextReady() -> Int? {
        if effort % 256 == 255 { turn += 1 }
        for offset in jobs.indices {
            let index = (turn + offset) % jobs.count
            guard canGoOn(jobs[index]) else { continue }
            turn = index
            return index
        }
        return nil
    }

    private func canGoOn(_ job: ShellJob) -> Bool {
        switch job.state {
        case .ready: true
        case .sleeping(let until): until <= now || isOver(job)
        case .reading(let channel): canRead(channel)
        case .writing(let pipe): hasRoom(pipe)
        case .waiting(let numbers):
            !jobs.contains { numbers.contains($0.number) }
                || (!job.pendingTraps.isEmpty && job.isInWait)
        case .asking: job.answer != nil
        case .ended: false
        }
    }

    /// Whether the job that `timeout` waits for has exited before the deadline.
    private func isOver(_ job: ShellJob) -> Bool {
        guard case .program(.timed(let number, _, _)) = job.frames.last else { return false }
        return !jobs.contains { $0.number == number }
    }

    private mutating func rest() -> Step {
        effort = 0
        var due: WallTime?
        var reads = false
        for job in jobs {
            switch job.state {
            case .sleeping(let until): due = min(due ?? until, until)
            case .reading: reads = true
            default: continue
            }
        }
        guard let due else {
            // If no job is reading, only a signal can wake the process.
            return reads ? .reads : .sleeps(.seconds(86_400))
        }
        alarm = due
        return .sleeps(due - now)
    }

    /// Counts processed bytes toward the busy-loop limit, so that a few steps cannot process
    /// unlimited data.
    mutating func noteEffort(bytes: Int) { effort += bytes / Self.bytesPerStep }

    // MARK: - Requests to the caller

    mutating func emit(_ output: ShellOutput) { written.append(output) }

    mutating func ask(_ question: ShellQuestion, _ index: Int) {
        self.question = question
        jobs[index].answer = nil
        jobs[index].state = .asking
    }

    mutating func miss(_ name: String) { missing = name }
}

extension ShellJob {
    /// Whether the job is in `wait`, which a signal interrupts.
    var isInWait: Bool { if case .wait = frames.last { true } else { false } }
}
