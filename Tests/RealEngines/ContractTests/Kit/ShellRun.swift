import Foundation
import ProgramKit

/// A command's combined stdout and stderr, and its exit code.
struct ShellResponse: Sendable {
    let text: String
    let code: Int32

    /// The text to compare, which includes the exit code only on failure.
    var whole: String { code == 0 ? text : text + "\n[exit \(code)]" }
}

/// Runs shell commands with `docker` pointed at an engine.
enum ShellRun {
    /// The project's root directory, which contains the stacks.
    static let root = URL(filePath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()

    /// Runs a command with a one-minute timeout.
    static func run(_ line: String, environment: [String: String]) async throws -> ShellResponse {
        let result = try await Command(
            ["sh", "-c", line],
            environment: environment,
            directory: root.path
        ).runMerged()
        return ShellResponse(text: result.output, code: result.code)
    }
}
