import Basics
import SwarmModel

// The container lifecycle on a node's engine. These methods do not access the managers' store.
extension Agents {
    private static let laneTime = Duration.milliseconds(40)
    static let killed: Int32 = 137

    /// Advances a container whose timer has fired.
    mutating func takeNextStep(_ slot: Int32, at moment: Moment) {
        guard let container = containers[slot] else { return }
        switch container.phase {
        case .preparing: becomeReady(slot, at: moment)
        case .ready: return
        case .starting: processStarts(slot, at: moment)
        case .started: lifeGoesOn(slot, at: moment)
        case .stopping where container.ending == nil: sendStopSignal(slot)
        case .stopping:
            containers[slot]?.phase = .ended
            queueReport(slot, at: moment)
        case .ended: queueReport(slot, at: moment)
        }
    }

    // MARK: Preparing

    /// Pulls the image if necessary and creates the container (AGT-28).
    mutating func prepare(_ slot: Int32, at now: Moment) {
        guard let container = containers[slot] else { return }
        if container.replica != nil { return noteOrders() }
        guard container.image >= 0 else { return reject(slot) }
        let profile = images.profiles[Int(container.image)]
        var begin = max(container.preparingAt, imageReadyAt(container, profile))
        // An engine creates roughly one container at a time.
        begin = max(begin, sessions[container.session]?.laneFreeAt ?? begin)
        sessions[container.session]?.laneFreeAt = begin + Self.laneTime
        wake(slot, at: begin + drawn(profile.create, container, .create))
    }

    /// Rejects the task with an error, without creating a container.
    mutating func reject(_ slot: Int32, _ error: String = missingImageMark) {
        guard let container = containers[slot] else { return }
        let time = drawn(DurationRange(.milliseconds(40), .milliseconds(90)), container, .create)
        var ending = Container.Ending(state: .rejected, moment: container.preparingAt + time)
        ending.hadContainer = false
        ending.error = error
        finish(slot, ending)
    }

    /// A placeholder that the status report replaces with the full message, including the image
    /// name.
    static let missingImageMark = "No such image"

    /// Returns when the image is available on the node, and starts a pull if none has started.
    private mutating func imageReadyAt(_ container: Container, _ profile: ImageProfile) -> Moment {
        guard !preloadsImages, let session = sessions[container.session] else {
            return container.preparingAt
        }
        if let stored = session.images.first(where: { $0.image == container.image }) {
            return stored.from
        }
        let time = KeyedRandom.duration(
            profile.pull,
            seed ^ session.node.seed,
            UInt64(container.image),
            .hardware
        )
        let from = container.preparingAt + .nanoseconds(time)
        sessions[container.session]?.images.append(.init(image: container.image, from: from))
        return from
    }

    /// Marks a container as created, and starts it if its desired state is already past `ready`.
    mutating func becomeReady(_ slot: Int32, at moment: Moment) {
        containers[slot]?.phase = .ready
        containers[slot]?.readyAt = moment
        queueReport(slot, at: moment)
        if let desired = containers[slot]?.desired, desired > .ready { start(slot, at: moment) }
    }

    // MARK: Starting and running

    /// Starts a created container.
    ///
    /// If the container has a start error, such as a missing secret, it fails before its process
    /// runs.
    mutating func start(_ slot: Int32, at now: Moment) {
        guard let container = containers[slot], container.image >= 0 else { return }
        let isReal = container.replica != nil
        let time = DurationRange(.milliseconds(3), .milliseconds(20))
        let startingAt = isReal ? now : now + drawn(time, container, .process)
        containers[slot]?.phase = .starting
        containers[slot]?.startingAt = startingAt
        queueReport(slot, at: now)
        if isReal { noteOrders() }
        if container.startFailure.isEmpty {
            if isReal { return }
            let profile = images.profiles[Int(container.image)]
            wake(slot, at: startingAt + drawn(profile.start, container, .start))
        } else {
            let time = drawn(
                DurationRange(.milliseconds(100), .milliseconds(250)),
                container,
                .start
            )
            var ending = Container.Ending(state: .failed, moment: startingAt + time)
            ending.error = container.startFailure
            ending.exitCode = MissingCommand.exitCode(of: container.startFailure)
            finish(slot, ending)
        }
    }

    mutating func processStarts(_ slot: Int32, at moment: Moment) {
        containers[slot]?.phase = .started
        containers[slot]?.startedAt = moment
        if containers[slot]?.run != nil {
            beginCommand(slot, at: moment)
        } else if containers[slot]?.health == nil, containers[slot]?.replica?.health != .starting {
            containers[slot]?.runningAt = moment
            queueReport(slot, at: moment)
        }
        awaitNextChange(slot, at: moment)
    }

    /// Sets a timer for the next event of a process, or cancels the timer if no event is expected.
    mutating func awaitNextChange(_ slot: Int32, at now: Moment) {
        guard let container = containers[slot], container.phase == .started,
            let startedAt = container.startedAt
        else { return }
        var next = HealthWatch.never
        if let exit = container.exit { next = min(next, exit.after) }
        if let due = commandDue(container) { next = min(next, (due - startedAt).nanoseconds) }
        if let health = container.health {
            next = min(next, health.unhealthyAt)
            if container.runningAt == nil { next = min(next, health.healthyAt) }
        }
        if next < HealthWatch.never {
            wake(slot, at: max(now, startedAt + .nanoseconds(next)))
        } else {
            dismissWake(slot)
        }
    }

