import Agents
import Basics
import ClusterSession
import ContainerShell
import Machines
import SwarmModel
import SwarmStore

// Simulates image programs that are not shell commands. As for swarm tasks, skep's image catalog
// defines their output and when they exit.
extension EngineHost {
    /// Simulates an image's main program.
    ///
    /// - Returns: its exit code.
    func actOut(_ id: ContainerID) async -> Int32 {
        guard let host = context.host, let container = engine.containers[id],
            let origin = engine.images[container.imageID]?.origin
        else { return 127 }
        let agents = await host.logView().agents
        let profile = agents.catalog.profile(of: origin) ?? ImageProfile()
        let start = await host.now
        let task = Self.task(for: container, image: origin, at: start)
        var random = SeededGenerator(seed: FNV.hash(id.description.utf8))
        let exit = Self.exit(of: container, profile)
        let end = exit.map {
            start + profile.start.duration(using: &random) + $0.after.duration(using: &random)
        }
        var last = start
        let key = id.description
        while !processes.isKilled(key) {
            let next = agents.nextLogMoment(of: task, after: last)
            let due = [next, end].compactMap(\.self).min() ?? last + .seconds(86_400)
            let now = await host.now
            let event = due > now ? await hear(key, within: due - now) : .woke
            guard let event else { return Self.killed }
            if case .signal(let number) = event, [2, 3, 15].contains(number) {
                return await stopped(profile, by: number, &random, key)
            }
            let present = await host.now
            for line in agents.logLines(of: task, node: nil, from: last, to: present, limit: 1_000)
            {
                let output = ShellOutput.out(line.text + "\n")
                await deliver(
                    line.stream == .stderr ? ShellOutput(error: output.out) : output,
                    of: key
                )
            }
            last = present
            if let end, let exit, present >= end { return exit.code }
        }
        return Self.killed
    }

    private func stopped(
        _ profile: ImageProfile,
        by signal: UInt8,
        _ random: inout SeededGenerator,
        _ key: String
    ) async -> Int32 {
        let time = profile.stop.duration(using: &random)
        let end = await context.now + time
        while true {
            let now = await context.now
            guard now < end else { break }
            guard await hear(key, within: end - now) != nil else { return Self.killed }
        }
        return profile.stopExitCode == 143 ? 128 + Int32(signal) : profile.stopExitCode
    }

    /// Builds a swarm task that mirrors the container, because simulated logs are generated only
    /// for tasks.
    private static func task(
        for container: StandaloneContainer,
        image: String,
        at start: Moment
    ) -> SwarmTask {
        var random = SeededGenerator(
            seed: FNV.hash(container.id.description.utf8)
        )
        var spec = TaskSpec()
        spec.container.image = image
        spec.container.environment = container.config.texts("Env")
        var milestones = TaskMilestones(created: start)
        milestones.record(.starting, at: start)
        milestones.record(.running, at: start)
        return SwarmTask(
            id: TaskID(using: &random),
            meta: ObjectMeta(),
            serviceID: .none,
            serviceName: container.name,
            slot: 1,
            nodeID: nil,
            spec: Shared(spec),
            specVersion: nil,
            status: TaskStatus(state: .running, timestamp: start, message: "started"),
            desiredState: .running,
            milestones: milestones
        )
    }

    /// Returns the rule by which the program exits on its own, or `nil` if it keeps running.
    private static func exit(of container: StandaloneContainer, _ profile: ImageProfile)
        -> ExitRule?
    {
        let environment = container.config.texts("Env").map { $0.lowercased() }
        return profile.exits.first { rule in
            rule.conditions.allSatisfy {
                environment.contains("\($0.name)=\($0.value)".lowercased())
            }
        }
    }

    /// Returns whether an image's program passes the image's own health check.
    func isHealthy(_ container: StandaloneContainer) async -> Bool {
        guard let host = context.host, let origin = engine.images[container.imageID]?.origin else {
            return false
        }
        let catalog = await host.logView().agents.catalog
        return !(catalog.profile(of: origin)?.health.isNeverHealthy ?? false)
    }
}

extension DurationRange {
    fileprivate func duration(using random: inout SeededGenerator) -> Duration {
        random.duration(in: .nanoseconds(low) ... .nanoseconds(high))
    }
}
