import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore
import SwarmWorld

/// Builds a simulated cluster (`World`) from the known state of an external cluster, in order to
/// forecast it.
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
        let asked = Set(
            request.commands.compactMap { command -> ServiceID? in
                switch command {
                case .updateService(let id, _, _), .rollbackService(let id, _): id
                case .removeService(let id): id
                default: nil
                }
            }
        )
        return estimate(of: snapshot, but: asked, mustStop) { world in
            Forecaster.forecast(
                request,
                in: world,
                at: world.now,
                basis: .estimate,
                mustStop: mustStop
            )
        }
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
        estimate(of: snapshot, but: [], mustStop) { world in
            Forecaster.play(
                script,
                in: world,
                at: world.now,
                basis: .estimate,
                mustStop: mustStop
            )
        }
    }

    /// Builds a simulated cluster from the snapshot and passes it to `run`.
    ///
    /// Updates in progress continue, except for those of the services in `asked`.
    private static func estimate(
        of snapshot: ClusterSnapshot,
        but asked: Set<ServiceID>,
        _ mustStop: () -> Bool,
        run: (World) -> Forecast
    ) -> Forecast {
        let (store, managers, now) = (snapshot.store, snapshot.managers, snapshot.now)
        // Building a World for a large cluster is expensive, so check for cancellation first.
        var cut = Forecast(basis: .estimate, start: now, managers: managers)
        cut.isSettled = false
        cut.isCut = true
        if mustStop() { return cut }
        let catalog = ObservedStarts(in: store, at: now).catalog
        if mustStop() { return cut }
        var world = World(
            mirroring: holdingUpdates(in: store),
            catalog: catalog,
            at: now,
            seed: seed
        )
        resumeUpdates(of: store, but: asked, in: &world)
        var forecast = run(world)
        // Unreachable managers are left out of the simulated cluster but still count toward the
        // total.
        let lost = managers.total - forecast.managersBefore.total
        forecast.managersBefore = managers
        forecast.managersAfter.total += max(0, lost)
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

    /// Resumes the paused updates by resending their specs (UPD-64).
    ///
    /// Services that the commands target are skipped, because the commands take precedence.
    private static func resumeUpdates(
        of store: Store,
        but asked: Set<ServiceID>,
        in world: inout World
    ) {
        for service in store.services
        where service.updateStatus?.state == .updating && !asked.contains(service.id) {
            guard let held = world.store.service(service.id), !stands(service, in: store) else {
                continue
            }
            let command = ClusterCommand.updateService(
                held.id,
                version: held.meta.version,
                spec: held.spec
            )
            _ = world.apply(.request(resumption, command), at: world.now)
        }
    }

    /// Whether the update is stalled waiting for a node (UPD-25).
    ///
    /// Resuming such an update would stop one more of the service's tasks.
    private static func stands(_ service: Service, in store: Store) -> Bool {
        let coming = store.tasks(of: service.id).filter {
            $0.desiredState <= .running && $0.state < .running && $0.spec == service.taskSpec
        }
        return !coming.isEmpty && coming.allSatisfy(\.isRefused)
    }

    /// The request ID for resuming updates, whose responses are ignored.
    private static let resumption: RequestID = 1 << 61
}
