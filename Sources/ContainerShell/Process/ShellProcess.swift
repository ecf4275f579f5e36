package import Basics

/// What a process is given when it begins.
package struct ProcessSetting: Codable, Hashable, Sendable {
    package var hostname: String
    /// `NAME=VALUE`, in order; `PATH`, `HOSTNAME` and `HOME` are added.
    package var environment: [String]
    package var directory: String
    /// A name or a number, with or without a group.
    package var user: String
    /// Names or numbers of groups that the user is in besides its own.
    package var groups: [String] = []
    /// Addresses with the lengths of their prefixes.
    package var addresses: [String]
    package var isTerminal: Bool
    /// Whether it is the first process of its container.
    ///
    /// The kernel then keeps all signals from it that it does not handle. One that an init process
    /// looks after is not the first.
    package var isFirst: Bool
    /// The command of the first process, for `ps`, where this is another one.
    package var firstCommand: String
    /// How many steps it may take without ever waiting before it is stopped.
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

/// One process of a container, carried out step by step.
///
/// A value: whoever has it lends it the container's files and tells it the time, answers what it asks, and
/// lets time go by when it sleeps. All that it begins by itself, such as the parts of a pipeline, is in it.
package struct ShellProcess: Codable, Sendable {
    package enum Event: Hashable, Sendable {
        case begin
        /// What a question was answered with.
        case answered(ShellOutput)
        /// The time it wanted to sleep is over, or what it wrote is written.
        case woke
        case input([UInt8])
        case inputEnded
        case signal(UInt8)
    }

    package enum Step: Hashable, Sendable {
        /// It goes on with ``Event/woke``.
        case wrote(ShellOutput)
        case asks(ShellQuestion)
        /// Input and signals may come all the same.
        case sleeps(Duration)
        /// It waits for input, and for nothing else.
        case reads
        case ended(Int32)
        /// There is no such program here. Whoever knows better takes over; with ``Event/woke`` the shell
        /// says that it was not found.
        case notFound(String)
    }

    package let words: [String]
    package let setting: ProcessSetting

    /// The process itself, then those that it has begun.
    var jobs: [ShellJob] = []
    /// Exit codes that nobody has asked for yet.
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

    /// Steps since it last waited for something; many bytes count as several.
    private var effort = 0
    /// Until when it was told it could sleep.
    private var alarm: WallTime?
    var random: UInt64 = 0x5DEE_CE66

    // Lent for a step.
    var files = FileTree.none
    var now = WallTime(nanoseconds: 0)

    private enum CodingKeys: CodingKey {
        case words, setting, jobs, ended, handles, count, turn, typed, hasInputEnded, written
        case question, missing, ending, effort, alarm, random
    }

    private static let stoppedCode: Int32 = 152
    private static let bytesPerStep = 512

    package init(words: [String], setting: ProcessSetting) {
        self.words = words
        self.setting = setting
    }

    /// Whether a shell could begin with such a word; another program is for the image to know.
    package static func knows(_ word: String, _ files: FileTree) -> Bool {
        ShellProgram.find(word, files, directory: "/", path: ShellProgram.path) != .missing
    }

    /// Goes on until something has to be done by somebody else.
    ///
    /// - Parameters:
    ///   - event: what has happened.
    ///   - files: the files of the container.
    ///   - now: the time there.
    /// - Returns: what it needs.
    package mutating func step(_ event: Event, _ files: inout FileTree, now: WallTime) -> Step {
        swap(&self.files, &files)
        self.now = now
        take(event)
        let step = goOn()
        self.files.actor = .root
        swap(&self.files, &files)
        return step
    }

    /// Whether something in it takes connections.
    package var listens: Bool {
        jobs.contains { if case .program(.forever) = $0.frames.last { true } else { false } }
    }

    /// What a shell at a terminal shows before a line that is typed; `nil` while a command runs.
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

    /// At a terminal the end of input is for one reader only.
    mutating func takeInputEnd() -> Bool {
        defer { if setting.isTerminal { hasInputEnded = false } }
        return hasInputEnded
    }

    // MARK: - Taking turns

    private mutating func goOn() -> Step {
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
                    "sh: stopped: this simulated shell lets no command run on without a pause\n"
                end(Self.stoppedCode)
                return .wrote(.error(text, code: Self.stoppedCode))
            }
            advance(index)
        }
    }

    /// Everything ends, with all that was begun.
    mutating func end(_ code: Int32) {
        ending = code & 255
        jobs = []
        handles = [:]
    }

    /// The next job that can go on; each has its turn for a while.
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

    /// Whether what it waits for has ended before the time was up.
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
            // Without a reader nothing can ever happen but a signal.
            return reads ? .reads : .sleeps(.seconds(86_400))
        }
        alarm = due
        return .sleeps(due - now)
    }

    /// Counts bytes that are read, written or expanded: few steps cannot move endlessly many.
    mutating func noteEffort(bytes: Int) { effort += bytes / Self.bytesPerStep }

    // MARK: - What it wants

    mutating func emit(_ output: ShellOutput) { written.append(output) }

    mutating func ask(_ question: ShellQuestion, _ index: Int) {
        self.question = question
        jobs[index].answer = nil
        jobs[index].state = .asking
    }

    mutating func miss(_ name: String) { missing = name }
}

extension ShellJob {
    /// Whether it is in `wait`, which a signal ends.
    var isInWait: Bool { if case .wait = frames.last { true } else { false } }
}
