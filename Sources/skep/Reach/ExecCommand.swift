import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import DockerCommands
import EngineAPI
import EngineClient
import FoundationEssentials
import Glibc
import Reach
import SwarmModel
import SwarmStore
import Synchronization

/// `skep exec`: a command in a task's container, on whatever node that runs.
struct ExecCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exec",
        abstract: "Run a command in a task's container, on whatever node it runs.",
        discussion: """
            Takes what docker exec takes, and ends with the command's own exit code. The node's engine is \
            reached as skep reach says. Of a service, the first running task is meant.
            """
    )

    @Flag(name: .shortAndLong, help: "Keep standard input open.")
    var interactive = false

    @Flag(name: .shortAndLong, help: "Give the command a terminal.")
    var tty = false

    @Flag(name: .shortAndLong, help: "Run it in the background.")
    var detach = false

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp("Name or id of the user.", valueName: "name|uid[:group|gid]")
    )
    var user = ""

    @Option(name: .shortAndLong, help: ArgumentHelp("Where it runs.", valueName: "dir"))
    var workdir = ""

    @Option(
        name: .shortAndLong,
        parsing: .unconditionalSingleValue,
        help: ArgumentHelp("An environment variable.", valueName: "name[=value]")
    )
    var env: [String] = []

    @Option(
        name: .customLong("env-file"),
        help: ArgumentHelp("Environment variables, one a line.", valueName: "file"),
        completion: .file()
    )
    var envFiles: [String] = []

    @Flag(help: "Give it extended privileges.")
    var privileged = false

    @Option(
        name: .customLong("detach-keys"),
        help: ArgumentHelp("The keys that leave it running.", valueName: "keys")
    )
    var detachKeys = ""

    @Argument(help: ArgumentHelp("A task such as web.3, or a service.", valueName: "task|service"))
    var name: String

    @Argument(help: ArgumentHelp("The command with its arguments.", valueName: "command"))
    var command: [String]

    @OptionGroup var target: TargetOptions

    func run() async throws {
        let keys: DetachKeys
        do throws(EngineError) {
            keys = try DetachKeys(detachKeys)
        } catch {
            throw Failure("invalid detach keys (\(detachKeys))")
        }
        if interactive, tty, !detach, isatty(STDIN_FILENO) == 0 {
            throw Failure(
                "cannot attach stdin to a TTY-enabled container because stdin is not a terminal"
            )
        }
        let status = Mutex<Int32>(0)
        try await ScriptRun(target: target, progress: ProgressLine(), onlyReads: true).run {
            session in
            let snapshot = await session.snapshot()
            let wish = try wish(in: snapshot.store)
            let task = try TaskChoice(name, in: snapshot, at: .current).task
            let engines = NodeEngines.ofUser(session)
            do {
                let container = try await engines.container(of: task)
                let code = try await ExecRun(wish: wish, keys: keys).run(container)
                status.withLock { $0 = code }
            } catch {
                await engines.close()
                throw error
            }
            await engines.close()
            return .done
        }
        let code = status.withLock { $0 }
        if code != 0 { throw ExitCode(code) }
    }

    private func wish(in store: Store) throws(Failure) -> ExecWish {
        let environment = ProcessInfo.processInfo.environment
        let caller = CallerEnvironment(store: store) { path throws(CommandFailure) in
            guard let data = FileManager.default.contents(atPath: path) else {
                throw CommandFailure("open \(path): no such file or directory")
            }
            return Array(data)
        } variable: {
            environment[$0]
        }
        var wish = ExecWish(command)
        do throws(CommandFailure) {
            wish.environment = try caller.variables(files: envFiles, given: env)
        } catch {
            throw Failure(error.message)
        }
        (wish.user, wish.folder, wish.isPrivileged) = (user, workdir, privileged)
        (wish.hasTerminal, wish.takesInput, wish.isDetached) = (tty, interactive, detach)
        return wish
    }
}

extension ExecCommand {
    /// Flags whose value is the next word.
    private static let valued: Set<String> = [
        "--user", "--workdir", "--env", "--env-file", "--detach-keys", "--host", "--context",
        "--state", "--speed", "--seed",
    ]
    private static let valuedLetters: Set<Character> = ["u", "w", "e", "H"]

    /// The program's arguments, in which what follows the task is the command's alone.
    ///
    /// Else skep would take flags that are meant for the command, as docker does not.
    static func separated(_ arguments: [String]) -> [String] {
        guard arguments.first == configuration.commandName else { return arguments }
        var index = 1
        while index < arguments.count, arguments[index].hasPrefix("-"), arguments[index] != "-" {
            let word = arguments[index]
            if word == "--" { return arguments }
            if word.hasPrefix("--") {
                index += valued.contains(word) ? 2 : 1
            } else {
                let letter = word.dropFirst().firstIndex { valuedLetters.contains($0) }
                let isLast = letter.map { word.index(after: $0) == word.endIndex } ?? false
                index += isLast ? 2 : 1
            }
        }
        guard index < arguments.count else { return arguments }
        var rest = Array(arguments[index...])
        // Other tools want it there.
        if rest.count > 1, rest[1] == "--" { rest.remove(at: 1) }
        return arguments[..<index] + ["--"] + rest
    }
}
