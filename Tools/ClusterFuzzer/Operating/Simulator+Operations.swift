import Basics
import ClusterSession
import MirrorKit
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld

// Runs skep's operations inside a simulation.
extension Simulator {
    /// The number of times that the user restarts skep to finish operations after the faults end.
    private static let recoveryRounds = 6

    /// The cluster snapshot that skep sees.
    ///
    /// For every fourth seed, it contains only the data that the Engine API returns.
    private var snapshot: ClusterSnapshot {
        let isMirrored = scenario.seed % 4 == 1 && flaw == nil
        var snapshot = ClusterSnapshot(
            store: isMirrored ? world.store.asReportedByEngine : world.store,
            now: world.now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "simulated"),
            managers: world.managersSummary
        )
        if world.managers.leader == nil {
            snapshot.lostContact = LostContact(since: snapshot.epoch, reason: "no leader")
        }
        return snapshot
    }

    /// Runs a scenario step that involves skep or another client.
    ///
    /// Returns `false` for any other step.
    mutating func takeOperationStep(_ action: ScenarioAction) -> Bool {
        switch action {
        case .operate(let action):
            operationWatch.note(action)
            let snapshot = snapshot
            send(user.perform(action, snapshot), seeing: snapshot)
        case .edit(let name, var change):
            guard let service = world.store.service(named: name) else { break }
            if case .redeploy(var spec) = change {
                spec.task.placement =
                    operationWatch.models[service.id]?.spec.task.placement ?? .init()
                change = .redeploy(spec)
            }
            take(service.updating(to: change.applied(to: service.spec)), .clientEdit(change))
        case .rotateRegistryAuth(let name):
            guard let service = world.store.service(named: name) else { break }
            let change = SpecChange.label("credentials")
            take(service.updating(to: change.applied(to: service.spec)), .clientEdit(change))
            take(.setRegistryAuth(service.id, checksum: UInt16(truncatingIfNeeded: stepCount)))
        default: return false
        }
        return true
    }

    mutating func stepOperations() {
        let snapshot = snapshot
        send(user.step(snapshot), seeing: snapshot)
    }

    private mutating func send(_ requests: [SimulatedOperator.Request], seeing: ClusterSnapshot) {
        var findings = Findings()
        for report in user.reports {
            operationWatch.check(report, seeing, isBusy: !user.isIdle, &findings)
        }
        user.reports = []
        keep(findings)
        for request in requests {
            if isTracing { record("skep: \(Self.summary(of: request.command))") }
            take(request.command, request.purpose, job: request.job)
        }
        nextOperationStep = user.isIdle ? nil : world.now + SimulatedOperator.interval
    }

    /// Lets the simulated user finish every operation, and checks that none of skep's temporary
    /// labels remain.
    mutating func finishOperations() {
        guard hasOperations else { return }
        pass(.seconds(30))
        for round in 0..<Self.recoveryRounds where violation == nil {
            let record = MaintenanceRecord(in: world.store)
            if OperationWatch.markers(in: world.store).isEmpty, record == nil, user.isIdle {
                return
            }
            if round > 0 { removeObstacles(record) }
            _ = takeOperationStep(.operate(.recover(cancels: round > 0)))
            while !user.isIdle, violation == nil { pass(.seconds(5)) }
            for node in world.store.nodes { take(.fault(.powerOn(node.id))) }
            pass(.seconds(30))
        }
        var findings = Findings()
        let left = OperationWatch.markers(in: world.store)
        findings.expect(left.isEmpty, .noMarkerIsLeft, "markers remain on \(left)")
        keep(findings)
    }

    /// Performs the fixes that need a user: replaces broken images, activates nodes and discards
    /// the maintenance record.
    private mutating func removeObstacles(_ record: MaintenanceRecord?) {
        if let record { take(record.removal) }
        for node in world.store.nodes where node.marker == nil {
            _ = takeStep(.setAvailability(node: node.displayName, .active))
        }
        pass(.seconds(2))
        // An undo cannot finish if the earlier release is broken too.
        let deployment = DeploymentRecord(of: SimulatedOperator.stack, in: world.store)
        let undone = deployment?.progress.baselines.map(\.name) ?? []
        for service in world.store.services
        where service.hasMarkerLabel || undone.contains(service.name) {
            // A new image replaces every task, including pending tasks that the scheduler no longer
            // retries.
            let image = "\(SimulatedImages.steady):v\(1_000 + requestCount)"
            _ = takeOperationStep(.edit(service: service.name, .image(image)))
            pass(.seconds(2))
            _ = takeOperationStep(.edit(service: service.name, .scale(1)))
        }
        pass(.seconds(60))
    }

    private static func summary(of command: ClusterCommand) -> String {
        switch command {
        case .updateService(_, _, let spec):
            "update \(spec.name) \(spec.task.container.image) \(spec.marker?.kind.rawValue ?? "-")"
        case .updateNode(let id, _, let spec):
            "node \(id.short) \(spec.availability) \(spec.labels)"
        case .createConfig(let spec): "create config \(spec.name)"
        default: "\(command)"
        }
    }
}
