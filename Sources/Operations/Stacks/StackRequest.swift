import Basics
package import ClusterSession
package import Compose
package import Operations
package import SwarmModel
package import SwarmStore

/// A request to deploy a stack: its files, name, options and lookup results.
package struct StackRequest: Hashable, Sendable {
    package let stack: ComposeStack
    package let name: StackName
    package var options: StackOptions
    package var rollout = RolloutOptions()
    /// The fingerprint that the stack must still have, so that concurrent changes are detected, or
    /// `nil` to skip the check.
    package var expected: PlanIndex?
    /// The message to record in the history.
    package var message = ""
    package var allowsNoEligibleNode = false
    /// Whether the command waits until the services run.
    package var waits = true
    package var inventories = NodeInventories()
    var facts = StackFacts()

    /// - Throws: `invalidStackName`.
    package init(
        _ stack: ComposeStack,
        as name: String,
        options: StackOptions = StackOptions()
    ) throws(ComposeError) {
        self.stack = stack
        self.name = try StackName(name)
        self.options = options
    }

    /// Returns the request with the information that a snapshot lacks: external networks, secret
    /// contents and image digests.
    package func lookedUp(in session: any ClusterSession) async throws(StackError) -> StackRequest {
        var request = self
        let snapshot = await session.snapshot()
        let store = snapshot.store
        request.facts.now = snapshot.now
        request.facts.hasRealVolumes = snapshot.describesRealData
        let objects = stack.objects(of: name)
        let needed = [
            "network", objects.secrets.isEmpty ? nil : "secret",
            objects.configs.isEmpty && !rollout.isStaged ? nil : "config",
        ]
        do throws(EngineError) { try snapshot.requireAccess(to: needed.compactMap(\.self)) } catch {
            throw .refused("deploy stack \(name.text)", error)
        }
        for network in objects.externalNetworks {
            request.facts.networks[network] = try await Self.network(network, in: session)
        }
        let stored = VersionIndex(store.secrets, name: \.name)
        for secret in objects.secrets {
            guard case .plain(let data) = secret.data else { continue }
            for version in stored.versions(of: secret.name) {
                request.facts.contents[version.id] = await Self.isHeld(data, by: version, session)
            }
        }
        let images = StackSteps(request, in: store).imagesToResolve
        let requestOptions = RequestOptions(sendsRegistryAuth: options.sendsRegistryAuth)
        let limit = max(Self.concurrentLookups, snapshot.concurrentRequests)
        let responses = await images.mapAtOnce(atMost: limit) {
            ($0, await ImageResponse($0, from: session, requestOptions))
        }
        request.facts.images = Dictionary(uniqueKeysWithValues: responses)
        let steps = StackSteps(request, in: store)
        request.facts.missingImages = steps.missingImages(among: steps.unresolvedImages)
        return request
    }

    /// Each lookup needs an SSH session, and sshd allows ten per connection by default.
    ///
    /// - Source: sshd_config(5), `MaxSessions`.
    private static let concurrentLookups = 6

    /// The files that define the services.
    package var files: [String] { stack.services.map(\.location.file).uniqued() }

    /// The full names, with the stack prefix, of the services that exist after the deployment.
    package var serviceNames: [String] { stack.services.map { name.scoped($0.name) } }

    /// The specs that the deployment sends.
    package func sentSpecs(in store: Store) -> [ServiceSpec] {
        StackSteps(self, in: store).services(resolver: nil).compactMap { $0.command?.spec }
    }

    /// The sent specs whose images the nodes cannot pull by themselves.
    package func unpullableSpecs(in store: Store) -> [ServiceSpec] {
        guard facts.images.values.contains(where: \.rulesOutPull) else { return [] }
        return sentSpecs(in: store).filter { spec in
            let names = [
                spec.withoutMarker.task.container.image,
                spec.withoutMarker.labels[StackLabel.image] ?? "",
            ]
            return names.contains { facts.images[$0]?.rulesOutPull == true }
        }
    }

    /// The services whose runs must end before the deployment starts, because it would stop them.
    package func awaitedRuns(in store: Store) -> [Service] {
        guard store.services(of: .stack(name.text)).contains(where: { $0.isRunningOnce(in: store) })
        else { return [] }
        return sentSpecs(in: store).compactMap { spec in
            store.service(named: spec.name).flatMap {
                waitsForRun(of: $0, before: spec, in: store) ? $0 : nil
            }
        }
    }

    func waitsForRun(of service: Service, before spec: ServiceSpec, in store: Store) -> Bool {
        let replacesTasks =
            spec.mode.isJob || spec.mode.replicas == 0
            || !spec.withoutMarker.isSameRelease(as: service.userSpec)
        return replacesTasks && service.isRunningOnce(in: store)
            && !rollout.accepted.accepts(.job, service: service.name, node: name.text)
    }

    /// The services that the deployment creates, starts, stops or gives new tasks.
    package func restartedServices(in store: Store) -> [Service] {
        // A refused step has no command.
        var lenient = self
        lenient.rollout.accepted.append(RiskAcceptance(.data))
        return StackSteps(lenient, in: store).services(resolver: nil).compactMap {
            guard case .createService(let spec)? = $0.command else {
                return $0.command?.restartedService(in: store)
            }
            let service = Service(planned: spec)
            return DataLocation(of: service, mounting: spec, in: store, now: store.now)
                .staysWithData ? service : nil
        }
    }

    /// Checks whether the deployment would be rejected.
    ///
    /// - Throws: the first error.
    package func check(in store: Store) throws(StackError) {
        if let rejection = StackSteps(self, in: store).rejection { throw rejection }
    }

    /// Whether the flags or the labels of any service declare canary steps.
    func hasCanarySteps(in store: Store) -> Bool {
        let specs = try? stack.serviceSpecs(of: name, resolver: StackSteps(self, in: store).planned)
        return rollout.steps != nil
            || specs?.contains { $0.labels[CanaryPlan.stepsLabel] != nil } ?? true
    }

    /// Adds a service's location in the Compose files to an error.
    func located(_ error: StackError, of service: String) -> StackError {
        let written = stack.services.first { name.scoped($0.name) == service }
        return written.map { .written(error, at: $0.location) } ?? error
    }

    /// Adds the location of a service's constraints to an error about its placement.
    func locatedAtConstraints(_ error: StackError, of service: String) -> StackError {
        let written = stack.services.first { name.scoped($0.name) == service }
        return written?.constraintsLocation.map { .written(error, at: $0) }
            ?? located(error, of: service)
    }

    /// Returns whether a secret contains this data, or `nil` if unknown.
    ///
    /// A cluster in this process returns the data, but an engine only reveals whether it matches.
    private static func isHeld(
        _ data: [UInt8],
        by secret: Secret,
        _ session: any ClusterSession
    ) async -> Bool? {
        guard let machines = session as? any MachineSession else {
            return await session.holds(data, in: secret)
        }
        return await machines.plainData(of: secret.id).map { $0 == data }
    }

    private static func network(
        _ name: String,
        in session: any ClusterSession
    ) async throws(StackError) -> FoundNetwork? {
        do throws(EngineError) {
            return try await session.network(called: name)
        } catch {
            throw .refused("find network \(name)", error)
        }
    }
}

