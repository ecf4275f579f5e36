import Basics
import SwarmModel
import SwarmStore

/// Implements `config ls` and `secret ls`.
struct DataList {
    private static let configs = form(["ID", "Name", "CreatedAt", "UpdatedAt"])
    private static let secrets = form(["ID", "Name", "Driver", "CreatedAt", "UpdatedAt"])

    private static func form(_ columns: [String]) -> ListForm {
        let titles = [
            "ID": "ID", "Name": "NAME", "Driver": "DRIVER", "CreatedAt": "CREATED",
            "UpdatedAt": "UPDATED",
        ]
        var shown = titles.filter { columns.contains($0.key) }
        shown["Labels"] = "LABELS"
        return ListForm(titles: shown, columns: columns)
    }

    let engine: TargetEngineState

    func respondToConfigs(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try filters(line)
        let rows = engine.store.configs(keptBy: filters).sorted {
            NaturalOrder.isLess($0.name, $1.name)
        }.map { config in
            TemplateRow(
                "*config.configContext",
                labels: config.spec.labels,
                fields(config.id, config.name, config.spec.labels, config.meta)
            )
        }
        return ShellRun.Outcome(output: try Self.configs.text(rows, ListForm.Request(line)))
    }

    func respondToSecrets(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let filters = try filters(line)
        let rows = engine.store.secrets(keptBy: filters).sorted {
            NaturalOrder.isLess($0.name, $1.name)
        }.map { secret in
            var fields = fields(secret.id, secret.name, secret.spec.labels, secret.meta)
            fields["Driver"] = .string(secret.spec.driver?.name ?? "")
            return TemplateRow("*secret.secretContext", labels: secret.spec.labels, fields)
        }
        return ShellRun.Outcome(output: try Self.secrets.text(rows, ListForm.Request(line)))
    }

    private func filters(_ line: Invocation) throws(DockerCommandError) -> DataFilters {
        let filters = try line.filters()
        do throws(EngineError) {
            try engine.requireManager()
            return try DataFilters(engine: filters)
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }

    private func fields(
        _ id: some ObjectIdentity,
        _ name: String,
        _ labels: [String: String],
        _ meta: ObjectMeta
    ) -> [String: JSONValue] {
        [
            "ID": .string(id.description),
            "Name": .string(name),
            "CreatedAt": .string(engine.age(of: meta.createdAt)),
            "UpdatedAt": .string(engine.age(of: meta.updatedAt)),
            "Labels": TemplateRow.text(of: labels),
        ]
    }
}
