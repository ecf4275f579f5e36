import Operations
import SwarmModel
import SwarmStore

// Checks restores against the cluster state from which the backup was made.
extension OperationWatch {
    func checkRestore(_ command: ClusterCommand, in store: Store, _ findings: inout Findings) {
        switch command {
        case .createService(let spec):
            findings.expect(!spec.mode.isJob, .restoreOnlyAdds, "the restore reran \(spec.name)")
            guard let backup, let id = backup.store.service(named: spec.name)?.id,
                let model = backup.models[id]
            else { break }
            var saved = model.spec
            saved.task.container.image = model.approvedImage ?? saved.task.container.image
            // A backup has the last good release instead of an unfinished one.
            if let service = backup.store.service(id), Self.isGood(spec.task.container.image),
                service.spec.isPausedByOperator
                    || [.updating, .paused].contains(service.updateStatus?.state),
                service.userSpec.task != spec.withoutMarker.task, model.approvedImage == nil
            {
                break
            }
            // skep raises this counter to replace pending tasks, and it means nothing in a new service.
            saved.task.forceUpdate = spec.task.forceUpdate
            // A service whose volume may be missing stays stopped.
            if !saved.task.container.mounts.isEmpty, spec.mode.replicas == 0 {
                saved.mode = spec.mode
            }
            findings.expect(
                Self.withNewIDs(saved, from: backup.store, in: store) == spec.withoutMarker,
                .restoreMatchesBackup,
                "the restored \(spec.name) differs from the user's spec at the time of the backup"
            )

        case .updateService, .rollbackService, .removeService, .removeNetwork, .removeConfig:
            findings.record(.restoreOnlyAdds, "the restore sent \(command)")
        default: break
        }
    }

    func checkEnd(of restore: SwarmRestore, in store: Store, _ findings: inout Findings) {
        let missing = (backup?.store.services ?? []).filter {
            !Workload(of: $0.spec).exits && store.service(named: $0.name) == nil
        }
        findings.expect(
            missing.isEmpty && restore.failure == nil,
            .restoreMatchesBackup,
            "the restore ended without \(missing.map(\.name)): \(restore.failure ?? "no error")"
        )
    }

    private static func withNewIDs(_ saved: ServiceSpec, from old: Store, in new: Store)
        -> ServiceSpec?
    {
        var spec = saved
        for (index, attachment) in saved.task.networks.enumerated() {
            guard let name = old.network(attachment.target)?.name,
                let network = new.network(named: name)
            else { return nil }
            spec.task.networks[index].target = network.id
        }
        for (index, reference) in saved.task.container.configs.enumerated() {
            guard let config = new.config(named: reference.name) else { return nil }
            spec.task.container.configs[index].id = config.id
        }
        return spec
    }
}
