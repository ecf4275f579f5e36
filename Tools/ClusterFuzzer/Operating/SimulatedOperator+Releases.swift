import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

// Canaries and staged deployments.
extension SimulatedOperator {
    static let stack = "stack"

    mutating func perform(_ action: ReleaseAction, _ snapshot: ClusterSnapshot) -> [Request] {
        let (store, now) = (snapshot.store, snapshot.now)
        let runner = StagedDeployment.Runner(
            owner: "skep-\(jobCount)",
            author: "user",
            describedBy: nil
        )
        switch action {
        case .canary(let name, let image, let steps, let bake):
            guard let service = store.service(named: name), service.spec.marker == nil,
                !service.spec.isPausedByOperator,
                let plan = try? CanaryPlan(steps: steps, bake: bake.map { .seconds($0) })
            else { return [] }
            let spec = SpecChange.image(image).applied(to: service.spec).startingCanary(
                plan,
                with: [name],
                replacing: service,
                in: store
            )
            return send(
                service.updating(to: spec),
                .skepEdit(.image(image)),
                about: service,
                snapshot
            )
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
                    StagedDeployment.Item(
                        name: name,
                        spec: store.service(named: name).map {
                            SpecChange.image(image).applied(to: $0.userSpec)
                        }
                    )
                ]
            }
            var options = RolloutOptions()
            options.isAtomic = true
            add(
                .staged(
                    StagedDeployment(
                        of: Self.stack,
                        waves: waves,
                        options: options,
                        runner: runner,
                        in: snapshot
                    )
                ),
                now
            )
        case .undoDeployment:
            guard DeploymentRecord(of: Self.stack, in: store) != nil else { break }
            add(.staged(StagedDeployment(undoing: Self.stack, runner: runner, in: snapshot)), now)
        }
        return []
    }

    /// Advances a deployment, and returns its new state or `nil` when it has ended.
    mutating func advance(
        _ deployment: StagedDeployment,
        _ snapshot: ClusterSnapshot,
        _ commands: inout [ClusterCommand]
    ) -> Job? {
        var next = deployment
        commands = next.supervise(snapshot)
        if next.progress.wave > deployment.progress.wave {
            reports.append(.waveStarted(after: next.services.map(\.id)))
        }
        _ = next.look(at: snapshot)
        if next.isUndone, !deployment.isUndone {
            reports.append(.deploymentUndone(next.progress.baselines))
        }
        return next.outcome == nil ? .staged(next) : nil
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
