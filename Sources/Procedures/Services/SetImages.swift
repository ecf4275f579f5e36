import ClusterSession
package import Grammar
package import Operations
import Stacks
import SwarmModel

/// Releases new images, with the canary that the options or the services' labels ask for.
package struct SetImages: SubcommandProcedure {
    private let images: [Assignment<String>]
    package var rollout = RolloutOptions()
    package var resolvesImages = true

    package init(_ images: [Assignment<String>]) { self.images = images }

    package var arguments: [String] {
        ["set", "image"] + images.map { "\($0.service)=\($0.value)" }
    }

    package func run(in context: RunContext) async throws -> Outcome {
        var context = context
        context.wait.gates = rollout.gates
        var rollout = rollout
        rollout.hasProbe = context.wait.probe?.hasLimit == true
        var lookups: [String: ImageResponse] = [:]
        var releases: [(service: Service, image: ResolvedImage, plan: CanaryPlan?)] = []
        let known = await context.selection
        for request in images {
            let service = try known.one(request.service)
            guard !releases.contains(where: { $0.service.id == service.id }) else {
                throw RunError("\(service.name) is listed more than once")
            }
            let response =
                resolvesImages
                ? await ImageResponse(request.value, from: context.session, context.options)
                : .unregistered
            let image = resolved(request.value, as: response, for: service, context)
            let isNew = image.reference != service.spec.task.container.image
            if isNew { lookups[image.reference] = response }
            releases.append(
                (service, image, isNew ? try rollout.canaryPlan(labels: service.spec.labels) : nil)
            )
        }
        let canaries = releases.filter { $0.plan != nil }.map(\.service.name)
        if rollout.gates.contains(where: RolloutOptions.needsCanary), canaries.isEmpty {
            context.progress.warn("no canary is in progress, so the gates do not run")
        }
        let requests = releases.map {
            ServiceRequest(
                .image($0.image.reference, $0.plan, with: canaries, platforms: $0.image.platforms),
                of: $0.service.id,
                by: .current()
            )
        }
        return try await context.change("Update", requests, lookups: lookups)
    }

    /// Adds the digest first, so that a tag that has not moved is no new release.
    private func resolved(
        _ image: String,
        as response: ImageResponse,
        for service: Service,
        _ context: RunContext
    ) -> ResolvedImage {
        let running = service.spec.task.container.image
        var keepsDigest = running.hasPrefix((ImageReference(image)?.familiar ?? image) + "@")
        switch response {
        case .resolved(let found): return found
        case .unregistered: keepsDigest = false
        case .missing where keepsDigest:
            context.progress.warn(
                "\(service.name): the registry does not have \(image), so the service keeps its build"
            )
        case .missing: break
        case .unknown(let error):
            context.progress.warn("\(service.name): \(error)")
            keepsDigest =
                keepsDigest
                && FailedLookup(message: error).keepsDigest(
                    sendsLogin: context.options.sendsRegistryAuth
                )
        }
        return ResolvedImage(reference: keepsDigest ? running : image)
    }
}
