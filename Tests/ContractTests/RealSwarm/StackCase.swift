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
        if let folder = ProcessInfo.processInfo.environment["SKEP_STACK_CASES"] {
            return manager.sorted(folder).compactMap { name in
                let own = "\(folder)/\(name)"
                let others = manager.sorted(own).filter { $0.hasPrefix("over") }
                guard manager.fileExists(atPath: own + "/stack.yaml") else { return nil }
                return StackCase(
                    name: name,
                    files: (["stack.yaml"] + others).map { "\(own)/\($0)" },
                    variables: own + "/env"
                )
            }
        }
        let folder = ShellRun.root.appending(path: "Tests/ComposeTests/Cases").path
        let files = manager.sorted(folder).filter { $0.hasSuffix(".yaml") }
        return files.filter { !$0.contains(".over") }.map { file in
            let name = String(file.dropLast(".yaml".count))
            let others = files.filter { $0.hasPrefix(name + ".over") }
            return StackCase(
                name: name,
                files: ([file] + others).map { "\(folder)/\($0)" },
                variables: "\(folder)/\(name).env"
            )
        }
    }()

    private init(name: String, files: [String], variables: String) {
        self.name = name
        self.files = files
        var environment = Lab.environment
        let text = (try? String(contentsOfFile: variables, encoding: .utf8)) ?? ""
        for line in text.split(separator: "\n") {
            guard let sign = line.firstIndex(of: "=") else { continue }
            environment[String(line[..<sign])] = String(line[line.index(after: sign)...])
        }
        self.environment = environment
    }
}

extension FileManager {
    fileprivate func sorted(_ folder: String) -> [String] {
        ((try? contentsOfDirectory(atPath: folder)) ?? []).sorted()
    }
}
