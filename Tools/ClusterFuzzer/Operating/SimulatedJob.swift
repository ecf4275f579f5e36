import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Something that the simulated skep is doing.
protocol SimulatedJob {
    typealias Request = SimulatedOperator.Request
    typealias Report = SimulatedOperator.Report

    /// Takes one step, and returns the job that continues, or `nil` when the work has ended.
    func step(_ snapshot: ClusterSnapshot, _ requests: inout [Request], _ reports: inout [Report])
        -> (any SimulatedJob)?
    mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand,
        now: Moment
    )
    mutating func stop(_ reason: StopReason)
}

/// A single change to a service, which is followed by a wait once it is accepted.
struct SentChange: SimulatedJob {
    let service: ServiceID
    let image: String
    let isRollback: Bool
    /// This is `nil` until the response arrives.
    var isAccepted: Bool?

    func step(_ snapshot: ClusterSnapshot, _ requests: inout [Request], _ reports: inout [Report])
        -> (any SimulatedJob)?
    {
        if isAccepted == false { return nil }
        guard isAccepted == true, snapshot.lostContact == nil else { return self }
        guard let service = snapshot.store.service(service), service.image == image else {
            return nil
        }
        let watch = ServiceWatch(service, after: .change, now: snapshot.now, describedBy: nil)
        return RunningJob(RolloutWatch([watch])) { [isRollback] before, after, _ in
            let isDone = before.services[0].state != .done && after.services[0].state == .done
            return isRollback && isDone ? [.rollbackSucceeded(service.id)] : []
        }
    }

    mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand,
        now: Moment
    ) {
        isAccepted = (try? result.get()) != nil
    }

    mutating func stop(_ reason: StopReason) { if reason != .canceled { isAccepted = false } }
}

/// An operation under the same ``OperationRunner`` that users run, with simulated effects.
struct RunningJob<Work: ClusterOperation>: SimulatedJob {
    typealias Reporter = (_ before: Work, _ after: Work, [ClusterCommand]) -> [Report]

    private var runner: OperationRunner<Work>
    private let report: Reporter
    /// When each effect that is in progress ends.
    private var effectEnds: [OperationEffect: Moment] = [:]

    /// `report` returns what skep tells its user after a step.
    init(_ operation: Work, report: @escaping Reporter = { _, _, _ in [] }) {
        runner = OperationRunner(operation)
        self.report = report
    }

    func step(_ snapshot: ClusterSnapshot, _ requests: inout [Request], _ reports: inout [Report])
        -> (any SimulatedJob)?
    {
        var job = self
        let commands = job.runner.step(snapshot).flatMap(\.simulatedWrites)
        requests += commands.map {
            Request(command: $0, purpose: purpose(of: $0, in: snapshot.store))
        }
        if job.runner.stopReason ?? .canceled == .canceled {
            reports += report(runner.operation, job.runner.operation, commands)
        }
        job.performEffects(now: snapshot.now, &requests, &reports)
        return job.runner.isOver ? nil : job
    }

    mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand,
        now: Moment
    ) {
        runner.receive(result, of: command, now: now)
    }

    mutating func stop(_ reason: StopReason) {
        let isCancelable = [.drain, .rebalance, .volumeMove].contains(runner.claim)
        if reason == .canceled ? isCancelable : runner.stopReason != reason { runner.stop(reason) }
    }

    private func purpose(of command: ClusterCommand, in store: Store) -> OperationWatch.Purpose {
        if let move = (runner.operation as? VolumeMoveGroup)?.moves.first {
            return .volumeMove(move.plan)
        }
        let isDeployment = runner.claim == .deployment || runner.operation is RotationRun
        guard isDeployment, case .updateService(let id, _, let spec) = command,
            let service = store.service(id)
        else { return SimulatedOperator.purpose(of: command) }
        // The removal of a marker is not a deployment, even if a deployment's watch sends it.
        let removesMarker = service.spec.marker != nil && service.userSpec == spec
        return removesMarker
            ? SimulatedOperator.purpose(of: command) : .deployment(spec.withoutMarker)
    }

    /// Simulates the command of a maintenance as a reboot, and a copy as a delay.
    private mutating func performEffects(
        now: Moment,
        _ requests: inout [Request],
        _ reports: inout [Report]
    ) {
        let plan = (runner.operation as? VolumeMoveGroup)?.moves.first?.plan
        effectEnds = effectEnds.filter { runner.effects.contains($0.key) }
        for effect in runner.effects {
            switch (effect, effectEnds[effect]) {
            case (.runCommand(let node), nil):
                reports.append(.commandStarted(on: node))
                requests.append(Request(command: .fault(.powerOff(node))))
                effectEnds[effect] = now + .seconds(25)
            case (.runCommand(let node), let end?) where end <= now:
                requests.append(Request(command: .fault(.powerOn(node))))
                runner.operation.finish(
                    effect,
                    .exited(Maintenance.connectionClosedStatus),
                    now: now
                )
            case (.copyVolumes, nil):
                if let plan { reports.append(.copyStarted(plan.service.id, from: plan.source.id)) }
                effectEnds[effect] = now + .seconds(8)
            case (.copyVolumes, let end?) where end <= now:
                if let plan { reports.append(.copyEnded(plan.service.id, to: plan.target.id)) }
                runner.operation.finish(effect, .succeeded, now: now)
            case (_, nil): runner.operation.finish(effect, .succeeded, now: now)
            case (_, .some): break
            }
        }
    }
}
