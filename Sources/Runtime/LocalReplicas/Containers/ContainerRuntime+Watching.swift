import Basics
import EngineClient
import POSIX
import Replicas
import SwarmModel

// Monitors the engine's events, its availability and the containers' health.
extension ContainerRuntime {
    /// The ping interval, equal to the node heartbeat (DIS-1).
    ///
    /// Pings are needed because a healthy event stream can also be silent.
    private static let heartbeat = Duration.seconds(5)

    func followEvents() async {
        let filter = EngineRequest.filters(
            engine.ownOnly.merging(["type": ["container"]]) { own, _ in own }
        )
        while !Task.isCancelled {
            // An engine sends the response headers before it subscribes to events, so start a
            // second earlier.
            let since = EngineRequest.seconds((WallTime.now + .seconds(-1)).nanoseconds)
            let request = EngineRequest(.get, "/events", query: [filter, ("since", since)])
            if let events = try? await engine.connection.stream(request) {
                for task in localReplicas.keys { look(at: task) }
                try? await read(events)
            }
            try? await Task.sleep(for: Self.pause)
        }
    }

    private func read(_ events: EngineStream) async throws {
        var lines = LineCutter()
        for try await piece in events {
            for line in lines.feed(piece) {
                guard let event = try? JSONValue(bytes: line), let action = event["Action"]?.text,
                    ["start", "die", "destroy", "remove", "health_status"].contains(
                        where: action.hasPrefix
                    ),
                    let label = event["Actor"]?["Attributes"]?[ContainerEngine.Label.task]?.text,
                    let task = TaskID(label)
                else { continue }
                look(at: task)
            }
        }
    }

    func followHeartbeat() async {
        var wasSilent = false
        silence.continuation.yield(false)
        while (try? await Task.sleep(for: wasSilent ? Self.pause : Self.heartbeat)) != nil {
            let isSilent =
                (try? await engine.connection.quick.send(EngineRequest(.get, "/_ping"))) == nil
            guard isSilent != wasSilent, !Task.isCancelled else { continue }
            wasSilent = isSilent
            silence.continuation.yield(isSilent)
            let event =
                isSilent
                ? "is unreachable, so the nodes are down until it responds" : "is reachable again"
            emit("the engine at \(engine.connection.target.address) \(event)")
        }
    }

    // MARK: - Health

    /// Starts running a container's health check, for engines that do not run it themselves.
    func watchHealth(of container: InspectedContainer, _ task: TaskID, _ check: HealthCount) {
        guard localReplicas[task]?.instance.health == nil else { return }
        let session = HealthCheckSession(check, in: container.id, on: engine.connection)
        let start = container.startedAt ?? .now
        localReplicas[task]?.instance.health = Task.detached { [self] in
            await check.watch {
                WallTime.now - start
            } probe: {
                await session.probe()
            } report: { record in
                await self.note(record, of: task)
            }
            await session.close()
        }
    }
}
