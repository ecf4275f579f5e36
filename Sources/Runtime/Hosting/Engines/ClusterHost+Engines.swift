import Agents
import Basics
import ClusterSession
package import Machines
package import SwarmModel
import SwarmStore
import SwarmWorld

extension ClusterHost {
    /// Waits until the cluster's clock reaches a time, even if the clock is paused or changes
    /// speed.
    ///
    /// Returns early if the task is canceled or the host is closed. If the cluster is rewound, the
    /// remaining wait starts from the new time.
    func sleep(until moment: Moment) async {
        var (end, era, last) = (moment, self.era, now)
        while !Task.isCancelled, !isClosed, now < end {
            if era != self.era { (end, era) = (now + (end - last), self.era) }
            last = now
            let time = virtualClock.time(of: end)
            await withTaskGroup(of: Void.self) { group in
                if let time { group.addTask { [clock] in await clock.sleep(until: time) } }
                group.addTask { await self.clockChange() }
                await group.next()
                group.cancelAll()
            }
        }
    }

    private func clockChange() async {
        let number = sleepers.nextNumber()
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                if Task.isCancelled || isClosed { return continuation.resume() }
                sleepers.add(number, until: nil, continuation)
            }
        } onCancel: {
            Task { await self.wakeSleeper(number) }
        }
    }

    private func wakeSleeper(_ number: UInt64) { sleepers.wake(number) }

    /// Notifies the cluster's readers that a machine's standalone containers changed.
    func noteEngines() {
        guard !isClosed else { return }
        publisher.record()
        rearm()
    }

    /// The standalone containers on all machines that are currently nodes of the swarm.
    var singleContainers: [StandaloneContainerInfo] {
        let containers = stateCache.containers
        guard !containers.isEmpty else { return [] }
        return world.store.nodes.filter { !world.agents.hasLeft($0.id) }.flatMap { node in
            (containers[node.description.hostname] ?? []).map { container in
                StandaloneContainerInfo(container, on: node.id, epoch: identity.epoch)
            }
        }
    }
}

extension StandaloneContainerInfo {
    fileprivate init(_ container: StandaloneContainer, on node: NodeID, epoch: WallTime) {
        let moment = { (time: WallTime) in Moment.zero + (time - epoch) }
        let run = container.run
        let since = container.isRunning ? run.startedAt : run.endedAt
        self.init(
            id: container.id,
            node: node,
            name: container.name,
            image: container.image,
            command: container.command,
            state: run.phase.rawValue,
            exitCode: run.exitCode,
            health: container.health?.status ?? "",
            createdAt: moment(container.createdAt),
            since: moment(since ?? container.createdAt),
            addresses: container.endpoints.filter { !$0.address.isEmpty }
                .map { "\($0.network) \($0.address)" },
            ports: container.ports.filter { $0.address != "::" }
                .map { "\($0.hostPort)→\($0.port)/\($0.transport)" }
        )
    }
}

extension HostSession: EngineSource {
    package func engine(of machine: String) async -> any RunningEngine {
        await host.engines.engine(of: machine, EngineContext(host))
    }

    package func machineEvents() async -> AsyncStream<EngineEvent> {
        host.stateCache.listen()
    }
}
