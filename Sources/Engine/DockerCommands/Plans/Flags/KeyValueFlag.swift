import SwarmModel

/// Parses `KEY=VALUE` flags such as labels and variables, where the value is optional.
enum KeyValueFlag {
    /// - Source: docker/cli `opts/opts.go`: `ValidateLabel`.
    static func label(_ text: String) throws(InvalidValue) -> String {
        let key = CommaFields.pair(text).key.drop { $0 == " " || $0 == "\t" }
        if key.isEmpty { throw InvalidValue("invalid label '\(text)': empty name") }
        if key.contains(where: { $0 == " " || $0 == "\t" }) {
            throw InvalidValue("label '\(key)' contains whitespaces")
        }
        return text
    }

    /// Parses a variable.
    ///
    /// A variable without a value takes its value from the caller's environment.
    ///
    /// - Source: docker/cli `opts/env.go`: `ValidateEnv`.
    static func variable(
        _ text: String,
        in caller: CallerEnvironment
    ) throws(InvalidValue) -> String {
        let (key, value) = CommaFields.pair(text)
        if key.isEmpty { throw InvalidValue("invalid environment variable: \(text)") }
        if value == nil, let known = caller.variable(key) { return "\(key)=\(known)" }
        return text
    }
}

/// Parses an environment file with one variable per line.
///
/// - Source: docker/cli `pkg/kvfile/kvfile.go`.
enum VariablesFile {
    static func read(
        _ path: String,
        in caller: CallerEnvironment
    ) throws(DockerCommandError) -> [String] {
        var bytes = try caller.file(path)[...]
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { bytes = bytes.dropFirst(3) }
        var found: [String] = []
        let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        for (index, raw) in lines.enumerated() {
            let ended = raw.last == UInt8(ascii: "\r") ? raw.dropLast() : raw
            guard let text = String(validating: ended, as: UTF8.self) else {
                let shown = ended.map { "\($0)" }.joined(separator: " ")
                throw failure(path, "invalid utf8 bytes at line \(index + 1): [\(shown)]")
            }
            let line = String(text.drop(while: \.isWhitespace))
            if line.isEmpty || line.hasPrefix("#") { continue }
            let (key, value) = CommaFields.pair(line)
            if key.isEmpty { throw failure(path, "no variable name on line '\(line)'") }
            if key.contains(where: { $0 == " " || $0 == "\t" }) {
                throw failure(path, "variable '\(key)' contains whitespaces")
            }
            if value != nil {
                found.append(line)
            } else if let known = caller.variable(line) {
                found.append("\(key)=\(known)")
            }
        }
        return found
    }

    private static func failure(_ path: String, _ reason: String) -> DockerCommandError {
        DockerCommandError("invalid env file (\(path)): \(reason)")
    }
}
