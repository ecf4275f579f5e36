import ClusterSession
import Compose
import SwarmModel
import SwarmStore

// Steps for secrets and configs, which are immutable and may have been replaced by newer versions.
extension StackSteps {
    /// A secret or config in the cluster, compared with its file.
    private struct Stored {
        let name: String
        let labels: [String: String]
        /// Whether its data matches the file, or `nil` if unknown.
        let isSame: Bool?
        /// The immutable settings that differ from the file.
        let differences: [String]
        let isUsed: Bool
        let relabeled: @Sendable ([String: String]) -> ClusterCommand
    }

    var secrets: [Step] {
        let used = Set(users.flatMap { $0.spec.task.container.secrets.map(\.id) })
        let stored = VersionIndex(store.secrets, name: \.name)
        return objects.secrets.map { spec in
            let versions = stored.versions(of: spec.name)
            return step(
                .secret,
                spec.name,
                labels: spec.labels,
                among: versions.map { secret in
                    Stored(
                        name: secret.name,
                        labels: secret.spec.labels,
                        isSame: isSame(secret, spec.data),
                        differences: (secret.spec.driver == spec.driver ? [] : ["driver"])
                            + (secret.spec.templating == spec.templating
                                ? [] : ["template_driver"]),
                        isUsed: used.contains(secret.id)
                    ) { .updateSecret(secret.id, version: secret.meta.version, labels: $0) }
                }
            ) { name in
                var spec = spec
                spec.name = name
                return .createSecret(spec)
            }
        }
    }

    var configs: [Step] {
        let used = Set(users.flatMap { $0.spec.task.container.configs.map(\.id) })
        let stored = VersionIndex(store.configs, name: \.name)
        return objects.configs.map { spec in
            let versions = stored.versions(of: spec.name)
            return step(
                .config,
                spec.name,
                labels: spec.labels,
                among: versions.map { config in
                    Stored(
                        name: config.name,
                        labels: config.spec.labels,
                        isSame: config.spec.data == spec.data,
                        differences: config.spec.templating == spec.templating
                            ? [] : ["template_driver"],
                        isUsed: used.contains(config.id)
                    ) { .updateConfig(config.id, version: config.meta.version, labels: $0) }
                }
            ) { name in
                var spec = spec
                spec.name = name
                return .createConfig(spec)
            }
        }
    }

    /// Maps the file's secret and config names to the names of their replacements, where they
    /// differ.
    var successors: (secrets: [String: String], configs: [String: String]) {
        func pairs(_ names: [String], _ steps: [Step]) -> [String: String] {
            let all = zip(names, steps).map { ($0, $1.item.name) }.filter { $0.0 != $0.1 }
            return Dictionary(all) { first, _ in first }
        }
        return (
            pairs(objects.secrets.map(\.name), secrets), pairs(objects.configs.map(\.name), configs)
        )
    }

    private var users: [Service] { StackContents(of: name.text, in: store).services }

    /// Selects the version whose data matches the file, preferring the original.
    ///
    /// If the data cannot be compared, the version that the services use is kept.
    private func match(for name: String, among versions: [Stored]) -> Stored? {
        let same = versions.filter { $0.isSame == true }
        let unclear = versions.filter { $0.isSame == nil }
        return same.first { $0.name == name } ?? same.last ?? unclear.last(where: \.isUsed)
            ?? unclear.first { $0.name == name }
    }

    private func step(
        _ kind: StackPlan.Kind,
        _ name: String,
        labels: [String: String],
        among versions: [Stored],
        create: (String) -> ClusterCommand
    ) -> Step {
        let first = versions.first { $0.name == name }
        // Like docker, a plain deployment keeps an object that differs only in its drivers.
        let found =
            match(for: name, among: versions.filter(\.differences.isEmpty))
            ?? (options.renewsData ? nil : match(for: name, among: versions))
        if let found { return step(kind, found, labels: labels) }
        func added(_ name: String, _ change: StackPlan.Change) -> Step {
            let command = create(name)
            let rejection = Self.rejection(of: command).map {
                refused("create \(kind.rawValue) \(name)", $0)
            }
            return Step(
                item: .init(kind: kind, name: name, change: rejection ?? change),
                command: rejection == nil ? command : nil
            )
        }
        guard first != nil, let last = versions.last else { return added(name, .add) }
        let next = RotatedName.next(after: last.name)
        if options.renewsData { return added(next, .succeed(last.name)) }
        return Step(
            item: .init(
                kind: kind,
                name: name,
                change: .refused(.dataChanged(kind, name, next: next))
            )
        )
    }

    private func step(
        _ kind: StackPlan.Kind,
        _ stored: Stored,
        labels: [String: String]
    ) -> Step {
        func step(_ change: StackPlan.Change) -> Step {
            Step(item: .init(kind: kind, name: stored.name, change: change))
        }
        guard stored.labels != labels else {
            guard stored.differences.isEmpty else { return step(.fixed(stored.differences)) }
            return step(stored.isSame == nil ? .unreadable : .unchanged)
        }
        let keys = Set(stored.labels.keys).union(labels.keys).sorted()
        let fields = keys.filter { stored.labels[$0] != labels[$0] }.map {
            SpecDifference("labels \($0)", stored.labels[$0] ?? "", labels[$0] ?? "")
        }
        var relabeled = step(.change(fields, .none))
        relabeled.command = stored.relabeled(labels)
        return relabeled
    }

    /// Returns whether a stored secret has the desired data, or `nil` if neither the data nor the
    /// sizes settle it.
    private func isSame(_ stored: Secret, _ desired: SecretData) -> Bool? {
        if let isSame = request.facts.contents[stored.id] { return isSame }
        if case .plain = stored.spec.data { return stored.spec.data == desired }
        guard let size = stored.spec.data.size, size != desired.size else { return nil }
        return false
    }

    /// Returns the error that the swarm would give for a new config or secret.
    ///
    /// Only the size of a secret's data is checked, because the data is encrypted later.
    private static func rejection(of command: ClusterCommand) -> EngineError? {
        if case .createConfig(let spec) = command { return DataValidation.rejection(of: spec) }
        guard case .createSecret(let spec) = command, case .plain(let bytes) = spec.data else {
            return nil
        }
        var sealed = spec
        sealed.data = .sealed([], size: bytes.count)
        return DataValidation.rejection(of: sealed)
    }
}
