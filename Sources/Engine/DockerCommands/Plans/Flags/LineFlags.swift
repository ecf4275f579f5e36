import SwarmModel
import Basics

/// Parses the flag values of a command as the Docker CLI does.
struct LineFlags: Sendable {
    let line: Invocation

    init(_ line: Invocation) { self.line = line }

    func has(_ flag: String) -> Bool { line.has(flag) }
    func hasAny(_ flags: String...) -> Bool { flags.contains { line.has($0) } }
    func isOn(_ flag: String) -> Bool { line.isOn(flag) }
    func text(_ flag: String) -> String? { line.value(flag) }
    func texts(_ flag: String) -> [String] { line.values(flag) }

    /// Parses every value of a flag.
    func all<Value>(
        _ flag: String,
        _ read: (String) throws(InvalidValue) -> Value
    ) throws(DockerCommandError) -> [Value] {
        var found: [Value] = []
        for text in line.values(flag) {
            do throws(InvalidValue) {
                found.append(try read(text))
            } catch {
                throw DockerGrammar.rejection(
                    of: text,
                    for: flag,
                    in: line,
                    because: error.reason
                )
            }
        }
        return found
    }

    /// Returns the flag's last value, or `nil` if the flag was not specified.
    func last<Value>(
        _ flag: String,
        _ read: (String) throws(InvalidValue) -> Value
    ) throws(DockerCommandError) -> Value? {
        try all(flag, read).last
    }
}
