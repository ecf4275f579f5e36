package import Basics
package import SwarmModel

/// A set of stack files after merging, interpolation and validation.
package struct ComposeStack: Hashable, Sendable {
    /// A service's name and location in the stack file.
    package struct Service: Hashable, Sendable {
        package let name: String
        package let location: FileLocation
        /// The location of the placement constraints, if the service has any.
        package let constraintsLocation: FileLocation?
        /// The names in `depends_on`.
        package let dependencies: [String]
    }

    let file: StackFile
    /// Warnings to show before deploying.
    package internal(set) var warnings: [ComposeWarning]
    package internal(set) var unset: UnsetVariables?

    /// The services, sorted by name.
    package var services: [Service] {
        file.services.sorted { $0.key < $1.key }.map {
            Service(
                name: $0.key,
                location: $0.value.location,
                constraintsLocation: $0.value.locations["deploy.placement.constraints"],
                dependencies: $0.value.dependencies
            )
        }
    }
}

/// The networks, secrets and configs of a stack, under their names in the cluster.
package struct StackObjects: Hashable, Sendable {
    /// The networks that services attach to, sorted by name.
    package var networks: [NetworkSpec]
    /// The names of the networks that must already exist.
    package var externalNetworks: [String]
    package var secrets: [SecretSpec]
    package var configs: [ConfigSpec]
}

/// A request that Docker would send to create one object.
package struct StackCreation: Hashable, Sendable {
    package let path: String
    package let body: JSONValue
}

/// Maps the names of networks, configs and secrets to their IDs in the cluster.
package struct StackResolver: Sendable {
    package var networks: [String: NetworkID]
    package var configs: [String: ConfigID]
    package var secrets: [String: SecretID]

    package init(
        networks: [String: NetworkID] = [:],
        configs: [String: ConfigID] = [:],
        secrets: [String: SecretID] = [:]
    ) {
        self.networks = networks
        self.configs = configs
        self.secrets = secrets
    }
}

extension ComposeStack {
    /// Returns the requests that `docker stack deploy` sends for a new stack, in the same order.
    ///
    /// - Parameters:
    ///   - stack: The stack name.
    ///   - id: Returns the existing or future ID for the name of a secret or config.
    /// - Returns: Requests for networks, secrets, configs and services, each group sorted by name.
    /// - Throws: Errors that Docker detects only when it converts the whole stack.
    package func requests(
        of stack: StackName,
        id: (String) -> String
    ) throws(ComposeError) -> [StackCreation] {
        let conversion = StackConversion(file: file, stack: stack)
        func requests(_ kind: String, _ bodies: [JSONValue]) -> [StackCreation] {
            var names: Set<String> = []
            return bodies.map { body in
                let name = body["Name"]?.text ?? ""
                // If two entries in the file resolve to the same name, the second request is an
                // update.
                let isNew = names.insert(name).inserted
                let path = isNew ? "/\(kind)/create" : "/\(kind)/\(id(name))/update"
                return StackCreation(path: path, body: body)
            }
        }
        let services = try withoutActuallyEscaping(id) { id throws(ComposeError) in
            try self.services(conversion, ids: ObjectIDs(secret: id, config: id))
        }
        return requests("networks", conversion.networks)
            + requests("secrets", conversion.objects(file.secrets))
            + requests("configs", conversion.objects(file.configs))
            + requests("services", services)
    }

    private func services(
        _ conversion: StackConversion,
        ids: ObjectIDs
    ) throws(ComposeError) -> [JSONValue] {
        var services: [JSONValue] = []
        for (key, service) in file.services.sorted(by: { $0.key < $1.key }) {
            services.append(
                try ServiceConversion(key: key, service: service, conversion: conversion, ids: ids)
                    .spec()
            )
        }
        return services
    }

    // MARK: - Cluster specs

    /// Returns the networks, secrets and configs of the named stack.
    ///
    /// As in Docker, unused networks are omitted, but unused secrets and configs are included.
    package func objects(of stack: StackName) -> StackObjects {
        let conversion = StackConversion(file: file, stack: stack)
        // Decoding cannot fail, because the same bodies were checked when the stack was loaded.
        func read<Spec: Decodable>(_ bodies: [JSONValue], _ spec: Spec.Type) -> [Spec] {
            // Drop duplicates, because two entries in the file may define the same object.
            let different = bodies.enumerated().filter { !bodies[..<$0].contains($1) }
            return different.compactMap { try? $0.element.decoded(spec) }
        }
        return StackObjects(
            networks: read(conversion.networks, NetworkSpec.self),
            externalNetworks: conversion.externalNetworks,
            secrets: read(conversion.objects(file.secrets), EngineSecretRequest.self).map(\.spec),
            configs: read(conversion.objects(file.configs), ConfigSpec.self)
        )
    }

    /// Returns the specs of all services in the named stack, sorted by name.
    ///
    /// The specs are decoded from the requests that Docker would send, as an engine decodes them.
    ///
    /// - Throws: `notFound` for a name that the resolver does not know, or the engine's error for
    ///   an invalid spec.
    package func serviceSpecs(
        of stack: StackName,
        resolver: StackResolver
    ) throws(ComposeError) -> [ServiceSpec] {
        let ids = ObjectIDs(
            secret: { resolver.secrets[$0]?.description },
            config: { resolver.configs[$0]?.description }
        )
        let bodies = try services(StackConversion(file: file, stack: stack), ids: ids)
        var specs: [ServiceSpec] = []
        for (service, body) in zip(services, bodies) {
            let body = try Self.withNetworkIDs(body, of: service, resolver)
            do throws(JSONError) {
                specs.append(try body.decoded(ServiceSpec.self))
            } catch {
                throw .refused("service \(service.name): \(error)", at: service.location)
            }
        }
        return specs
    }

    /// Replaces network names, which clients use, with the IDs that the cluster stores.
    private static func withNetworkIDs(
        _ body: JSONValue,
        of service: Service,
        _ resolver: StackResolver
    ) throws(ComposeError) -> JSONValue {
        guard var task = body["TaskTemplate"] else { return body }
        var networks: [JSONValue] = []
        for var network in task["Networks"]?.elements ?? [] {
            let name = network["Target"]?.text ?? ""
            guard let id = resolver.networks[name] else {
                throw .notFound(.network, name, service: service.name)
            }
            network["Target"] = .string(id.description)
            networks.append(network)
        }
        task["Networks"] = .array(networks)
        var body = body
        body["TaskTemplate"] = task
        return body
    }
}
