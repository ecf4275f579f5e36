package import Basics
package import ClusterSession
package import SwarmModel

/// Container logs, generated on demand from the catalog and the task instead of stored.
///
/// The same query always returns the same lines. The cost of reading the latest lines does not
/// depend on the container's age. Explicitly sent requests are not logged, because the task does
/// not record them.
package struct ContainerLogs: Sendable {
    /// The maximum number of lines per query, regardless of the requested limit.
    package static let linesMaximum = 1_000_000

    let catalog: ImageCatalog
    let images: ImageTable
    let epoch: WallTime
    let seed: UInt64

    /// Returns a task's lines written after `from`, up to and including `to`, oldest first.
    ///
    /// - Parameters:
    ///   - task: the task, whose state transition times determine when its process ran.
    ///   - node: the task's node, for lines that mention it.
    ///   - from: the time up to which the caller already has the lines.
    ///   - to: the latest time to include.
    ///   - limit: the maximum number of most recent lines, or `nil` for ``linesMaximum``.
    ///   - silentFrom: when the process exited or the machine lost power, if the managers have not
    ///     detected it yet.
    /// - Returns: the lines, which are not sanitized for display.
    /// - Complexity: O(rules · limit).
    package func lines(
        of task: SwarmTask,
        node: Node?,
        from: Moment,
        to: Moment,
        limit: Int? = nil,
        silentFrom: Moment? = nil
    ) -> [LogLine] {
        guard let life = life(of: task, silentFrom: silentFrom) else { return [] }
        let last = min(life.age(at: to), life.endAge)
        let first = life.age(at: from)
        guard last >= 0, last > first else { return [] }
        let most = Int64(min(limit ?? Self.linesMaximum, Self.linesMaximum))
        var slots: [SlotKey] = []
        for (index, stream) in life.streams.enumerated() {
            let end = stream.count(by: last)
            let start = max(first < 0 ? 0 : stream.count(by: first), end - most)
            for number in stride(from: start, to: end, by: 1) {
                slots.append(SlotKey(time: stream.time(number), stream: index, number: number))
            }
        }
        if life.streams.count > 1 { slots.sort() }
        let text = text(of: task, node, life)
        return slots.suffix(Int(most)).map { line(at: $0, of: life, text) }
    }

    /// Returns the time of the next line after `moment`, or `nil` if no further line is expected.
    ///
    /// A container has no lines until its task records a start time.
    package func nextMoment(
        of task: SwarmTask,
        after moment: Moment,
        silentFrom: Moment? = nil
    ) -> Moment? {
        guard let life = life(of: task, silentFrom: silentFrom) else { return nil }
        let age = life.age(at: moment)
        let next = life.streams.map { $0.time(age < 0 ? 0 : $0.count(by: age)) }.min()
        guard let next, next <= life.endAge, next < ProbeSchedule.never else { return nil }
        return life.start + .nanoseconds(next)
    }

    private func line(at slot: SlotKey, of life: ContainerLifetime, _ text: LogTemplateValues)
        -> LogLine
    {
        let stream = life.streams[slot.stream]
        let moment = life.start + .nanoseconds(slot.time)
        return LogLine(
            moment: moment,
            task: text.task.id,
            node: text.task.nodeID,
            stream: stream.rule.isError ? .stderr : .stdout,
            text: text.line(stream, slot.number, moment: moment, age: slot.time)
        )
    }

    private func text(of task: SwarmTask, _ node: Node?, _ life: ContainerLifetime)
        -> LogTemplateValues
    {
        var random = KeyedRandom.generator(seed, task.id.seed, .container)
        let id = task.status.container?.id ?? ContainerID(using: &random)
        return LogTemplateValues(
            task: task,
            node: node,
            profile: life.profile,
            epoch: epoch,
            containerID: id,
            health: life.health
        )
    }

    /// A log line's sort key: its time, then its stream, then its number in that stream.
    private struct SlotKey: Comparable {
        let time: Int64
        let stream: Int
        let number: Int64

        static func < (lhs: SlotKey, rhs: SlotKey) -> Bool {
            (lhs.time, lhs.stream, lhs.number) < (rhs.time, rhs.stream, rhs.number)
        }
    }
}

