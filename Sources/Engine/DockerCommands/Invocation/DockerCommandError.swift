import SwarmModel

/// A failure of a docker command, with Docker's message and exit code.
package struct DockerCommandError: Error, Hashable, Sendable {
    /// The text for stderr, without a trailing newline.
    package let message: String
    package let status: Int32

    package init(_ message: String, status: Int32 = 1) {
        self.message = message
        self.status = status
    }

    /// The failure for a command that the user declined to confirm.
    package static let notDone = DockerCommandError("canceled", status: 130)
}

extension DockerCommandError {
    /// Wraps an engine error as the Docker CLI reports it.
    init(fromDaemon error: EngineError) { self.init(error.asPrinted) }
}

extension EngineError {
    /// The error as the Docker CLI prints it.
    var asPrinted: String { "Error response from daemon: \(message)" }
}

extension ShellRun.Outcome {
    /// Creates the outcome of a command that failed, after any partial output.
    init(_ failure: DockerCommandError, after output: String = "") {
        self.init(output: output, errors: failure.message + "\n", status: failure.status)
    }
}
