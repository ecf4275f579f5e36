package import ClusterSession
import Localization
package import Operations
import SwarmModel
package import SwarmStore

extension Risk {
    /// Warns if a change gives a canary more new tasks without promoting it.
    ///
    /// Swarm creates every task from the current spec, and a new leader restarts the update
    /// (UPD-67).
    package static func canaries(in forecast: Forecast, _ store: Store) -> [Risk] {
        let hasElection = forecast.managersBefore.leader != forecast.managersAfter.leader
        return ServiceCanary.partial(in: store).compactMap { canary in
            let (service, name) = (canary.service, canary.service.name)
            if hasElection {
                return Self(
                    .update,
                    "\(name): the election moves one more task to the canary release",
                    service: name
                )
            }
            guard let spec = forecast.services.first(where: { $0.service == service.id })?.spec,
                spec.canary ?? canary.state == canary.state,
                spec.withoutMarker.isSameRelease(as: service.userSpec)
            else { return nil }
            let old = Set(canary.old.map(\.id))
            let tasks = forecast.tasks.filter {
                $0.service == service.id && $0.desired <= .running && $0.state <= .running
            }
            let new = tasks.count { !old.contains($0.id) }
            guard new * canary.total > canary.updated * tasks.count else { return nil }
            return Self(
                .update,
                "\(name): the canary grows from \(canary.updated) of \(canary.total) tasks to \(new) of \(tasks.count)",
                service: name
            )
        }
    }
}

extension Forecast {
    package var endsInCanary: Bool { endsPaused && services.contains { $0.spec?.canary != nil } }
}
