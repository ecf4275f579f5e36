import Basics
import Cells
import ClusterSession
import Console
import Curses
import EngineClient
import FoundationEssentials
import NodeAccess
import NodeCalls
import SwarmModel
import Synchronization

// Hands the terminal to an editor or a container command, and restores it afterward.
extension SystemEnvironment {
    func edit(_ text: String, named name: String) async -> Result<String, EngineError> {
        guard let screen else {
            return .failure(
                EngineError(status: 501, message: "cannot open an editor without a terminal")
            )
        }
        guard let directory = PrivateDirectory.make(for: "edit") else {
            return .failure(
                EngineError(status: 500, message: "cannot create a temporary directory")
            )
        }
        let path = directory + "/" + name
        defer { try? FileManager.default.removeItem(atPath: directory) }
        guard (try? text.write(toFile: path, atomically: false, encoding: .utf8)) != nil else {
            return .failure(EngineError(status: 500, message: "cannot write \(path)"))
        }
        let environment = ProcessInfo.processInfo.environment
        let editor = environment["VISUAL"] ?? environment["EDITOR"] ?? "vi"
        let code = ExitStatus()
        // The editor variable can include options, so let the shell parse it.
        await screen.runOutside { code.set(Foreground.run(editor + " \"$1\"", path)) }
        guard code.value == 0 else {
            // A shell exits with 127 if it cannot find a command.
            let message =
                code.value == 127
                ? "the editor \(editor) is not installed: set VISUAL or EDITOR to another one"
                : "\(editor) exited with code \(code.value), so no changes were applied"
            return .failure(EngineError(status: 500, message: message))
        }
        guard let data = FileManager.default.contents(atPath: path) else {
            return .failure(EngineError(status: 500, message: "\(path) no longer exists"))
        }
        return .success(String(decoding: data, as: UTF8.self))
    }

    func openTerminal(in task: TaskID, command: [String], end: String?) async -> EngineError? {
        guard let screen else {
            return EngineError(status: 501, message: "no terminal is available")
        }
        // Reattach to a detached shell with the same task and command.
        if end == nil, let left = shells.take(where: { $0.task == task && $0.command == command }) {
            await look(at: left, isReturn: true)
            return nil
        }
        let size = screen.size
        let extent = TerminalExtent(columns: size.columns, rows: size.rows)
        do throws(EngineError) {
            let container = try await engines.container(of: task)
            let terminal = try await container.engine.openTerminal(
                in: container.id,
                command: command,
                size: extent
            )
            let shell = DetachedExec(number: shells.number(), task: task, command: command)
            let start = ContinuousClock.now
            let kept = DetachableTerminal(terminal) { [shells] in shells.forget(shell.number) }
            await look(at: .init(shell: shell, terminal: kept), end: end)
            guard end == nil, kept.hasEnded, .now - start < Self.blink else { return nil }
            let code = try? await terminal.exitCode()
            return code == 126 || code == 127 ? Self.noShell(command[0]) : nil
        } catch {
            return error
        }
    }

    /// A command that exits within this time is assumed to have ended before the user could type.
    private static let blink = Duration.milliseconds(700)

    private static func noShell(_ name: String) -> EngineError {
        EngineError(
            status: 409,
            message: "this container has no \(name): use :exec TASK COMMAND to run another command"
        )
    }

    /// Reattaches to a detached command.
    func comeBack(toShell number: Int) async {
        guard let left = shells.take(where: { $0.number == number }) else { return }
        await look(at: left, isReturn: true)
    }

    /// Attaches the terminal to a command until it exits or the user detaches.
    private func look(
        at entry: DetachedExecs.Entry,
        isReturn: Bool = false,
        end: String? = nil
    ) async {
        guard let screen else { return }
        let size = screen.size
        var relay = TerminalRelay(
            shell: entry.terminal,
            size: TerminalExtent(columns: size.columns, rows: size.rows)
        )
        relay.isReturn = isReturn
        let outcome = Mutex(TerminalRelay.End.ended)
        await screen.runOutside { [relay] in
            let how = relay.run(end: end)
            outcome.withLock { $0 = how }
        }
        switch outcome.withLock({ $0 }) {
        case .left: shells.keep(entry)
        case .ended: await entry.terminal.terminal.close()
        }
    }
}
