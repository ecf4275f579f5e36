import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

/// One command from an example table, with its result.
struct DockerExample: Sendable, CustomTestStringConvertible {
    enum Result: Hashable, Sendable {
        /// The difference between the new spec and the previous spec.
        case spec(JSONValue)
        case failure(DockerCommandError)
        /// Docker sends the request, and the managers reject it.
        case managersRefuse
    }

    let line: String
    let result: Result

    var testDescription: String { line }

    /// Parses a table of ``DockerExamples``.
    static func all(_ table: String) -> [DockerExample] {
        var texts: [String] = []
        for line in table.split(separator: "\n") {
            if line.hasPrefix("  "), let last = texts.popLast() {
                texts.append(last + line.dropFirst(2))
            } else {
                texts.append(String(line))
            }
        }
        return stride(from: 0, to: texts.count - 1, by: 2).map { index in
            DockerExample(line: String(texts[index].dropFirst(2)), result: result(texts[index + 1]))
        }
    }

    private static func result(_ text: String) -> Result {
        if text.hasPrefix("?") { return .managersRefuse }
        if text.hasPrefix("!") {
            let parts = text.split(separator: " ", maxSplits: 2)
            return .failure(DockerCommandError(String(parts[2]), status: Int32(parts[1]) ?? 0))
        }
        return .spec((try? JSONValue(bytes: Array(text.utf8))) ?? .null)
    }
}

extension JSONValue {
    /// Returns the value with a merge patch applied.
    ///
    /// A `null` member in the patch removes that key.
    func patched(by patch: JSONValue) -> JSONValue {
        guard case .object(let changes) = patch else { return patch }
        var result = self
        if case .object = result {} else { result = .object([]) }
        for change in changes {
            let isGone = change.value == .null
            let old = result[change.key] ?? .null
            result[change.key] = isGone ? nil : old.patched(by: change.value)
        }
        return result
    }

    /// Returns a canonical one-line form, which is identical for equivalent values.
    func text() throws -> String { try OrderedJSON.compact(sorted) }

    /// The value with object members sorted, and also the lists that Docker returns in arbitrary
    /// order.
    private var sorted: JSONValue {
        switch self {
        case .object(let members):
            let anyOrder = ["Env", "Secrets", "Configs", "GenericResources"]
            return .object(
                members.map { member in
                    var value = member.value.sorted
                    if anyOrder.contains(member.key), case .array(let elements) = value {
                        value = .array(elements.sorted { "\($0)" < "\($1)" })
                    }
                    return Member(key: member.key, value: value)
                }
                .sorted { $0.key < $1.key }
            )
        case .array(let elements): return .array(elements.map(\.sorted))
        default: return self
        }
    }
}

/// The cluster and client machine on which the examples were recorded.
enum ExampleCluster {
    static let files: [String: String] = [
        "vars.env": "A=1\n# no\n\n  B=two words \nC\nMINE\n",
        "more.env": "B=last\nD=\n",
        "bad.env": "x y=1\n",
        "bad2.env": "=1\n",
        "app.json": "{\"a\":1}",
        "empty.txt": "",
        "pw.txt": "pw",
    ]

    static let store: Store = {
        var random = SeededGenerator(seed: 1)
        var store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        store.beginTransaction()
        for (key, text) in DockerExamples.ids {
            let arguments = key.split(separator: " ")
            let name = String(arguments[1])
            if arguments[0] == "network", let id = NetworkID(text) {
                store.put(Network(id: id, spec: NetworkSpec(name: name)))
            } else if arguments[0] == "secret", let id = SecretID(text) {
                store.put(Secret(id: id, spec: SecretSpec(name: name, data: .plain([1]))))
            } else if let id = ConfigID(text) {
                store.put(Config(id: id, spec: ConfigSpec(name: name, data: [1])))
            }
        }
        return store
    }()

    static func caller(_ store: Store = store) -> CallerEnvironment {
        CallerEnvironment(
            store: store,
            directory: "/srv/app",
            file: { path throws(DockerCommandError) in
                if let text = files[path] { return Array(text.utf8) }
                return try CallerEnvironment.noFile(path)
            },
            variable: { ["MINE": "my own"][$0] }
        )
    }

    /// Returns the result of a command in the form that the tables use.
    static func result(
        of line: String,
        in store: Store
    ) throws -> (DockerExample.Result, String?) {
        let plan: CommandPlan
        do throws(DockerCommandError) {
            plan = try CommandPlan(TypedLine.read(line), in: caller(store))
        } catch {
            return (.failure(error), nil)
        }
        switch plan.commands.first {
        case .createService(let spec)?, .updateService(_, _, let spec)?:
            return (.managersRefuse, try JSONValue(encoding: spec).text())
        default: return (.managersRefuse, nil)
        }
    }
}
