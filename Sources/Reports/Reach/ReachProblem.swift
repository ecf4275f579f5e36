import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// A mistake in the specs that keeps requests from a running service.
///
/// The checks, `why` and forecasts all report these.
struct ReachProblem: Hashable {
    /// The steps on the way to a service, in order.
    enum Step: Comparable {
        case route, uncertainRoute, network, name
    }

    let step: Step
    /// The service whose spec needs the fix.
    let service: String
    /// The services that are hard to reach because of it.
    let affected: [String]
    /// The mistake, worded to follow the service's name.
    let text: LocalizedText
    let fixes: [Fix]

    static func all(in specs: [ServiceSpec], store: Store) -> [ReachProblem] {
        TraefikRoutes(specs, store: store).problems
            + NameProblems(ServiceLinks(specs), store: store).all
    }
}

extension Fix.Step {
    static func change(_ spec: ServiceSpec, _ edit: ServiceEdit) -> Self {
        .update(service: spec.name, [edit], isInStack: spec.stackName != nil)
    }
}

extension Risk {
    /// Returns the mistakes that a change adds.
    static func reach(in forecast: Forecast, before store: Store) -> [Risk] {
        let changed = forecast.services.filter { outlook in
            guard let new = outlook.spec, let old = store.service(outlook.service)?.spec else {
                return outlook.spec != nil
            }
            return old.userLabels != new.userLabels || old.task.container != new.task.container
                || old.task.networks != new.task.networks || old.endpoint != new.endpoint
                || (old.mode.replicas == 0) != (new.mode.replicas == 0)
        }
        if changed.isEmpty { return [] }
        let affected = Set(forecast.services.map(\.service))
        let specs =
            store.services.filter { !affected.contains($0.id) }.map(\.spec)
            + forecast.services.compactMap(\.spec)
        var later = store
        later.mirror(networks: store.networks + forecast.networks)
        let problems = ReachProblem.all(in: specs, store: later)
        let known =
            problems.isEmpty ? [] : ReachProblem.all(in: store.services.map(\.spec), store: store)
        return problems.filter { new in
            !known.contains { $0.service == new.service && $0.text == new.text }
        }.map {
            Risk(.unreachable, "\($0.service): \($0.text)", service: $0.service, fixes: $0.fixes)
        }
    }
}

extension ServiceSpec {
    fileprivate var userLabels: [String: String] { labels.withoutInternalLabels }
}
