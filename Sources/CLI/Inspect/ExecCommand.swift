import ArgumentParser
import Basics
import ClusterSession
import DockerCommands
import EngineClient
import FoundationEssentials
import Glibc
import Grammar
import NodeAccess
import POSIX
import Procedures
import Reports
import ServerAPI
import SwarmModel
import SwarmStore
import Synchronization

/// `skep exec`: runs a command in a task's container on any node.
struct ExecCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exec",
        abstract: "Run a command in a task's container on any node.",
        discussion: """
            Accepts the same options as `docker exec` and exits with the command's exit code. \
            For a service, it uses the first running task. Run `skep access` to see how skep \
            connects to each node's engine. Without a quorum, it finds only the containers on \
            the manager that it connects to.

            Examples:
              skep exec -it web.3 sh
              skep exec shop_web df -h /data
              skep exec -u root -e DEBUG=1 web.1 env
            """
    )

    @Flag(name: .shortAndLong, help: "Keep stdin open.")
    var interactive = false

    @Flag(name: .shortAndLong, help: "Allocate a pseudo-TTY.")
    var tty = false

    @Flag(name: .shortAndLong, help: "Run the command in the background.")
    var detach = false

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "Username or UID. (default: the container's user)",
            valueName: "name|uid[:group|gid]"
        )
    )
    var user = ""

    @Option(
        name: .shortAndLong,
        help: ArgumentHelp(
            "Working directory inside the container. (default: the container's)",
            valueName: "dir"
        )
    )
    var workdir = ""

    @Option(
        name: .shortAndLong,
        parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "Set an environment variable. Can be repeated.",
            valueName: "name[=value]"
        )
    )
    var env: [String] = []

    @Option(
        name: .customLong("env-file"),
        help: ArgumentHelp(
            "Read environment variables from a file. Can be repeated.",
            valueName: "file"
        ),
        completion: .file()
    )
    var envFiles: [String] = []

    @Flag(help: "Give extended privileges to the command.")
    var privileged = false

    @Option(
        name: .customLong("detach-keys"),
        help: ArgumentHelp(
            "Key sequence for detaching from the command. (default: ctrl-p,ctrl-q)",
            valueName: "keys"
        )
    )
    var detachKeys = ""

    @Argument(
        help: ArgumentHelp("Task, such as web.3, or service.", valueName: "task|service"),
        completion: .services
    )
    var name: String

    @Argument(help: ArgumentHelp("Command to run, with its arguments.", valueName: "command"))
    var command: [String]

    @OptionGroup var target: TargetOptions

    func run() async throws {
        let keys: DetachKeys
        do throws(EngineError) {
            keys = try DetachKeys(detachKeys)
        } catch {
            throw RunError("invalid detach keys (\(detachKeys))")
        }
        if interactive, tty, !detach, isatty(STDIN_FILENO) == 0 {
            throw RunError(
                "cannot attach stdin to a TTY-enabled container because stdin is not a terminal"
            )
        }
        let status = Mutex<Int32>(0)
        let progress = ProgressLine()
        var run = ScriptRun(target: target, progress: progress, onlyReads: true)
        run.withoutLeader = { report in
            report.warn(progress)
            let options = try options()
            let gate = target.readOnly.gate(for: report.target.name)
            let (engine, id, task) = try await report.container(name, gate: gate)
            progress.warn("skep: using \(task) on \(report.name)")
            do {
                let code = try await ExecRun(options: options, keys: keys).run((engine, id))
                status.withLock { $0 = code }
            } catch {
                await engine.close()
                throw error
            }
            await engine.close()
            return .done
        }
        try await run.run { session in
            let snapshot = await session.snapshot()
            let options = try options()
            let task = try TaskChoice(name, in: snapshot, at: .now).id
            try await NodeEngines.using(session) { engines in
                let container = try await engines.container(of: task)
                let code = try await ExecRun(options: options, keys: keys).run(container)
                status.withLock { $0 = code }
            }
            return .done
        }
        let code = status.withLock { $0 }
        if code != 0 { throw ExitCode(code) }
    }

    private func options() throws(RunError) -> ExecOptions {
        // Environment variables do not depend on the cluster.
        var generator = SeededGenerator(seed: 0)
        let store = Store(cluster: Cluster(id: ClusterID(using: &generator)))
        let environment = ProcessInfo.processInfo.environment
        let caller = CallerEnvironment(store: store) { path throws(DockerCommandError) in
            do throws(InputFile.ReadError) {
                return try InputFile.read(path, limit: InputFile.textLimit)
            } catch {
                throw DockerCommandError(error.description)
            }
        } variable: {
            environment[$0]
        }
        var options = ExecOptions(command)
        do throws(DockerCommandError) {
            options.environment = try caller.variables(files: envFiles, given: env)
        } catch {
            throw RunError(error.message)
        }
        options.user = user
        options.directory = workdir
        options.isPrivileged = privileged
        options.hasTerminal = tty
        options.takesInput = interactive
        options.isDetached = detach
        return options
    }
}

extension ExecCommand {
    /// Options whose value is the next argument.
    private static let valued: Set<String> = [
        "--user", "--workdir", "--env", "--env-file", "--detach-keys", "--host", "--context",
        "--state", "--speed", "--seed",
    ]
    private static let valuedLetters: Set<Character> = ["u", "w", "e", "H"]

    /// Inserts `--` before the task name, so that all later arguments are passed to the command.
    ///
    /// Otherwise skep, unlike Docker, would parse flags that are meant for the command.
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
        // Accept `--` after the task name, because other tools require it there.
        if rest.count > 1, rest[1] == "--" { rest.remove(at: 1) }
        return arguments[..<index] + ["--"] + rest
    }
}
