import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Gives each docker command in the list of keys to the installed docker CLI.
@Suite(.optIn(.system)) struct KeysPageCommandTests {
    @Test func `docker's parser accepts every docker command in the list of keys`() async throws {
        let page = URL(filePath: #filePath).appending(path: "../../../../docs/reference/keys.md")
        let text = try String(contentsOf: page.standardized, encoding: .utf8)
        let lines = text.matches(of: /`docker ([a-z][^`]*)`/).map { String($0.1) }
        #expect(lines.count > 100)
        for line in Set(lines).sorted() { #expect(try await isAccepted(line), "docker \(line)") }
    }

    @Test(arguments: ["swarm inspect", "inspect --pretty NAME", "servise ls"])
    func `an unknown command or option is not accepted`(line: String) async throws {
        #expect(try await !isAccepted(line))
    }

    /// With `--help`, docker parses the options, runs nothing, and names the command that it found.
    private func isAccepted(_ line: String) async throws -> Bool {
        // The first of two alternatives stands for both.
        let words = line.replacing(/\\\|\w+/, with: "").matches(of: /'[^']*'|\S+/).map {
            String($0.0)
        }
        let names = words.prefix(2).prefix { $0.first?.isLowercase == true }
        let arguments = ["docker"] + names + ["--help"] + words.dropFirst(names.count)
        let result = try await Command(Array(arguments)).run()
        let isGroup = result.output.contains(/Usage: .* COMMAND\n/)
        // A placeholder such as N is not a valid value, but its option exists.
        return (result.code == 0 && !isGroup) || result.errors.contains("invalid argument")
    }
}
