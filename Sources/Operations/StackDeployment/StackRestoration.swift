import Basics
import ClusterSession
import Compose
import SwarmModel
import SwarmStore

// Restores a stack to an earlier deployment.
extension StackRequest {
    /// Creates a request that restores a recorded deployment and removes the services that were
    /// added later.
    ///
    /// - Throws: `notKept` if the record has no specs, or `invalidStackName`.
    package init(
        restoring record: StackRecord,
        as name: String,
        sendsRegistryAuth: Bool = false
    ) throws(StackError) {
        guard record.services != nil else { throw .notKept(record.number) }
        let options = StackOptions(
            prune: true,
            resolveImage: .never,
            sendsRegistryAuth: sendsRegistryAuth
        )
        do throws(ComposeError) {
            try self.init(.empty, as: name, options: options)
        } catch {
            throw .compose(error)
        }
        self.record = record
    }

    /// The files that define the services.
    package var files: [String] {
        if let record { return record.files }
        return stack.services.map(\.location.file).reduce(into: []) { files, file in
            if !files.contains(file) { files.append(file) }
        }
    }

    /// The full names, with the stack prefix, of the services that exist after the deployment.
    package var serviceNames: [String] {
        record?.services?.map(\.name) ?? stack.services.map { name.scoped($0.name) }
    }
}

extension StackSteps {
    /// One failing step for each secret, config or network that the restored services need but that
    /// no longer exists.
    var missingObjects: [Step] {
        guard let record = request.record, let specs = record.services else { return [] }
        var missing: [(StackPlan.Kind, String)] = []
        for spec in specs {
            let container = spec.task.container
            missing += container.secrets.filter { store.secret(named: $0.name) == nil }
                .map { (.secret, $0.name) }
            missing += container.configs.filter { store.config(named: $0.name) == nil }
                .map { (.config, $0.name) }
            missing += spec.task.networks.filter { restoredID(of: $0.target, in: record) == nil }
                .map { (.network, record.networks["\($0.target)"] ?? $0.target.short) }
        }
        return missing.map { kind, name in
            let error = StackError.missingObject(kind, name, deploy: record.number)
            return Step(item: .init(kind: kind, name: name, change: .refused(error)))
        }
    }

    /// Returns the record's specs with the current IDs of the objects that they refer to.
    func restored(_ record: StackRecord) -> [ServiceSpec] {
        (record.services ?? []).map { spec in
            var spec = spec
            for index in spec.task.networks.indices {
                let old = spec.task.networks[index].target
                spec.task.networks[index].target = restoredID(of: old, in: record) ?? old
            }
            for index in spec.task.container.secrets.indices {
                let name = spec.task.container.secrets[index].name
                if let secret = store.secret(named: name) {
                    spec.task.container.secrets[index].id = secret.id
                }
            }
            for index in spec.task.container.configs.indices {
                let name = spec.task.container.configs[index].name
                if let config = store.config(named: name) {
                    spec.task.container.configs[index].id = config.id
                }
            }
            return spec
        }
    }

    private func restoredID(of id: NetworkID, in record: StackRecord) -> NetworkID? {
        if store.network(id) != nil { return id }
        return record.networks["\(id)"].flatMap { store.network(named: $0) }?.id
    }
}
