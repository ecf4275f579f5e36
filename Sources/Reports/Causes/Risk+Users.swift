import Basics
import ClusterSession
package import Localization
import Operations
import SwarmModel
package import SwarmStore

/// The running services that use other services, which a change that stops those also affects.
package struct ServiceUsers {
    private let users: [String: [String]]

    /// `ending` has the services that the same change removes or scales to 0.
    package init(in store: Store, besides ending: Set<String> = []) {
        let running = Set(store.services.filter { store.tally(of: $0.id).running > 0 }.map(\.name))
        let links = ServiceLinks(store).all.filter {
            $0.isConnected && running.contains($0.user) && !ending.contains($0.user)
        }
        users = Dictionary(grouping: links, by: \.used).mapValues {
            $0.map(\.user).uniqued().sorted()
        }
    }

    package func text(for service: String) -> LocalizedText? {
        users[service].map { "used by at least \(Amount.list($0, limit: 4))" }
    }
}

extension [Risk] {
    /// Names the users of each service that stops.
    func namingUsers(in store: Store, besides ending: Set<String> = []) -> [Risk] {
        guard contains(where: \.stopsService) else { return self }
        let users = ServiceUsers(in: store, besides: ending)
        var named: Set<String> = []
        return map { risk in
            var risk = risk
            if risk.stopsService, let service = risk.service, named.insert(service).inserted {
                risk.users = users.text(for: service)
            }
            return risk
        }
    }
}

extension Risk {
    fileprivate var stopsService: Bool {
        [.downtime, .outage, .scaledToZero, .removed, .blocked(.constraint), .blocked(.capacity)]
            .contains(cause)
    }
}
