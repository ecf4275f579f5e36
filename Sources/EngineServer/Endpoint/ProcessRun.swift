import ContainerShell

/// Carries a process out for somebody who reads its output and may type.
///
/// At a terminal what is typed is echoed and can be corrected, goes on while a command runs, and may interrupt
/// it.
struct ProcessRun: Sendable {
    let ground: any ContainerGround
    let console: ExecConsole
    let wantsInput: Bool

    private static let greeting = "simulated shell of skep: help lists its commands\n"

    /// Runs a process to its end.
    ///
    /// - Returns: its exit code; `nil` when the client is gone, or nobody waits any longer.
    func code(of process: ShellProcess) async -> Int32? {
        let mailbox = Mailbox()
        let typing = Task {
            guard wantsInput else { return await mailbox.put(.inputEnded) }
            for await piece in console.connection.input { await mailbox.put(.typed(piece)) }
            await mailbox.put(.inputEnded)
        }
        defer { typing.cancel() }
        return await withTaskCancellationHandler {
            let code = await run(process, mailbox)
            // Who types more than was read waits no longer.
            await mailbox.close()
            return code
        } onCancel: {
            Task { await mailbox.close() }
        }
    }

    private func run(_ process: ShellProcess, _ mailbox: Mailbox) async -> Int32? {
        var state = State(process: process)
        var event: ShellProcess.Event? = .begin
        while true {
            // What is typed comes first, or an endless command could not be interrupted.
            if event == .woke, let letter = await mailbox.poll() {
                guard await take(letter, &state) else { return nil }
                continue
            }
            let next: ShellProcess.Event
            if event == nil || event == .woke, !state.events.isEmpty {
                next = state.events.removeFirst()
            } else if let event {
                next = event
            } else {
                guard let letter = await mailbox.next(), await take(letter, &state) else {
                    return nil
                }
                continue
            }
            let result = await ground.step(state.process, next)
            state.process = result.process
            if next == .begin, state.process.prompt != nil, console.isTerminal {
                guard await console.print(.out(Self.greeting)) else { return nil }
            }
            switch result.step {
            case .wrote(let output):
                guard await console.print(output) else { return nil }
                event = .woke
            case .asks(let question): event = .answered(await ground.answer(question))
            case .notFound: event = .woke
            case .ended(let code): return code
            case .reads: event = nil
            case .sleeps(let time):
                event = nil
                state.events.removeAll { $0 == .woke }
                await mailbox.setAlarm(after: time)
            }
        }
    }

    private struct State {
        var process: ShellProcess
        var line = TerminalLine()
        /// What the process is still to be told.
        var events: [ShellProcess.Event] = []
    }

    /// Takes in what has happened; `false` when the client is gone.
    private func take(_ letter: Mailbox.Letter, _ state: inout State) async -> Bool {
        switch letter {
        case .woke: state.events.append(.woke)
        case .inputEnded: state.events.append(.inputEnded)
        case .typed(let bytes):
            guard console.isTerminal else {
                state.events.append(.input(bytes))
                return true
            }
            for event in state.line.feed(bytes) {
                switch event {
                case .echo(let bytes):
                    guard await console.connection.write(bytes) else { return false }
                case .line(let line): state.events.append(.input(Array((line + "\n").utf8)))
                case .interrupt: state.events.append(.signal(2))
                case .end: state.events.append(.inputEnded)
                case .redraw(let line):
                    let clean = "\u{1B}[H\u{1B}[2J" + (state.process.prompt ?? "") + line
                    guard await console.connection.write(Array(clean.utf8)) else { return false }
                }
            }
        }
        return true
    }
}

/// What happens to a process, in order; who types too fast waits.
private actor Mailbox {
    enum Letter: Sendable {
        case typed([UInt8])
        case inputEnded
        case woke
    }

    private static let lettersMaximum = 16

    private var letters: [Letter] = []
    private var isClosed = false
    private var reader: CheckedContinuation<Void, Never>?
    private var writer: CheckedContinuation<Void, Never>?
    private var alarm: Task<Void, Never>?

    func put(_ letter: Letter) async {
        letters.append(letter)
        wake(&reader)
        if letters.count >= Self.lettersMaximum, !isClosed {
            await withCheckedContinuation { writer = $0 }
        }
    }

    /// The next letter, if there is one.
    func poll() -> Letter? {
        guard !letters.isEmpty else { return nil }
        defer { if letters.count < Self.lettersMaximum { wake(&writer) } }
        return letters.removeFirst()
    }

    /// Waits for the next letter; `nil` when it is closed.
    func next() async -> Letter? {
        while letters.isEmpty, !isClosed { await withCheckedContinuation { reader = $0 } }
        return isClosed ? nil : poll()
    }

    /// Puts a letter in after a time; an earlier alarm is forgotten.
    func setAlarm(after time: Duration) {
        alarm?.cancel()
        letters.removeAll { if case .woke = $0 { true } else { false } }
        alarm = Task {
            guard (try? await Task.sleep(for: time)) != nil, !Task.isCancelled else { return }
            ring()
        }
    }

    private func ring() {
        letters.append(.woke)
        wake(&reader)
    }

    func close() {
        isClosed = true
        alarm?.cancel()
        wake(&reader)
        wake(&writer)
    }

    private func wake(_ continuation: inout CheckedContinuation<Void, Never>?) {
        continuation?.resume()
        continuation = nil
    }
}
