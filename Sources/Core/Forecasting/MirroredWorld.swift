package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore
package import SwarmWorld

/// Builds a simulated cluster (`World`) from the known state of an external cluster, in order to
/// forecast it.
///
/// The result is an estimate that rests on these assumptions:
/// - Running containers are adopted as they are.
/// - The managers agree without delay. Unreachable managers are stopped members of the Raft group,
///   so they count toward the quorum.
/// - A network that a service uses and the engine does not list is the node-local `host` or
///   `bridge`.
/// - A slot's earlier tasks with the same spec count as used restart attempts.
/// - If a service has no update in progress, all of its tasks have the current spec.
/// - Updates in progress are paused until the simulated managers have joined each other. An update
///   whose new tasks no node can run stays paused.
///
/// The failures that count against a node, and the order in which pending tasks are retried, remain
/// unknown.
package enum MirroredWorld {
    /// The simulation's random seed, which is arbitrary because the external cluster's random
    /// choices are unknown.
    private static let seed: UInt64 = 0x5345_4544

    /// Returns an error if the state of the managers makes a forecast impossible.
    ///
    /// An isolated manager reports only its last known state. It cannot know which managers are
    /// alive or what will happen when they reconnect.
    package static func whyNoForecast(_ managers: ManagersSummary) -> EngineError? {
        guard !managers.hasQuorum else { return nil }
        return EngineError(
            status: 503,
            message: "cannot compute a forecast because the managers have no quorum"
        )
    }

    /// Computes an estimated forecast for a cluster that is known only from its objects.
    ///
    /// - Parameters:
    ///   - request: the commands and the time horizon.
    ///   - snapshot: the last known state of the cluster.
    ///   - mustStop: polled periodically, and returns true to end the forecast early.
    /// - Returns: the forecast.
    package static func forecast(
        _ request: ForecastRequest,
        of snapshot: ClusterSnapshot,
        mustStop: () -> Bool
    ) -> Forecast {
        let asked = Set(request.commands.compactMap(\.changedService))
        let script = CommandScript(request.commands)
        return estimate(script, of: snapshot, but: asked, horizon: request.horizon, mustStop)
    }

    /// Computes an estimated forecast for an operation with several commands.
    ///
    /// - Parameters:
    ///   - script: produces the commands and receives their results.
    ///   - snapshot: the last known state of the cluster.
    ///   - mustStop: polled periodically, and returns true to end the forecast early.
    /// - Returns: the forecast.
    package static func play(
        _ script: any ForecastScript,
        of snapshot: ClusterSnapshot,
        mustStop: () -> Bool
    ) -> Forecast {
        estimate(script, of: snapshot, but: [], horizon: ForecastRequest.usualHorizon, mustStop)
    }

    /// Builds a simulated cluster that outlasts a forecast, and has none of the original's secrets.
    ///
    /// - Parameters:
    ///   - snapshot: the last known state of the cluster.
    ///   - volumes: the volumes that the nodes have listed.
    ///   - zones: the zone of each node that has one.
    /// - Returns: the copy, in which updates in progress continue.
    package static func copy(
        of snapshot: ClusterSnapshot,
        volumes: [Volume],
        zones: [NodeID: String]
    ) -> World {
        var store = holdingUpdates(in: snapshot.store)
        store.mirror(secrets: store.secrets.map(\.redacted))
        for volume in volumes { store.create(volume) }
        let seed = seed ^ UInt64(bitPattern: snapshot.now.nanoseconds)
        var world = World(mirroring: store, at: snapshot.now, seed: seed, epoch: snapshot.epoch)
        world.detachFromOriginal(zones: zones)
        // A task that only waited for its predecessor's port has been placed by now.
        _ = resumeUpdates(of: snapshot.store, but: [], judgedBy: world.store, in: &world)
        return world
    }

    /// Builds a simulated cluster from the snapshot and runs the script on it.
    ///
    /// Updates in progress continue, except for those of the services in `asked`.
    private static func estimate(
        _ script: any ForecastScript,
        of snapshot: ClusterSnapshot,
        but asked: Set<ServiceID>,
        horizon: Duration,
        _ mustStop: () -> Bool
    ) -> Forecast {
        let (store, managers, now) = (snapshot.store, snapshot.managers, snapshot.now)
        // Building a World for a large cluster is expensive, so check for cancellation first.
        var cut = Forecast(basis: .estimate, start: now, managers: managers)
        cut.isSettled = false
        cut.isCut = true
        if mustStop() { return cut }
        var world = World(mirroring: holdingUpdates(in: store), at: now, seed: seed)
        if mustStop() { return cut }
        let stalled = resumeUpdates(of: store, but: asked, judgedBy: store, in: &world)
        var forecast = Forecaster.estimate(
            script,
            in: world,
            stalled: stalled,
            horizon: horizon,
            mustStop: mustStop
        )
        forecast.managersBefore = managers
        return forecast
    }

    /// Returns the store with every update in progress paused.
    ///
    /// The simulated managers need a few seconds to join each other, and updates must not advance
    /// during that time.
    private static func holdingUpdates(in store: Store) -> Store {
        let services = store.services.map { service in
            guard service.updateStatus?.state == .updating else { return service }
            var held = service
            held.updateStatus?.state = .paused
            return held
        }
        guard services != store.services else { return store }
        var store = store
        store.mirror(services: services)
        return store
    }

    /// Resumes the paused updates.
    ///
    /// Services that the commands target are skipped, because the commands take precedence.
    ///
    /// - Returns: the updates that stay paused because they wait for a node.
    private static func resumeUpdates(
        of store: Store,
        but asked: Set<ServiceID>,
        judgedBy tasks: Store,
        in world: inout World
    ) -> StalledUpdates {
        var stalled = StalledUpdates()
        for service in store.services
        where service.updateStatus?.state == .updating && !asked.contains(service.id) {
            guard let held = world.store.service(service.id) else { continue }
            if stands(service, in: tasks) {
                stalled.services.append(held)
            } else {
                _ = world.resumeUpdate(of: held)
            }
        }
        return stalled
    }

    /// Whether the update is stalled waiting for a node (UPD-25).
    ///
    /// Resuming such an update would stop one more of the service's tasks.
    private static func stands(_ service: Service, in store: Store) -> Bool {
        let coming = store.startingTasks(of: service)
        return !coming.isEmpty && coming.allSatisfy(\.isRefused)
    }
}