/// The time span during which a container's process ran, and the log streams that it wrote.
private struct ContainerLifetime {
    let profile: ImageProfile
    let health: HealthWatch?
    let probedPath: String
    let start: Moment
    /// The age at exit in nanoseconds, or ``ProbeSchedule/never`` while the process runs.
    let endAge: Int64
    var streams: [LogStream] = []

    func age(at moment: Moment) -> Int64 {
        // Subtracting from a time in the distant past would overflow.
        moment < start - .seconds(1) ? -1 : (moment - start).nanoseconds
    }
}

extension ContainerLogs {
    /// Returns the lifetime of a task's process.
    ///
    /// Returns `nil` if the process never ran or its log driver discards the output.
    private func life(of task: SwarmTask, silentFrom: Moment?) -> ContainerLifetime? {
        guard let startingAt = task.milestones.starting,
            let profile = images.profile(of: task.image) ?? catalog.profile(of: task.image)
        else { return nil }
        if task.logDriver?.name == "none" || task.couldNotStart { return nil }
        let id = task.id.seed
        let start = startingAt + .nanoseconds(KeyedRandom.duration(profile.start, seed, id, .start))
        var end = task.milestones.ended
        let isLost = task.status.container?.exitCode == 255
        let isCut = silentFrom.map { $0 >= start && (end.map { _ in isLost } ?? true) } ?? false
        if isCut, let silentFrom { end = min(end ?? silentFrom, silentFrom) }
        if let end, end < start { return nil }
        let health = HealthSettings(of: task.spec.value.container, profile)
        var life = ContainerLifetime(
            profile: profile,
            health: health?.watch(profile, seed, id),
            probedPath: health?.check.probedPath ?? "/health",
            start: start,
            endAge: end.map { ($0 - start).nanoseconds } ?? ProbeSchedule.never
        )
        let logsShutdown = !isCut && task.isDead && task.endedInPeace
        life.streams = streams(life, task.id.seed, logsShutdown: logsShutdown)
        let arguments = task.spec.value.container.command + task.spec.value.container.args
        if let name = arguments.first, !Agents.isCommandKnown(task.spec.value.container) {
            let line = "(simulated) \(name) behaves as the image catalog describes \(task.image)"
            let rule = LogRule(
                trigger: .start(after: .zero),
                lines: [LogTemplate(lenient: line)],
                isError: true
            )
            life.streams.insert(
                LogStream(rule: rule, ticks: .once(at: 0), seed: 0, path: ""),
                at: 0
            )
        }
        return life
    }

    private func streams(
        _ life: ContainerLifetime,
        _ id: UInt64,
        logsShutdown: Bool
    ) -> [LogStream] {
        var streams: [LogStream] = []
        for (index, rule) in life.profile.logs.enumerated() {
            let seed = KeyedRandom.generator(seed &+ UInt64(index), id, .log).seedOfNext
            func add(_ ticks: LogTicks, path: String = "") {
                streams.append(LogStream(rule: rule, ticks: ticks, seed: seed, path: path))
            }
            switch rule.trigger {
            case .start(let after): add(.once(at: after.nanoseconds))
            case .every(let period, let after):
                let mean = period.low + (period.high - period.low) / 2
                let spread = (period.high - period.low) / 4
                add(.periodic(after: after.nanoseconds, mean: mean, spread: spread, seed: seed))
            case .stop:
                let length = rule.duration.nanoseconds
                if logsShutdown { add(.once(at: max(0, life.endAge - length))) }
            case .request(let paths):
                for (ticks, path) in life.requests where paths.isEmpty || paths.contains(path) {
                    add(ticks, path: path)
                }
            }
        }
        return streams
    }
}

