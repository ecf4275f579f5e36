import SwarmStore
import ClusterSession
import SwarmModel

/// Plans `docker config create` and `docker secret create`.
///
/// - Source: docker/cli `cli/command/config/create.go` and `cli/command/secret/create.go`.
enum DataPlans {
    static func config(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let labels = try labels(line)
        let name = line.arguments.first ?? ""
        let path = line.arguments.count > 1 ? line.arguments[1] : ""
        let data: [UInt8]
        do throws(DockerCommandError) {
            data = try contents(path, "config", caller)
        } catch {
            throw DockerCommandError("Error reading content from \"\(path)\": \(error.message)")
        }
        let spec = ConfigSpec(
            name: name,
            labels: labels,
            data: data,
            templating: driver(line, "template-driver")
        )
        return plan(.createConfig(spec), "config", name, labels, size: data.count)
    }

    static func secret(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let labels = try labels(line)
        let name = line.arguments.first ?? ""
        let path = line.arguments.count > 1 ? line.arguments[1] : ""
        let driver = driver(line, "driver")
        if driver != nil, !path.isEmpty {
            throw DockerCommandError("When using secret driver secret data must be empty")
        }
        let data = driver == nil ? try contents(path, "secret", caller) : []
        let spec = SecretSpec(
            name: name,
            labels: labels,
            data: .plain(data),
            driver: driver,
            templating: self.driver(line, "template-driver")
        )
        return plan(.createSecret(spec), "secret", name, labels, size: data.count)
    }

    private static func labels(_ line: Invocation) throws(DockerCommandError) -> [String: String] {
        FilterRules.labels(try LineFlags(line).all("label", KeyValueFlag.label))
    }

    private static func driver(_ line: Invocation, _ flag: String) -> DriverSpec? {
        guard let name = line.value(flag), !name.isEmpty else { return nil }
        return DriverSpec(name: name)
    }

    private static func contents(
        _ path: String,
        _ kind: String,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> [UInt8] {
        if path.isEmpty { throw DockerCommandError("\(kind) file is required") }
        let location = path == "-" ? "STDIN" : path
        let bytes: [UInt8]
        do throws(DockerCommandError) {
            bytes = try caller.file(path)
        } catch {
            throw DockerCommandError("error reading from \(location): \(error.message)")
        }
        if bytes.isEmpty {
            throw DockerCommandError("error reading from \(location): data is empty")
        }
        return bytes
    }

    private static func plan(
        _ command: ClusterCommand,
        _ kind: String,
        _ name: String,
        _ labels: [String: String],
        size: Int
    ) -> CommandPlan {
        let fields =
            [SpecDifference("size", "", "\(size) bytes")] + SpecDifference.labels(labels)
        return CommandPlan(
            [CommandStep(command, reply: .created)],
            changes: [PlannedChange(.create, kind, name, differences: fields)]
        )
    }
}

extension SpecDifference {
    /// Returns the labels of a new object as rows for the confirmation prompt.
    static func labels(_ labels: [String: String]) -> [SpecDifference] {
        labels.sorted { $0.key < $1.key }.map { SpecDifference("label \($0.key)", "", $0.value) }
    }
}
