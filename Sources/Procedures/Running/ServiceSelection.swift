import ClusterSession
import Operations
import Reports
package import SwarmModel
package import SwarmStore

/// Resolves the names of services and stacks, with docker's error messages.
package struct ServiceSelection {
    private let resolver: NameResolver

    package init(in store: Store, _ progress: any FrontEnd) {
        resolver = NameResolver(changing: ClusterSnapshot(of: store, now: store.now), progress)
    }

    private var store: Store { resolver.cluster.store }

    /// Returns the matching services in argument order, without duplicates.
    ///
    /// - Throws: an error for the first argument that matches no service or stack.
    package func services(_ arguments: [String]) throws(RunError) -> [Service] {
        var found: [Service] = []
        for word in arguments {
            for service in try services(word)
            where !found.contains(where: { $0.id == service.id }) {
                found.append(service)
            }
        }
        return found
    }

    /// The services that a verb applies to, or else the first one, so that the verb reports its error.
    func services(_ arguments: [String], where applies: (Service) -> Bool) throws(RunError)
        -> [Service]
    {
        let all = try services(arguments)
        return all.contains(where: applies) ? all.filter(applies) : Array(all.prefix(1))
    }

    private func services(_ word: String) throws(RunError) -> [Service] {
        if let service = service(word) { return [service] }
        let members = store.services.filter { $0.stack == word }
        guard members.isEmpty else { return members }
        throw RunError(noSuch: "service or stack", word)
    }

    func subject(_ word: String) throws(RunError) -> ObjectReference {
        _ = try services(word)
        return service(word).map { .service($0.id) } ?? .stack(word)
    }

    /// Returns the single service that `word` refers to.
    ///
    /// - Throws: Docker's error message if there is no match.
    package func one(_ word: String) throws(RunError) -> Service {
        guard let service = service(word) else {
            throw RunError(noSuch: "service", word)
        }
        return service
    }

    private func service(_ word: String) -> Service? {
        (try? resolver.serviceOrStack(word))?.service.flatMap { store.service($0) }
    }
}