extension ContainerLifetime {
    /// The times and paths of the requests that the container receives: health probes and
    /// background traffic.
    fileprivate var requests: [(LogTicks, String)] {
        var requests: [(LogTicks, String)] = []
        if let health { requests.append((.probes(health.schedule), probedPath)) }
        if profile.requestsPerSecond > 0 {
            let path = profile.answers.first { $0.path != probedPath }?.path ?? "/"
            requests.append((.background(perSecond: profile.requestsPerSecond), path))
        }
        return requests
    }
}

extension SwarmTask {
    /// Whether the node created a container but could not start its process.
    fileprivate var couldNotStart: Bool {
        switch status.container?.exitCode {
        case 128: true
        case 127: milestones.running == nil
        default: false
        }
    }
}

extension HealthConfig {
    /// The path of the first URL in the test command.
    fileprivate var probedPath: String? {
        for word in test.flatMap({ $0.split(separator: " ") }) {
            guard let scheme = word.firstRange(of: "://") else { continue }
            let rest = word[scheme.upperBound...]
            return rest.firstIndex(of: "/").map { String(rest[$0...]) } ?? "/"
        }
        return nil
    }
}

extension SwarmTask {
    /// Whether the process exited gracefully and could write its final lines, instead of being
    /// killed or lost.
    fileprivate var endedInPeace: Bool {
        guard let code = status.container?.exitCode else { return false }
        return code != 137 && code != 255
    }
}

extension SeededGenerator {
    /// The next number, without advancing the generator.
    fileprivate var seedOfNext: UInt64 {
        var copy = self
        return copy.next()
    }
}

extension Agents {
    /// A copy of the data needed to generate the logs of all containers.
    package var logs: ContainerLogs {
        ContainerLogs(catalog: catalog, images: images, epoch: epoch, seed: seed)
    }

    /// Returns a container's lines written after `from`, up to and including `to`.
    ///
    /// See ``ContainerLogs/lines(of:node:from:to:limit:silentFrom:)``. A machine that is powered
    /// off writes no lines.
    package func logLines(
        of task: SwarmTask,
        node: Node?,
        from: Moment,
        to: Moment,
        limit: Int? = nil
    ) -> [LogLine] {
        guard let run = runSlot(of: task.id).flatMap({ runs[$0] }) else {
            return imageLines(of: task, node: node, from: from, to: to, limit: limit)
        }
        if task.logDriver?.name == "none" { return [] }
        var lines = run.output.lines(of: task, from: from, to: to, limit: limit)
        guard run.isSucceeded, let handedOver = run.output.lines.last?.moment, to >= handedOver
        else {
            return lines
        }
        // The image's own program took over from the shell command, so its lines all go after the
        // command's output.
        let since = from < handedOver ? .zero : from
        lines += imageLines(of: task, node: node, from: since, to: to, limit: limit).map { line in
            var line = line
            line.moment = max(line.moment, handedOver)
            return line
        }
        return Array(lines.suffix(limit ?? lines.count))
    }

    private func imageLines(
        of task: SwarmTask,
        node: Node?,
        from: Moment,
        to: Moment,
        limit: Int?
    ) -> [LogLine] {
        logs.lines(
            of: task,
            node: node,
            from: from,
            to: to,
            limit: limit,
            silentFrom: silentFrom(task)
        )
    }

    /// Returns the time of a container's next line after `moment`, or `nil` if there is none.
    package func nextLogMoment(of task: SwarmTask, after moment: Moment) -> Moment? {
        if let run = runSlot(of: task.id).flatMap({ runs[$0] }), !run.isSucceeded {
            // The command may write output whenever it wakes.
            let next = run.wakeAt.map { max(Self.beat(notBefore: $0), moment) }
            return run.output.next(after: moment) ?? next
        }
        return logs.nextMoment(of: task, after: moment, silentFrom: silentFrom(task))
    }

    /// When the task's process exited or will exit, even if the managers have not detected it yet.
    private func silentFrom(_ task: SwarmTask) -> Moment? {
        if let slot = containerSlot(of: task.id) { return containers[slot]?.ending?.moment }
        guard let node = task.nodeID, let slot = sessionSlot(of: node) else { return nil }
        return sessions[slot]?.poweredOffAt
    }
}
