import ContainerShell
import EngineAPI

/// What a command in a container meets outside of itself.
protocol ContainerGround: Sendable {
    /// Lets a process go one step on, with the container's files and its time.
    func step(
        _ process: ShellProcess,
        _ event: ShellProcess.Event
    ) async -> (process: ShellProcess, step: ShellProcess.Step)

    func answer(_ question: ShellQuestion) async -> ShellOutput

    /// Whether a command could begin with such a word.
    func knows(_ word: String) async -> Bool

    /// Returns when the container's first process has ended, or nobody waits for that any longer.
    func end() async
}

/// Runs one command in a simulated container, for a client that reads what it prints.
struct ExecRunner: Sendable {
    let ground: any ContainerGround
    let ledger: ExecRegistry
    let exec: ExecRegistry.Exec
    let setting: ProcessSetting

    private static let killed: Int32 = 137
    /// How long a process takes to begin.
    ///
    /// A real one takes longer, and clients have come to need it: docker-py loses what it reads together
    /// with the head of the answer.
    private static let startTime = Duration.milliseconds(30)

    /// Runs to the end; the exit code is known before the connection is closed.
    ///
    /// - Returns: the exit code.
    @discardableResult
    func run(_ connection: RawConnection) async -> Int32 {
        let console = ExecConsole(connection: connection, isTerminal: exec.isTerminal)
        // Whatever runs in a container ends with it.
        let code = await withTaskGroup(of: Int32.self) { group in
            group.addTask { await self.code(console) }
            group.addTask {
                await ground.end()
                return Self.killed
            }
            let first = await group.next() ?? Self.killed
            group.cancelAll()
            return first
        }
        await ledger.end(exec.id, code: code)
        return code
    }

    private func code(_ console: ExecConsole) async -> Int32 {
        guard (try? await Task.sleep(for: Self.startTime)) != nil else { return Self.killed }
        let name = exec.words.first ?? ""
        guard await ground.knows(name) else {
            let text =
                "OCI runtime exec failed: exec failed: unable to start container process: exec: "
                + "\"\(name)\": executable file not found in $PATH: unknown\n"
            await console.print(.out(text))
            return 126
        }
        let run = ProcessRun(
            ground: ground,
            console: console,
            wantsInput: exec.wantsInput || exec.isTerminal
        )
        return await run.code(of: ShellProcess(words: exec.words, setting: setting)) ?? Self.killed
    }
}

/// Where a command's output goes: to a terminal as it is, else in frames.
struct ExecConsole: Sendable {
    let connection: RawConnection
    let isTerminal: Bool

    /// Prints; `false` when the client is gone.
    @discardableResult
    func print(_ output: ShellOutput) async -> Bool {
        for (stream, bytes) in [(UInt8(1), output.out), (2, output.error)] where !bytes.isEmpty {
            let piece = isTerminal ? Self.cooked(bytes) : StreamFrame.bytes(stream, bytes)
            guard await connection.write(piece) else { return false }
        }
        return true
    }

    /// A terminal needs a return before each line end.
    private static func cooked(_ bytes: [UInt8]) -> [UInt8] {
        bytes.flatMap { $0 == 0x0A ? [0x0D, 0x0A] : [$0] }
    }
}
