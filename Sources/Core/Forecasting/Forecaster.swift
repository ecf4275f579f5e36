package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore
package import SwarmWorld

/// Forecasts the result of commands by running a copy of the simulated cluster (`World`).
///
/// The copy shares the World's storage and random state, so it behaves exactly as the World would.
/// It jumps from deadline to deadline until all affected objects have converged, so the cost
/// depends on the number of events and not on the simulated duration.
package struct Forecaster {
    /// The maximum real time that one forecast may take.
    package static let workLimit = Duration.seconds(5)

    /// The idle time after which the cluster counts as converged.
    private static let calm = Duration.seconds(2)
    /// The maximum time to wait when no leader can be elected.
    private static let timeout = Duration.seconds(30)
    /// The time without changes after which a cluster that has not converged counts as stalled.
    private static let stallReason = Duration.seconds(60)
    /// The number of steps between cancellation checks.
    private static let stepsBetweenQuestions = 32
    /// The first of the request IDs that forecasts use, which never collide with the cluster's own
    /// requests.
    private static let firstRequest: RequestID = 1 << 62

    private var world: World
    private var record: ForecastRecord
    private var script: any ForecastScript
    private let horizon: Moment
    private let start: Moment
    private var version: UInt64
    private var given = 0
    private var responded = 0
    /// The time at which the script was last polled.
    private var askedAt: Moment
    private var rejections: [String] = []
    private var quietSince: Moment?
    private var leaderlessSince: Moment?
    private var leaderless = Duration.zero
    private var stalled = StalledUpdates()

    private init(
        _ script: any ForecastScript,
        _ world: World,
        at moment: Moment,
        horizon: Duration
    ) {
        self.script = script
        self.world = world
        self.horizon = moment + horizon
        start = moment
        askedAt = moment
        _ = self.world.apply(.timePassed, at: moment)
        version = self.world.edition
        record = ForecastRecord(in: self.world)
    }

    /// Computes a forecast.
    ///
    /// - Parameters:
    ///   - request: the commands and the time horizon.
    ///   - world: the World that receives the commands. Only a copy is run.
    ///   - moment: the time at which to send the commands, no earlier than the World's time.
    ///   - basis: whether the World is exact or an estimate of another cluster.
    ///   - mustStop: polled periodically, and returns true to end the forecast early.
    /// - Returns: the forecast.
    package static func forecast(
        _ request: ForecastRequest,
        in world: World,
        at moment: Moment,
        basis: Forecast.Basis,
        mustStop: () -> Bool = { false }
    ) -> Forecast {
        play(
            CommandScript(request.commands),
            in: world,
            at: moment,
            horizon: request.horizon,
            basis: basis,
            mustStop: mustStop
        )
    }

    /// Computes a forecast for an operation with several commands.
    ///
    /// - Parameters:
    ///   - script: produces the commands and receives their results.
    ///   - world: the World that receives the commands. Only a copy is run.
    ///   - moment: the time at which to send the first command, no earlier than the World's time.
    ///   - horizon: the maximum time to simulate.
    ///   - basis: whether the World is exact or an estimate of another cluster.
    ///   - mustStop: polled periodically, and returns true to end the forecast early.
    /// - Returns: the forecast.
    package static func play(
        _ script: any ForecastScript,
        in world: World,
        at moment: Moment,
        horizon: Duration = ForecastRequest.usualHorizon,
        basis: Forecast.Basis,
        mustStop: () -> Bool = { false }
    ) -> Forecast {
        var run = Forecaster(script, world, at: moment, horizon: horizon)
        return run.finish(basis: basis, mustStop: mustStop)
    }

    /// Computes an estimate in a World that mirrors another cluster.
    static func estimate(
        _ script: any ForecastScript,
        in world: World,
        stalled: StalledUpdates,
        horizon: Duration,
        mustStop: () -> Bool
    ) -> Forecast {
        var run = Forecaster(script, world, at: world.now, horizon: horizon)
        run.stalled = stalled
        return run.finish(basis: .estimate, mustStop: mustStop)
    }

    private mutating func finish(basis: Forecast.Basis, mustStop: () -> Bool) -> Forecast {
        var forecast = Forecast(basis: basis, start: world.now, managers: world.managersSummary)
        var untouched = self
        sendCommands()
        forecast.isCut = !runAhead(mustStop)
        let baseline = forecast.isCut ? nil : untouched.runAlone(beside: self, mustStop)
        var results: [ServiceResult] = []
        for id in record.services.sorted() {
            let result =
                if let baseline { baseline.difference(for: id, in: record, world) } else {
                    record.result(for: id, in: world)
                }
            if let result { results.append(result) } else { record.ignore(id) }
        }
        fill(&forecast, with: results)
        return forecast
    }

    /// Runs the cluster without commands, unless the services of the other run were all steady.
    private mutating func runAlone(beside other: Forecaster, _ mustStop: () -> Bool)
        -> ForecastBaseline?
    {
        let services = ForecastBaseline.unsteadyServices(in: other.record)
        if services.isEmpty { return nil }
        for id in services { record.follow(id, at: world.now) }
        guard idle(until: other.world.now, mustStop) else { return nil }
        // An update that was already running takes a slightly different time in each run.
        let updated = services.filter { !other.isUpdating($0) }
        let latest = world.now + (world.now - start)
        while updated.contains(where: isUpdating), let due = world.nextDeadline, due <= latest {
            guard idle(until: due, mustStop) else { return nil }
        }
        let atSameTime = self
        guard idle(until: start + ForecastBaseline.shortest, mustStop) else { return nil }
        return ForecastBaseline(
            record: atSameTime.record,
            world: atSameTime.world,
            longer: record,
            longerEnd: world.now
        )
    }

    private func isUpdating(_ id: ServiceID) -> Bool {
        record.last.service(id)?.updateStatus?.state.isActive == true
    }

    /// - Returns: false if the run was stopped early.
    private mutating func idle(until end: Moment, _ mustStop: () -> Bool) -> Bool {
        while let due = world.nextDeadline, due <= end {
            if mustStop() { return false }
            advance(to: due)
        }
        if world.now < end { advance(to: end) }
        return true
    }

    private mutating func advance(to moment: Moment) {
        let before = version
        take(world.apply(.timePassed, at: moment))
        noteChanges()
        guard version != before else { return }
        take(stalled.resumeUnblocked(in: &world))
        noteChanges()
    }

    /// Sends the script's next commands, and repeats while they are answered immediately.
    private mutating func sendCommands() {
        repeat {
            askedAt = world.now
            let commands = script.next(world.store, now: world.now)
            if commands.isEmpty { return }
            for command in commands { record.concern(command, in: world) }
            for command in commands {
                let id = Self.firstRequest + RequestID(given)
                given += 1
                record.noteEffect(command, at: world.now)
                take(world.apply(.request(id, command.withoutSecrets), at: world.now))
            }
            noteChanges()
        } while responded == given
    }

    /// - Returns: false if the run was stopped early.
    private mutating func runAhead(_ mustStop: () -> Bool) -> Bool {
        var steps = 0
        while !isAtRest(before: nextMoment), let due = nextMoment, due <= horizon {
            let before = (version, responded)
            advance(to: due)
            let hasChanged = before != (version, responded)
            if !script.isFinished, hasChanged || wakening.map({ $0 <= due }) == true {
                sendCommands()
            }
            steps += 1
            if steps.isMultiple(of: Self.stepsBetweenQuestions), mustStop() { return false }
        }
        return true
    }

    /// The next deadline of the World or the script.
    private var nextMoment: Moment? {
        [world.nextDeadline, wakening].compactMap(\.self).min()
    }

    private var wakening: Moment? {
        script.isFinished ? nil : script.pause.map { askedAt + $0 }
    }

    private mutating func take(_ effects: [Effect]) {
        for case .response(let id, let result) in effects where id >= Self.firstRequest {
            responded += 1
            script.receive(result, now: world.now)
            switch result {
            case .success(let outcome): record.record(outcome)
            // A script that polls reads the object again and retries, as the real operation does.
            case .failure(let error) where error == .outOfSequence && script.pause != nil: break
            case .failure(let error): rejections.append(error.message)
            }
        }
    }

    private mutating func noteChanges() {
        // An isolated leader keeps its role for a while, but cannot commit.
        let hasLeader = world.canCommit
        if hasLeader, let since = leaderlessSince {
            leaderless = max(leaderless, world.now - since)
            leaderlessSince = nil
        } else if !hasLeader, leaderlessSince == nil {
            leaderlessSince = world.now
        }
        guard version != world.edition else { return }
        version = world.edition
        record.follow(world)
    }

    /// Whether all affected objects will have been idle for long enough by the next deadline.
    private mutating func isAtRest(before next: Moment?) -> Bool {
        if isInProgress {
            quietSince = nil
            return isHopeless
        }
        let since = quietSince ?? world.now
        quietSince = since
        guard let next else { return true }
        return next - since > Self.calm
    }

    private var isInProgress: Bool {
        !script.isFinished || responded < given || world.managers.leader == nil
            || record.isInProgress(in: world)
    }

    /// Whether the managers have lost their quorum for so long that no further progress is
    /// expected.
    private var isHopeless: Bool {
        guard !world.managersSummary.hasQuorum, let leaderlessSince else { return false }
        return world.now - leaderlessSince >= Self.timeout
    }

    private func fill(_ forecast: inout Forecast, with results: [ServiceResult]) {
        forecast.end = world.now
        forecast.isSettled = !isInProgress
        forecast.isStuck =
            isInProgress && nextMoment.map { $0 > horizon } != false
            && horizon - record.lastChange > Self.stallReason
        forecast.rejections = rejections
        forecast.obstacles = script.obstacles
        forecast.managersAfter = world.managersSummary
        forecast.leaderless = max(
            leaderless,
            leaderlessSince.map { world.now - $0 } ?? .zero
        )
        // If every command is rejected, whatever else happens is not their result.
        if given == 0 || rejections.count < given {
            record.fill(&forecast, with: results, in: world)
        }
        for (index, outlook) in forecast.services.enumerated() where forecast.isStuck {
            forecast.services[index].isDelayed = isDelayed(outlook, in: forecast)
        }
    }

    /// Whether an update's own settings explain why nothing changes until the horizon.
    private func isDelayed(_ outlook: Forecast.ServiceOutcome, in forecast: Forecast) -> Bool {
        guard outlook.update?.isActive == true, let spec = outlook.spec,
            let config = outlook.update == .rollbackStarted ? spec.rollback : spec.update
        else { return false }
        // The last slot waits for the delay, and is then monitored for at least as long (UPD-19).
        let longest = config.delay + max(config.delay + .seconds(1), config.effectiveMonitor)
        guard horizon - record.lastChange <= longest else { return false }
        return forecast.replicas.allSatisfy {
            $0.service != outlook.service || [.running, .stopped, .complete].contains($0.outcome)
        }
    }
}

extension ClusterCommand {
    /// The command with a secret's data replaced by its size, so that the forecast's copy of the
    /// cluster never holds the data.
    fileprivate var withoutSecrets: ClusterCommand {
        guard case .createSecret(var spec) = self, case .plain(let bytes) = spec.data else {
            return self
        }
        spec.data = .sealed([], size: bytes.count)
        return .createSecret(spec)
    }
}
