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
    var says: [String] = []
    /// A Docker command to run afterward, and its expected output.
    var question = ""
    var answer = ""
    /// Whether to poll for the output.
    ///
    /// After a power failure, Docker counts replaced tasks as running until their nodes report
    /// again.
    var isEventual = false

    /// Runs the command and checks the swarm's state with Docker.
    func pass(on engine: RealEngine) async throws {
        let told = try await engine.shell(line)
        #expect(told.code == code, "\(line)\n\(told.errors)\(told.output)")
        for words in says {
            #expect(told.errors.contains(words), "\(line)\n\(told.errors)\(told.output)")
        }
        guard !question.isEmpty else { return }
        if isEventual {
            return try await engine.awaited(answer) {
                let found = try await engine.docker(question)
                return found.trimmingCharacters(in: .whitespacesAndNewlines) == answer ? () : nil
            }
        }
        let found = try await engine.docker(question)
        #expect(found.trimmingCharacters(in: .whitespacesAndNewlines) == answer, "\(line)")
    }
}
