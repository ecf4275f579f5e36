import Basics
import Compose
import Foundation
import SwarmModel

/// Returns the texts as the files `a.yml`, `b.yml` and so on, in the directory `/project`.
private func input(
    _ texts: [String],
    rules: StackRules,
    environment: [String: String],
    dotEnv: String?
) -> ComposeInput {
    ComposeInput(
        files: zip("abcdef", texts).map { SourceFile(path: "\($0).yml", text: $1) },
        rules: rules,
        environment: environment,
        dotEnv: dotEnv.map { SourceFile(path: ".env", text: $0) },
        projectDirectory: "/project"
    )
}

/// Loads the texts, by default with the rules of `docker stack deploy`.
func load(
    _ texts: String...,
    rules: StackRules = .stack,
    environment: [String: String] = [:],
    dotEnv: String? = nil,
    files: [String: String] = [:]
) throws(ComposeError) -> ComposeStack {
    let input = input(texts, rules: rules, environment: environment, dotEnv: dotEnv)
    return try ComposeLoader.load(input) { path throws(UnreadableFile) in
        guard let text = files[path] else {
            throw UnreadableFile(reason: "open \(path): no such file or directory")
        }
        return Array(text.utf8)
    }
}

/// Returns the single file that results from merging the texts as `docker compose` does.
func config(_ texts: String...) throws(ComposeError) -> String {
    try ComposeLoader.config(input(texts, rules: .compose, environment: [:], dotEnv: nil))
}

/// Returns the error message for the texts, or "it is accepted" if they load.
func rejection(
    _ texts: String...,
    rules: StackRules = .stack,
    environment: [String: String] = [:],
    files: [String: String] = [:]
) -> String {
    let input = input(texts, rules: rules, environment: environment, dotEnv: nil)
    do throws(ComposeError) {
        _ = try ComposeLoader.load(input) { path throws(UnreadableFile) in
            guard let text = files[path] else {
                throw UnreadableFile(reason: "open \(path): no such file or directory")
            }
            return Array(text.utf8)
        }
        return "it is accepted"
    } catch {
        return error.message
    }
}

/// Returns a file with a single service, `web`, that has an image and the given lines.
func service(_ lines: String, top: String = "") -> String {
    let indented = lines.split(separator: "\n", omittingEmptySubsequences: false)
    return "services:\n  web:\n    image: web:1\n"
        + indented.map { $0.isEmpty ? "" : "    \($0)" }.joined(separator: "\n") + "\n" + top
}

extension ComposeStack {
    /// Returns the spec of a service (`web` by default) without the stack labels.
    func spec(_ name: String = "web") -> ServiceSpec? {
        guard let index = services.firstIndex(where: { $0.name == name }),
            var spec = specs()?[index]
        else { return nil }
        spec.labels = spec.labels.filter { !$0.key.hasPrefix("com.docker.stack.") }
        let labels = spec.task.container.labels
        spec.task.container.labels = labels.filter { !$0.key.hasPrefix("com.docker.stack.") }
        return spec
    }

    var container: ContainerSpec? { spec()?.task.container }

    /// Returns the specs of all services.
    ///
    /// Referenced objects get their IDs on demand.
    func specs(of name: String = "s") -> [ServiceSpec]? {
        var resolver = StackResolver()
        var random = SeededGenerator(seed: 1)
        while true {
            do throws(ComposeError) {
                return try serviceSpecs(of: StackName(name), resolver: resolver)
            } catch {
                switch error {
                case .notFound(.network, let name, _):
                    resolver.networks[name] = NetworkID(using: &random)
                case .notFound(.config, let name, _):
                    resolver.configs[name] = ConfigID(using: &random)
                case .notFound(.secret, let name, _):
                    resolver.secrets[name] = SecretID(using: &random)
                default: return nil
                }
            }
        }
    }

    /// Returns all the requests that a deployment would send, as text.
    func sent() throws -> String {
        let requests = try requests(of: StackName("s")) { "id-of-\($0)" }
        return try requests.map { "\($0.path) \(try OrderedJSON.compact($0.body))" }
            .joined(separator: "\n")
    }
}

/// Reads files from the repository that contains the tests.
enum Repository {
    static func bytes(_ path: String) throws -> [UInt8] {
        let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .deletingLastPathComponent().deletingLastPathComponent()
            .deletingLastPathComponent()
        return Array(try Data(contentsOf: root.appendingPathComponent(path)))
    }

    /// Loads files from `stacks/`.
    static func stack(_ paths: [String], rules: StackRules = .stack) throws -> ComposeStack {
        try ComposeLoader.load(input(paths, rules)) { path throws(UnreadableFile) in
            guard let bytes = try? bytes(path) else { throw UnreadableFile(reason: "no such file") }
            return bytes
        }
    }

    static func input(_ paths: [String], _ rules: StackRules) throws -> ComposeInput {
        let files = try paths.map {
            SourceFile(path: "stacks/\($0)", bytes: try bytes("stacks/\($0)"))
        }
        return ComposeInput(files: files, rules: rules)
    }
}