/// The information that is looked up before planning a deployment, because snapshots do not contain
/// it.
struct StackFacts: Hashable, Sendable {
    /// The cluster time, which shows whether another operation is still running.
    var now: Moment?
    /// Whether the nodes are real, because a simulated node does not keep a mount's volume options.
    var hasRealVolumes = false
    /// External networks that were found.
    var networks: [String: FoundNetwork] = [:]
    /// Whether each secret's data matches its file.
    var contents: [SecretID: Bool] = [:]
    /// The registry lookup results, by image and tag.
    var images: [String: ImageResponse] = [:]
    /// The warning about the new images that their registries do not have.
    var missingImages: String?
}

/// The result of resolving an image tag.
package enum ImageResponse: Hashable, Sendable {
    case resolved(ResolvedImage)
    /// The registry lookup failed, so each node resolves the tag itself.
    ///
    /// Carries the engine's error.
    case unknown(String)
    /// The registry responded that it has no such tag or digest.
    case missing
    /// The cluster does not use registries.
    case unregistered

    /// Whether the registry has answered that the nodes cannot pull the image.
    ///
    /// Silence is no evidence.
    package var rulesOutPull: Bool { self == .missing || failedLookup?.isDenied == true }

    package var failedLookup: FailedLookup? {
        guard case .unknown(let error) = self else { return nil }
        return FailedLookup(message: error)
    }

    package init(_ image: String, from session: any ClusterSession, _ options: RequestOptions) async
    {
        do throws(EngineError) {
            let found = try await session.resolveImage(image, options: options)
            self = found.map { .resolved($0) } ?? .unregistered
        } catch {
            // Engines pass on the registry's MANIFEST_UNKNOWN or NAME_UNKNOWN with varying status codes.
            let isMissing = ["manifest unknown", "name unknown"].contains(
                where: error.message.contains
            )
            self = isMissing ? .missing : .unknown(error.message)
        }
    }
}
