import Foundation
import ProgramKit
import Testing

/// A command without a screen on a real swarm, and what must come of it.
struct ScriptDay: Sendable {
    /// A line of shell, in which `skep` speaks to the first manager.
    let line: String
    /// How the line ends.
    var code: Int32 = 0
    /// What standard error says, among other things.
    var says: [String] = []
    /// What docker is asked afterwards, and has to answer.
    var question = ""
    var answer = ""
    /// Whether the answer is awaited: after a loss of power docker counts replaced tasks as running
    /// until their nodes have reported again.
    var isEventual = false

    /// Runs the line, and asks docker how the swarm is.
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
