import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

extension SwarmCheck {
    /// The checks for services that run, but that requests do not reach.
    static let reach = [
        SwarmCheck(
            "broken-route",
            .service,
            .failure,
            "Traefik routes that do not work",
            message: "its Traefik route does not work",
            cause: ""
        ) { $0.matches(of: .route, among: TraefikRoutes($0.specs, store: $0.store).problems) },
        SwarmCheck(
            "uncertain-route",
            .service,
            .warning,
            "Traefik routes that may not work",
            cause: "requests through the proxy can time out or get a 404 response"
        ) {
            $0.matches(
                of: .uncertainRoute,
                among: TraefikRoutes($0.specs, store: $0.store).problems
            )
        },
        SwarmCheck(
            "no-shared-network",
            .service,
            .warning,
            "Services that name a service on another network",
            cause: "the name of a service resolves only on the networks that it is attached to"
        ) { $0.matches(of: .network, among: $0.names.all) },
        SwarmCheck(
            "ambiguous-name",
            .service,
            .warning,
            "Services that use a name of several stacks",
            cause:
                "a connection can reach either service, such as the database of another environment"
        ) { $0.matches(of: .name, among: $0.names.all) },
        SwarmCheck(
            "shared-name",
            .network,
            .note,
            "Short names that several stacks have on one network",
            cause: "a client that uses such a name can reach either service"
        ) { context in
            let fix = Fix("use the full names of these services in their clients")
            return context.names.sharedNames.map { network, name, services in
                let detail: LocalizedText = "\(name) resolves to \(Amount.list(services, limit: 4))"
                return Match(
                    objects: [Finding.Subject(.network(network.id), network.name, detail)],
                    fixes: [fix]
                )
            }
        },
    ]
}

extension CheckContext {
    fileprivate var specs: [ServiceSpec] { services.map(\.spec) }
    fileprivate var names: NameProblems { NameProblems(ServiceLinks(specs), store: store) }

    fileprivate func matches(of step: ReachProblem.Step, among problems: [ReachProblem])
        -> [SwarmCheck.Match]
    {
        problems.filter { $0.step == step }.compactMap { problem in
            store.service(named: problem.service).map {
                SwarmCheck.Match(
                    objects: [.of($0, problem.text)],
                    fixes: problem.fixes.withRisks(for: $0, in: store)
                )
            }
        }
    }
}
