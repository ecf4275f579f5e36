import Foundation
import ProgramKit

/// The process of a shell step, and what the test has learned about it.
final class RunningStep {
    let step: ShellStep
    private let path: String
    private var process: ChildProcess?
    private var code: Int32?

    var dryRunCode: Int32?
    /// The warnings of the step's preview.
    var warnings: [TypedWarning] = []
    /// The writes to services and nodes that the engine accepted while it ran.
    var writeCount = 0
    /// The subject's image and its good releases when the step began.
    var before: (image: String, history: [String])?
    /// The step's goals, without those that a later command has replaced.
    var goals: [ClusterFact: String]
    /// Whether the web service already had the step's replica count when the step began.
    var keepsReplicas = false
    var hasReachedGoals = false
    var wasSuspended = false
    /// Whether another skep process ran at the same time.
    var hasRaced = false

    /// `path` is the prefix of the files for its output.
    init(_ step: ShellStep, path: String) {
        (self.step, self.path, goals) = (step, path, step.goals)
    }

    deinit {
        guard let process, code == nil else { return }
        send(SIGKILL)
        _ = process.wait()
    }

    func start(in shell: TestShell) throws {
        let null = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(null) }
        // bash replaces itself with a single command, so the exit code is that of the command.
        process = try ChildProcess.start(
            ["bash", "-c", "exec >\(path).out 2>\(path).err; \(step.command)"],
            environment: shell.environment,
            directory: shell.directory,
            streams: .init(input: null, output: null, errors: null)
        )
    }

    /// The exit code, or `nil` while the process runs or is suspended.
    var exitCode: Int32? {
        code = code ?? process?.exitCodeIfEnded()
        return code
    }

    /// Signals the process and its children, as a terminal does.
    func send(_ signal: Int32) {
        if let process, code == nil { kill(-process.id, signal) }
    }

    private func text(_ suffix: String) -> String {
        (try? String(contentsOfFile: path + suffix, encoding: .utf8)) ?? ""
    }

    var output: String { text(".err") + text(".out") }
    var lastError: String { String(text(".err").split(separator: "\n").last ?? "") }

    var standardOutput: String { text(".out") }

    /// Whether the step acts like docker, and has warned about this harm.
    ///
    /// The kind of the warning comes from the preview's JSON. These commands run with `-q`, so their
    /// stderr has only warnings and errors.
    func hasWarned(of check: GuaranteeViolation.Check, to service: ShopService) -> Bool {
        warnings.contains { $0.predicts(check, of: service.name) }
            && text(".err").contains(service.name)
    }
}
