import Foundation

/// A set of stack files and the variables used to interpolate them.
struct StackCase: Sendable {
    let name: String
    let files: [String]
    let environment: [String: String]

    /// The cases from the stack file tests: `NAME.yaml`, `NAME.over1.yaml` and so on, and
    /// `NAME.env`.
    ///
    /// `SKEP_STACK_CASES` names a directory of other cases. Each case is a subdirectory with
    /// `stack.yaml`, `over*.yaml` and `env`.
    static let all: [StackCase] = {
        let manager = FileManager.default
        if let directory = ProcessInfo.processInfo.environment["SKEP_STACK_CASES"] {
            return manager.sorted(directory).compactMap { name in
                let own = "\(directory)/\(name)"
                let others = manager.sorted(own).filter { $0.hasPrefix("over") }
                guard manager.fileExists(atPath: own + "/stack.yaml") else { return nil }
                return StackCase(
                    name: name,
                    files: (["stack.yaml"] + others).map { "\(own)/\($0)" },
                    variables: own + "/env"
                )
            }
        }
        let directory = ShellRun.root.appending(path: "Tests/Engine/ComposeTests/Cases").path
        let files = manager.sorted(directory).filter { $0.hasSuffix(".yaml") }
        return files.filter { !$0.contains(".over") }.map { file in
            let name = String(file.dropLast(".yaml".count))
            let others = files.filter { $0.hasPrefix(name + ".over") }
            return StackCase(
                name: name,
                files: ([file] + others).map { "\(directory)/\($0)" },
                variables: "\(directory)/\(name).env"
            )
        }
    }()

    private init(name: String, files: [String], variables: String) {
        self.name = name
        self.files = files
        var environment = Lab.environment
        let text = (try? String(contentsOfFile: variables, encoding: .utf8)) ?? ""
        for line in text.split(separator: "\n") {
            guard let separator = line.firstIndex(of: "=") else { continue }
            environment[String(line[..<separator])] = String(line[line.index(after: separator)...])
        }
        self.environment = environment
    }
}

extension FileManager {
    fileprivate func sorted(_ directory: String) -> [String] {
        ((try? contentsOfDirectory(atPath: directory)) ?? []).sorted()
    }
}
