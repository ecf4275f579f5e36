import Foundation
import TerminalKit

@testable import Console

/// Measures how the CPU time of every command grows with ten times the services.
extension Measurement {
    static let growth = [
        Measurement("growth-shell", runs: 1, needsProgram: true) { subject in
            try TimedCommands.shell.check(covers: shellCommands(subject))
            return try figures("shell", TimedCommands.shell, subject, timeInShell)
        },
        Measurement("growth-prompt", runs: 1, needsProgram: true) { subject in
            try TimedCommands.prompt.check(covers: CommandRegistry.all.map(\.name))
            return try figures("prompt", TimedCommands.prompt, subject, timeAtPrompt)
        },
    ]

    private static func figures(
        _ place: String,
        _ commands: TimedCommands,
        _ subject: BenchSubject,
        _ time: (TimedCommands.Row, UsedSwarm) throws -> Double
    ) throws -> [Figure] {
        let rows = commands.rows.prefix(Extent.few(commands.rows.count))
        let times = try (Extent.isQuick ? [6] : [30, 300]).map { count in
            let swarm = try UsedSwarm(services: count, subject)
            defer { swarm.close() }
            return try rows.map { row in
                let seconds = try time(row, swarm)
                // The whole run takes many minutes.
                BenchProgram.complain("\(count) services: \(row.line): \(Int(seconds * 1e3)) ms")
                return seconds
            }
        }
        return rows.indices.flatMap { index in
            let name = "growth-\(place)-\(rows[index].name)"
            let (small, large) = (times[0][index], times[times.count - 1][index])
            return [
                Figure("\(name)-cpu", large * 1e3, "ms"),
                Figure("\(name)-ratio", large / small, "x"),
            ]
        }
    }

    private static func shellCommands(_ subject: BenchSubject) throws -> [String] {
        struct Dump: Decodable { let command: Entry }
        struct Entry: Decodable {
            let commandName: String
            let shouldDisplay: Bool?
            let subcommands: [Entry]?

            var paths: [String] {
                (subcommands ?? []).filter { $0.shouldDisplay != false }.flatMap { next in
                    next.subcommands == nil
                        ? [next.commandName] : next.paths.map { "\(next.commandName) \($0)" }
                }
            }
        }
        let shell = EngineShell(socket: "/dev/null", fixture: try ProgramFixture(subject))
        let dump = try shell.run(subject.program, ["--experimental-dump-help"]).output
        return try JSONDecoder().decode(Dump.self, from: Data(dump.utf8)).command.paths
    }

    private static func timeInShell(_ row: TimedCommands.Row, on swarm: UsedSwarm) throws -> Double
    {
        if let setup = row.setup { try swarm.run(setup) }
        let start = ProcessUsage.childrenCPU
        try swarm.run(row.line, expecting: row.code)
        return ProcessUsage.childrenCPU - start
    }

    /// Times a command in a new console, up to its screen or its dialog.
    private static func timeAtPrompt(_ row: TimedCommands.Row, on swarm: UsedSwarm) throws -> Double
    {
        let (session, _) = try swarm.shell.fixture.start(["attach", "unix://" + swarm.shell.socket])
        defer { session.terminal.send(signal: SIGKILL) }
        try session.see("nodes 10/10 ready")
        if let setup = row.setup {
            try session.type(":\(setup)<enter>")
            _ = session.cpuWhenIdle()
        }
        try session.type(":\(row.line)")
        try session.see(":\(row.line)")
        let start = session.cpuWhenIdle()
        try session.type("<enter>")
        // The prompt stays open to show an error.
        try session.seeNo(":\(row.line)  ")
        return session.cpuWhenIdle() - start
    }
}

extension TerminalSession {
    /// Waits until the program has been nearly idle for a quarter of a second, and returns its CPU seconds.
    ///
    /// A view of running updates is never idle, so the wait ends after ten seconds.
    fileprivate func cpuWhenIdle() -> Double {
        let process = terminal.processID
        for _ in 0..<40 {
            let before = ProcessUsage.cpu(of: process)
            watch(for: .milliseconds(250))
            let after = ProcessUsage.cpu(of: process)
            // On a busy machine, the program or the engine in this process can be waiting for a core.
            let threads = [process, getpid()].map(ProcessUsage.runnableThreads)
            if after - before < 0.005, threads == [0, 1] { return after }
        }
        return ProcessUsage.cpu(of: process)
    }
}