    private mutating func lifeGoesOn(_ slot: Int32, at moment: Moment) {
        guard let container = containers[slot], let age = container.age(at: moment) else { return }
        if container.run != nil {
            continueCommand(slot, at: moment)
            return awaitNextChange(slot, at: moment)
        }
        if let exit = container.exit, exit.after <= age {
            return end(slot, code: exit.code, at: moment)
        }
        if let health = container.health {
            if health.unhealthyAt <= age { return stopUnhealthy(slot, at: moment) }
            if container.runningAt == nil, health.healthyAt <= age {
                containers[slot]?.runningAt = moment
                queueReport(slot, at: moment)
            }
        }
        awaitNextChange(slot, at: moment)
    }

    // MARK: Stopping

    /// Records that the process exited without a shutdown request from the swarm (AGT-27, LIF-7).
    mutating func end(_ slot: Int32, code: Int32, at moment: Moment, suffix: String = "") {
        var ending = Container.Ending(state: code == 0 ? .complete : .failed, moment: moment)
        ending.exitCode = code
        ending.error = code == 0 ? "" : "task: non-zero exit (\(code))\(suffix)"
        finish(slot, ending)
    }

    /// Stops an unhealthy container.
    ///
    /// The exit code of its process determines the task state (AGT-26).
    mutating func stopUnhealthy(_ slot: Int32, at moment: Moment) {
        if let task = containers[slot]?.task, let record = healthRecord(of: task, now: moment) {
            healthRecords[task] = record
        }
        guard let stop = stop(slot, at: moment) else { return }
        end(
            slot,
            code: stop.code,
            at: moment + stop.time,
            suffix: ": dockerexec: unhealthy container"
        )
    }

    /// Shuts down a container at the swarm's request.
    ///
    /// The container leaves the load balancer first and then receives the stop signal (AGT-29).
    mutating func shutDown(_ slot: Int32, at now: Moment) {
        guard let container = containers[slot], !container.isOver || isStoppedByOthers(container)
        else { return }
        var ending = Container.Ending(state: .shutdown, moment: now)
        switch container.phase {
        case .preparing:
            ending.hadContainer = false
            ending.moment = max(now, container.preparingAt) + drawn(.briefly, container, .stop)
        case .ready:
            ending.moment = now + drawn(.briefly, container, .stop)
        case .starting, .started, .stopping, .ended:
            let range = DurationRange(.milliseconds(950), .milliseconds(1_080))
            let leaving = drawn(range, container, .process)
            if container.replica != nil {
                let isLeaving = container.phase != .stopping
                return shutDownReplica(slot, after: isLeaving ? leaving : .zero, at: now)
            }
            guard let stop = stop(slot, at: now + leaving) else { return }
            ending.moment = max(now, now + leaving + stop.time)
            ending.exitCode = stop.code
        }
        finish(slot, ending)
        queueReport(slot, at: now)
    }

    /// Stops the process.
    ///
    /// A command in the simulated shell runs until it exits. For any other process, the
    /// ``ImageProfile`` determines the stop time and exit code.
    mutating func stop(_ slot: Int32, at moment: Moment) -> (time: Duration, code: Int32)? {
        let signal = containers[slot]?.stopSignal ?? StopSignal.terminate
        if let stop = stopCommand(slot, by: signal, at: moment) { return stop }
        return stopping(slot)
    }

    /// Returns the stop time and exit code of a process after the stop signal or another signal.
    ///
    /// A process that exceeds the grace period is killed.
    func stopping(
        _ slot: Int32,
        by other: UInt8? = nil
    ) -> (time: Duration, code: Int32)? {
        guard let container = containers[slot], container.image >= 0 else { return nil }
        let profile = images.profiles[Int(container.image)]
        let signal = other ?? container.stopSignal ?? StopSignal.terminate
        if signal == StopSignal.kill { return (.zero, Self.killed) }
        let time = KeyedRandom.duration(profile.stop, seed, container.seed, .stop)
        if time > container.stopGrace { return (.nanoseconds(container.stopGrace), Self.killed) }
        return (.nanoseconds(time), StopSignal.exitCode(profile.stopExitCode, on: signal))
    }

    /// Fails a container that was lost when its node lost power.
    ///
    /// The agent detects this after the node restarts.
    mutating func lose(_ slot: Int32, _ task: SwarmTask, at now: Moment) {
        containers[slot]?.startingAt = task.milestones.starting ?? now
        if task.state == .running { containers[slot]?.runningAt = task.milestones.running ?? now }
        end(slot, code: 255, at: now)
    }

    /// Records how a container ends, either now or at a later time.
    mutating func finish(_ slot: Int32, _ ending: Container.Ending) {
        endCommand(slot, at: ending.moment)
        containers[slot]?.ending = ending
        containers[slot]?.phase = .stopping
        wake(slot, at: ending.moment)
        if containers[slot]?.replica != nil { noteOrders() }
    }

    private func drawn(
        _ range: DurationRange,
        _ container: Container,
        _ purpose: KeyedRandom.Purpose
    ) -> Duration {
        .nanoseconds(KeyedRandom.duration(range, seed, container.seed, purpose))
    }
}

extension DurationRange {
    /// How long an engine takes to discard a container that never ran.
    fileprivate static let briefly = DurationRange(.milliseconds(20), .milliseconds(80))
}
