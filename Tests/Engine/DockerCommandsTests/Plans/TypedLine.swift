import SwarmModel

@testable import DockerCommands

/// Parses example commands with the Docker grammar.
enum TypedLine {
    static func read(_ line: String) throws(DockerCommandError) -> Invocation {
        let arguments = (try? CommandLineSplitter.split(line)) ?? []
        guard case .call(let call) = try DockerGrammar.read(arguments) else {
            throw DockerCommandError("a group has no plan: \(line)")
        }
        return call
    }
}
