import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

// Canaries, staged deployments and rotations.
extension SimulatedOperator {
    static let stack = "stack"

    mutating func perform(_ action: ReleaseAction, _ snapshot: ClusterSnapshot) -> [Request] {
        let (store, now) = (snapshot.store, snapshot.now)
        switch action {
        case .canary(let name, let image, let steps, let bake):
            guard let service = store.service(named: name), service.spec.marker == nil,
                !service.spec.isPausedByOperator,
                let plan = try? CanaryPlan(steps: steps, bake: bake.map { .seconds($0) })
            else { return [] }
            let change = bake == nil ? SpecChange.image(image) : .growingRelease(image)
            let spec = change.applied(to: service.spec).startingCanary(
                plan,
                with: [name],
                replacing: service,
                in: store,
                now: now
            )
            let command = service.updating(to: spec)
            guard ChangePlan([command], in: snapshot).refusals.isEmpty else { return [] }
            reports.append(.canaryStarted(service.id, plan))
            return send(command, .skepEdit(change), about: service, snapshot)
        case .promote(let name, let isFull):
            guard let service = store.service(named: name),
                let canary = Canary(of: service, in: store, now: now),
                canary.isHolding || isFull && canary.phase == .updating
            else { return [] }
            return canary.promotion(isFull: isFull).flatMap {
                send($0, .operation, about: service, snapshot)
            }
        case .deploy(let names, let images):
            let waves = zip(names, images).map { name, image in
                [
                    DeploymentPlan.Item(
                        name: name,
                        spec: store.service(named: name).map {
                            SpecChange.image(image).applied(to: $0.userSpec)
                        },
                        replacing: store.service(named: name)
                    )
                ]
            }
            var plan = DeploymentPlan(waves: waves)
            plan.isAtomic = true
            deploy(StackDeployment(of: Self.stack, plan, owner: owner, describedBy: nil), now)
        case .undoDeployment:
            let request = StackRollbackRequest(Self.stack, to: .beforeUnfinished)
            guard DeploymentRecord(of: Self.stack, in: store) != nil,
                let plan = try? request.plan(in: snapshot)
            else { break }
            deploy(StackDeployment(plan.rollback, owner: owner, describedBy: nil), now)
        }
        return []
    }

    /// Each service of a rotation counts as a wave.
    mutating func rotate(_ config: String, _ snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let rotation = DataRotation(kind: .config, name: config, newName: nil, path: "", in: store)
        let run = RotationRun(rotation, data: [4], in: store, describedBy: nil)
        let job = RunningJob(run) { before, after, _ in
            after.updated.count > before.updated.count
                ? [.waveStarted(after: after.updated.map(\.id))] : []
        }
        add(job, snapshot.now)
    }

    private mutating func deploy(_ deployment: StackDeployment, _ now: Moment) {
        let job = RunningJob(deployment) { before, after, _ in
            var reports: [Report] = []
            if after.wave > before.wave {
                reports.append(.waveStarted(after: after.services.map(\.id)))
            }
            return reports + Self.reports(from: before.rollback, to: after.rollback)
        }
        add(job, now)
    }

    private static func reports(from before: RollbackSender?, to after: RollbackSender?) -> [Report]
    {
        guard let after, after.isComplete, before?.isComplete != true else { return [] }
        return [
            .deploymentUndone(
                after.scope.baselines.filter { after.scope.kept[$0.name] != .noGoodRelease }
            )
        ]
    }
}

/// A user's action on a canary or a staged deployment.
package enum ReleaseAction: Hashable, Codable, Sendable {
    case canary(service: String, image: String, steps: String, bakeSeconds: Int?)
    case promote(service: String, isFull: Bool)
    /// Deploys the services atomically, one in each wave.
    case deploy(services: [String], images: [String])
    case undoDeployment
}
