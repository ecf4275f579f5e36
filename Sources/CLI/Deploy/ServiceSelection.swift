import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Resolves the names of services and stacks, with docker's error messages.
struct ServiceSelection {
    private let resolver: NameResolver

    init(in store: Store, _ progress: ProgressLine) {
        resolver = NameResolver(changing: ClusterSnapshot(of: store, now: store.now), progress)
    }

    private var store: Store { resolver.cluster.store }

    /// Returns the matching services in argument order, without duplicates.
    ///
    /// - Throws: an error for the first argument that matches no service or stack.
    func services(_ arguments: [String]) throws(CLIError) -> [Service] {
        var found: [Service] = []
        for word in arguments {
            for service in try services(word)
            where !found.contains(where: { $0.id == service.id }) {
                found.append(service)
            }
        }
        return found
    }

    private func services(_ word: String) throws(CLIError) -> [Service] {
        if let service = service(word) { return [service] }
        let members = store.services.filter { $0.stack == word }
        guard members.isEmpty else { return members }
        throw CLIError(noSuch: "service or stack", word)
    }

    func subject(_ word: String) throws(CLIError) -> ObjectReference {
        _ = try services(word)
        return service(word).map { .service($0.id) } ?? .stack(word)
    }

    /// Returns the single service that `word` refers to.
    ///
    /// - Throws: Docker's error message if there is no match.
    func one(_ word: String) throws(CLIError) -> Service {
        guard let service = service(word) else {
            throw CLIError(noSuch: "service", word)
        }
        return service
    }

    private func service(_ word: String) -> Service? {
        (try? resolver.serviceOrStack(word))?.service.flatMap { store.service($0) }
    }
}

struct ServiceNames: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var names: [String]

    /// The services that the command applies to.
    ///
    /// If it applies to none, the first service is returned so that the command reports its error.
    func services(
        in store: Store,
        _ progress: ProgressLine,
        where applies: (Service) -> Bool = { _ in true }
    ) throws
        -> [Service]
    {
        let all = try ServiceSelection(in: store, progress).services(names)
        return all.contains(where: applies) ? all.filter(applies) : Array(all.prefix(1))
    }
}
