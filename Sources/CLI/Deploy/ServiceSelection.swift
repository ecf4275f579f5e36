import ArgumentParser
import Basics
import Grammar
import Reports
import SwarmModel
import SwarmStore

/// Resolves services by name, ID, ID prefix or stack name.
enum ServiceSelection {
    /// Returns the matching services in argument order, without duplicates.
    ///
    /// - Throws: an error for the first argument that matches no service or stack.
    static func services(_ arguments: [String], in store: Store) throws(Failure) -> [Service] {
        var found: [Service] = []
        for word in arguments {
            for service in try services(word, in: store)
            where !found.contains(where: { $0.id == service.id }) {
                found.append(service)
            }
        }
        return found
    }

    private static func services(_ word: String, in store: Store) throws(Failure) -> [Service] {
        if let service = service(word, in: store) { return [service] }
        let members = store.services.filter { $0.stack == word }
        guard members.isEmpty else { return members }
        throw Failure("no such service or stack: \(word)")
    }

    static func subject(_ word: String, in store: Store) throws(Failure) -> ObjectReference {
        _ = try services(word, in: store)
        return service(word, in: store).map { .service($0.id) } ?? .stack(word)
    }

    /// Returns the single service that `word` refers to.
    ///
    /// - Throws: Docker's error message if there is no match.
    static func one(_ word: String, in store: Store) throws(Failure) -> Service {
        guard let service = service(word, in: store) else {
            throw Failure("no such service: \(word)")
        }
        return service
    }

    private static func service(_ word: String, in store: Store) -> Service? {
        if let service = store.service(named: word), service.name == word { return service }
        // A stack name takes precedence, because it can also be the prefix of a service ID.
        if store.services.contains(where: { $0.stack == word }) { return nil }
        guard word.count >= NameResolver.shortestID else { return nil }
        let matches = store.services.filter { "\($0.id)".hasPrefix(word) }
        return matches.count == 1 ? matches[0] : nil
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
    func services(in store: Store, where applies: (Service) -> Bool = { _ in true }) throws
        -> [Service]
    {
        let all = try ServiceSelection.services(names, in: store)
        return all.contains(where: applies) ? all.filter(applies) : Array(all.prefix(1))
    }
}
