import Basics
import Operations
import SwarmModel
import SwarmStore

// Checks canaries and staged deployments.
extension OperationWatch {
    /// Checks that skep's own write does not give a canary more tasks than its step has.
    func checkBatch(_ after: Service, _ model: Model, in store: Store, _ findings: inout Findings) {
        guard let plan = model.canary, after.spec.isPausedByOperator, let config = after.spec.update
        else { return }
        let updated = Set(
            store.tasks(of: after.id).filter {
                $0.isDesired && $0.isLive && $0.image == after.image
            }.map(\.slotKey)
        ).count
        let total = after.spec.mode.replicas.map(Int.init) ?? store.tally(of: after.id).desired
        let limit = (0..<plan.count - 1).map { plan.replicas(at: $0, of: total) }.max() ?? 0
        let parallelism = (model.spec.update ?? .standard).parallelism
        findings.expect(
            updated + Int(config.parallelism) <= limit && config.parallelism <= parallelism,
            .canaryKeepsItsShare,
            "skep adds \(config.parallelism) tasks to the \(updated) of \(after.name), whose canary has at most \(limit)"
        )
    }

    func checkWave(
        after services: [ServiceID],
        in store: Store,
        now: Moment,
        _ findings: inout Findings
    ) {
        guard let service = services.last.flatMap({ store.service($0) }),
            let model = models[service.id],
            model.lastClientWrite == model.lastDeployment, isUndisturbed(at: now)
        else { return }
        let tasks = store.tasks(of: service.id).filter { $0.isDesired && $0.state == .running }
        let configs = service.spec.task.container.configs
        findings.expect(
            tasks.allSatisfy {
                $0.image == service.image && $0.spec.value.container.configs == configs
            }
                && tasks.count >= service.spec.mode.replicas ?? 0 || !Self.isGood(service.image),
            .wavesAreOrdered,
            "a wave started while \(service.name) ran \(tasks.map(\.image))"
        )
    }

    func checkUndo(
        of baselines: [ServiceBaseline],
        in store: Store,
        _ findings: inout Findings
    ) {
        for baseline in baselines {
            guard let service = store.service(named: baseline.name), let model = models[service.id],
                model.lastClientWrite == model.lastDeployment
            else { continue }
            findings.expect(
                service.spec.withoutMarker == baseline.spec.map(service.userSpec.withRelease),
                .undoRestoresStack,
                "the undo left \(service.name) with \(service.image)"
            )
        }
    }
}
