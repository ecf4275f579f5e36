import Foundation
import ProgramKit
import Testing

/// A non-interactive command on a real swarm, and its expected result.
struct ScriptDay: Sendable {
    /// A shell command in which `skep` connects to the first manager.
    let line: String
    /// The expected exit code.
    var code: Int32 = 0
    /// Texts that stderr must contain.
    var messages: [String] = []
    /// A Docker command to run afterward, and its expected output.
    var question = ""
    var response = ""
    /// Whether to poll for the output.
    ///
    /// After a power failure, Docker counts replaced tasks as running until their nodes report
    /// again.
    var isEventual = false

    /// Runs the command and checks the swarm's state with Docker.
    func pass(on engine: RealEngine) async throws {
        let reported = try await engine.shell(line)
        #expect(reported.code == code, "\(line)\n\(reported.errors)\(reported.output)")
        for message in messages {
            #expect(
                reported.errors.contains(message),
                "\(line)\n\(reported.errors)\(reported.output)"
            )
        }
        guard !question.isEmpty else { return }
        if isEventual {
            return try await engine.awaited(response) {
                let found = try await engine.docker(question)
                return found.trimmingCharacters(in: .whitespacesAndNewlines) == response ? () : nil
            }
        }
        let found = try await engine.docker(question)
        #expect(found.trimmingCharacters(in: .whitespacesAndNewlines) == response, "\(line)")
    }
}
