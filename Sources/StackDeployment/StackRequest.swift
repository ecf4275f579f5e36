package import Basics
package import ClusterSession
package import Compose
import SwarmModel
package import SwarmStore

/// A stack that is to be deployed: its files, its name, how, and what was found out about it.
package struct StackRequest: Hashable, Sendable {
    package let stack: ComposeStack
    package let name: StackName
    package var options: StackOptions
    /// What the stack must be at still; `nil` = whatever it is.
    package var expected: PlanIndex?
    var facts = StackFacts()
    /// The earlier deployment that it is brought back to; `nil` = the files say what it will be.
    var record: StackRecord?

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

    /// The same with what no snapshot tells: networks of the engine, contents of secrets, images.
    package func lookedUp(in session: any ClusterSession) async throws(StackError) -> StackRequest {
        var request = self
        let store = await session.snapshot().store
        let objects = stack.objects(of: name)
        for network in objects.externalNetworks {
            request.facts.networks[network] = try await Self.network(network, in: session)
        }
        for secret in objects.secrets {
            guard case .plain(let data) = secret.data else { continue }
            for version in RotatedName.versions(of: secret.name, in: store.secrets, \.name) {
                request.facts.contents[version.id] = await Self.isHeld(data, by: version, session)
            }
        }
        let images = StackSteps(request, in: store).imagesToResolve
        let requestOptions = RequestOptions(sendsRegistryAuth: options.sendsRegistryAuth)
        request.facts.images = await withTaskGroup(of: (String, ImageAnswer).self) { group in
            for image in images {
                group.addTask {
                    (image, await ImageAnswer(image, from: session, requestOptions))
                }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
        return request
    }

    /// Finds out whether the stack would be refused.
    ///
    /// - Throws: the first reason.
    package func check(in store: Store) throws(StackError) {
        if let refusal = StackSteps(self, in: store).refusal { throw refusal }
    }

    /// The services that a deployment would remove.
    package func pruned(in store: Store) -> [ServiceID] {
        options.prune ? StackSteps(self, in: store).prunable.map(\.id) : []
    }

    /// An error about a service with where the files have that.
    func located(_ error: StackError, of service: String) -> StackError {
        let written = stack.services.first { name.scoped($0.name) == service }
        return written.map { .written(error, at: $0.place) } ?? error
    }

    /// An embedded cluster tells what is in its secrets; an engine only whether it is the same.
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

/// What was asked for before a plan was made, since no snapshot tells it.
struct StackFacts: Hashable, Sendable {
    /// External networks that were found.
    var networks: [String: FoundNetwork] = [:]
    /// Whether secrets hold what their file does.
    var contents: [SecretID: Bool] = [:]
    /// What registries said, by image and tag.
    var images: [String: ImageAnswer] = [:]
}

/// What came of the question what an image's tag stands for.
enum ImageAnswer: Hashable, Sendable {
    case resolved(ResolvedImage)
    /// The registry does not tell, and each node pulls what it finds: docker's warning.
    case unknown(String)
    /// Images come from no registry here.
    case unregistered

    init(_ image: String, from session: any ClusterSession, _ options: RequestOptions) async {
        do throws(EngineError) {
            let found = try await session.resolveImage(image, options: options)
            self = found.map { .resolved($0) } ?? .unregistered
        } catch {
            self = .unknown(error.message)
        }
    }
}
