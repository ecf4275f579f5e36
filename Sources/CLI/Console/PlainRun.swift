import Basics
import ClusterSession
import Console
import ConsoleLoop
import Glibc
import POSIX
import Procedures
import Reports

/// A `--plain` run, which prints events to stdout line by line.
struct PlainRun {
    let session: any ClusterSession

    /// Prints events until stdout is closed, the session ends or a termination signal arrives.
    ///
    /// - Returns: the write error, or `nil` if the run ended for another reason.
    func run() async -> RunError? {
        await withTaskGroup(of: RunError?.self) { group in
            group.addTask { await announce() }
            group.addTask {
                await Termination.wait()
                return nil
            }
            group.addTask {
                await StandardOutput.untilUnread()
                return nil
            }
            let failure = await group.next() ?? nil
            group.cancelAll()
            return failure
        }
    }

    private func announce() async -> RunError? {
        // A closed pipe is a normal way to end.
        signal(SIGPIPE, SIG_IGN)
        var lines = EventLines()
        var error = Self.write(lines.read(await session.snapshot(), at: .now))
        guard error == 0 else { return RunError(writing: error) }
        for await snapshot in await session.snapshots() {
            error = Self.write(lines.read(snapshot, at: .now))
            guard error == 0 else { return RunError(writing: error) }
        }
        return nil
    }

    /// Writes the lines, and returns 0 or an `errno` value.
    private static func write(_ lines: [SafeText]) -> Int32 {
        guard !lines.isEmpty else { return 0 }
        return StandardOutput.send(TerminalText(joining: lines.map { TerminalText($0) + "\n" }))
    }
}
