import Machines
import ContainerShell
import ServerAPI

/// The container that an exec runs in, which provides its files, clock and network.
protocol ContainerContext: Sendable {
    /// Runs one step of a process with the container's files and clock.
    func step(
        _ process: ShellProcess,
        _ event: ShellProcess.Event
    ) async -> (process: ShellProcess, step: ShellProcess.Step)

    func response(_ question: ShellQuestion) async -> ShellOutput

    /// Whether the simulated container can run a command with this name.
    func knows(_ word: String) async -> Bool

    /// Waits until the container's main process exits or the task is canceled.
    func end() async
}

/// Runs one command in a simulated container and streams its output to a client.
struct ExecRunner: Sendable {
    let context: any ContainerContext
    let ledger: ExecRegistry
    let exec: EngineExec
    let setting: ProcessSetting

    private static let killed: Int32 = 137
    /// The simulated startup time of a process.
    ///
    /// The delay is needed because docker-py loses data that arrives together with the response
    /// headers.
    private static let startTime = Duration.milliseconds(30)

    /// Runs the command to completion and records its exit code before the connection closes.
    ///
    /// - Returns: the exit code.
    @discardableResult
    func run(_ connection: RawConnection) async -> Int32 {
        let console = ExecConsole(connection: connection, isTerminal: exec.isTerminal)
        // A command ends when its container exits.
        let code = await withTaskGroup(of: Int32.self) { group in
            group.addTask { await self.code(console) }
            group.addTask {
                await context.end()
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
        let name = exec.arguments.first ?? ""
        guard await context.knows(name) else {
            let text =
                "OCI runtime exec failed: exec failed: unable to start container process: exec: "
                + "\"\(name)\": executable file not found in $PATH: unknown\n"
            await console.print(.out(text))
            return 126
        }
        let run = ProcessRun(
            context: context,
            console: console,
            wantsInput: exec.wantsInput || exec.isTerminal
        )
        return await run.code(of: ShellProcess(arguments: exec.arguments, setting: setting))
            ?? Self.killed
    }
}

/// The destination of a command's output: raw for a terminal, otherwise in frames.
struct ExecConsole: Sendable {
    let connection: RawConnection
    let isTerminal: Bool

    /// Prints output.
    ///
    /// Returns `false` if the client has disconnected.
    @discardableResult
    func print(_ output: ShellOutput) async -> Bool {
        for (stream, bytes) in [(UInt8(1), output.out), (2, output.error)] where !bytes.isEmpty {
            let piece = isTerminal ? Self.cooked(bytes) : StreamFrame.bytes(stream, bytes)
            guard await connection.write(piece) else { return false }
        }
        return true
    }

    /// Inserts the carriage return that a terminal needs before each newline.
    private static func cooked(_ bytes: [UInt8]) -> [UInt8] {
        bytes.flatMap { $0 == 0x0A ? [0x0D, 0x0A] : [$0] }
    }
}
