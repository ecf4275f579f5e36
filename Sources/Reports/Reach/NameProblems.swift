import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Finds the host names in specs that lead to no service, or to the services of several stacks.
struct NameProblems {
    private let links: ServiceLinks
    private let store: Store

    init(_ links: ServiceLinks, store: Store) {
        self.links = links
        self.store = store
    }

    var all: [ReachProblem] {
        links.specs.filter { $0.mode.replicas != 0 }.flatMap { spec -> [ReachProblem] in
            let own = links.links(of: spec)
            return own.map(\.mention.host).uniqued().compactMap { host in
                let targets = own.filter { $0.mention.host == host }
                return targets[0].isConnected
                    ? ambiguous(targets, of: spec) : unreachable(targets[0])
            }
        }
    }

    func unreachable(_ link: ServiceLinks.Link) -> ReachProblem {
        let networks =
            links.spec(of: link.used)?.task.networks.compactMap { store.network($0.target) } ?? []
        var fix = Fix("attach both services to one overlay network")
        if let network = networks.first(where: { !$0.spec.isNodeLocal }),
            let user = links.spec(of: link.user)
        {
            fix = Fix(
                "attach it to a network of the other service",
                .change(user, .addNetwork(network.name))
            )
        }
        return ReachProblem(
            step: .network,
            service: link.user,
            affected: [link.used],
            text: "it likely uses \(link.used) (\(link.mention.source)), but they share no network",
            fixes: [fix]
        )
    }

    private func ambiguous(_ targets: [ServiceLinks.Link], of spec: ServiceSpec) -> ReachProblem? {
        let used = targets.map(\.used).uniqued().sorted()
        // One stack gives its services the same alias on purpose.
        guard Set(used.map { links.spec(of: $0)?.stackName }).count > 1 else { return nil }
        let mention = targets[0].mention
        let own = used.first { links.spec(of: $0)?.stackName == spec.stackName }
        return ReachProblem(
            step: .name,
            service: spec.name,
            affected: used,
            text:
                "the name \(mention.host) (\(mention.source)) resolves to \(Amount.list(used, limit: 4))",
            fixes: [Fix("use the full name of one service, such as \(own ?? used[0])")]
        )
    }

    /// The short names that the services of several stacks have on one network.
    var sharedNames: [(network: Network, name: String, services: [String])] {
        links.bearers.compactMap { address, services in
            guard services.count > 1, Set(services.map { links.spec(of: $0)?.stackName }).count > 1,
                let network = store.network(address.network)
            else { return nil }
            return (network, address.name, services.sorted())
        }.sorted { ($0.network.name, $0.name) < ($1.network.name, $1.name) }
    }
}
