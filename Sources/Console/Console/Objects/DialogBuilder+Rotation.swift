import Basics
import Cells
import Localization
package import Operations
import Reports
package import SwarmModel
package import SwarmStore

extension DialogBuilder {
    /// Builds the dialog that replaces a config or secret with a new one, because both are
    /// immutable.
    func rotateDataContents(_ rotation: DataRotation) -> DialogContent {
        let kind = rotation.kind.rawValue
        let users = rotation.users(in: store)
        var contents = DialogContent(
            title: "Rotate \(word: kind) \(rotation.name) to \(rotation.newName)",
            docker: .joining(
                [rotation.dockerCreation(in: store)] + users.map { rotation.docker(for: $0) },
                with: "; "
            ),
            verb: "Rotate"
        )
        contents.addLine(
            "\(rotation.newName) is created from the current content of \(rotation.path)."
        )
        for service in users {
            contents.addLine(
                "\(service.name) mounts it at the same path, and its tasks are replaced."
            )
            reportNextRun(of: service, &contents)
        }
        if users.isEmpty { contents.addLine("No service uses \(rotation.name).", .dim) }
        contents.addLine(
            "\(rotation.name) is kept for rollbacks. To remove it, run :rm \(kind) \(rotation.name).",
            .dim
        )
        if let rejection = NameRules.rejection(ofDataName: rotation.newName) {
            contents.rejection = LocalizedText(rejection.message)
        }
        let isTaken =
            rotation.kind == .secret
            ? store.secret(named: rotation.newName) != nil
            : store.config(named: rotation.newName) != nil
        if isTaken { contents.rejection = "\(word: kind) \(rotation.newName) already exists" }
        contents.action = .rotateData(rotation)
        return contents
    }
}

/// The replacement of a config or secret in every service that uses it.
package struct DataRotation: Hashable, Sendable {
    package var kind: FileObjectKind
    package var name: String
    package var newName: String
    package var path: String
    package var accepted: [RiskAcceptance] = []

    /// Returns the services that use the object, sorted by name.
    package func users(in store: Store) -> [Service] {
        store.services.filter { service in
            let container = service.spec.task.container
            return kind == .secret
                ? container.secrets.contains { $0.name == name }
                : container.configs.contains { $0.name == name }
        }
    }

    /// Returns the old object's labels.
    ///
    /// The new object inherits them so that it belongs to the same stack.
    private func labels(in store: Store) -> [String: String] {
        let labels =
            kind == .secret
            ? store.secret(named: name)?.spec.labels : store.config(named: name)?.spec.labels
        return labels ?? [:]
    }

    private func templating(in store: Store) -> DriverSpec? {
        kind == .secret
            ? store.secret(named: name)?.spec.templating
            : store.config(named: name)?.spec.templating
    }

    /// Returns the command that creates the new object, with the old one's settings.
    package func creation(with data: [UInt8], in store: Store) -> ClusterCommand {
        let (labels, templating) = (labels(in: store), templating(in: store))
        return kind == .secret
            ? .createSecret(
                SecretSpec(
                    name: newName,
                    labels: labels,
                    data: .plain(data),
                    templating: templating
                )
            )
            : .createConfig(
                ConfigSpec(name: newName, labels: labels, data: data, templating: templating)
            )
    }

    /// Returns the Docker command that creates the new object.
    func dockerCreation(in store: Store) -> QuotedCommand {
        var flags: [QuotedCommand] = labels(in: store).sorted { $0.key < $1.key }.map {
            "--label \($0.key + "=" + $0.value)"
        }
        if let driver = templating(in: store) { flags.append("--template-driver \(driver.name)") }
        return .joining(["docker \(kind.rawValue) create"] + flags + ["\(newName) \(path)"])
    }

    /// Returns the Docker command that switches a service from the old object to the new one.
    func docker(for service: Service) -> QuotedCommand {
        let container = service.spec.task.container
        let files =
            kind == .secret
            ? container.secrets.filter { $0.name == name }.compactMap(\.file)
            : container.configs.filter { $0.name == name }.compactMap(\.file)
        let additions = files.map { file -> QuotedCommand in
            let mode = String(file.mode, radix: 8)
            let fields =
                "source=\(newName),target=\(file.name),uid=\(file.uid),gid=\(file.gid),mode=0\(mode)"
            return "--\(kind.rawValue)-add \(fields)"
        }
        let update: QuotedCommand = "docker service update --\(kind.rawValue)-rm \(name)"
        return .joining([update] + additions + ["\(service.name)"])
    }

    /// Returns the spec with references to the old object replaced by the new one.
    package func moved(_ spec: ServiceSpec, to id: String) -> ServiceSpec {
        var spec = spec
        switch kind {
        case .secret:
            guard let id = SecretID(id) else { return spec }
            for index in spec.task.container.secrets.indices
            where spec.task.container.secrets[index].name == name {
                spec.task.container.secrets[index].name = newName
                spec.task.container.secrets[index].id = id
            }
        case .config:
            guard let id = ConfigID(id) else { return spec }
            for index in spec.task.container.configs.indices
            where spec.task.container.configs[index].name == name {
                spec.task.container.configs[index].name = newName
                spec.task.container.configs[index].id = id
            }
        }
        return spec
    }
}
