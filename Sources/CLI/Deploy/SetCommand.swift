import ArgumentParser
import ClusterSession
import Grammar
import Operations
import SwarmModel
import SwarmStore

struct SetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change the image or the environment of services.",
        discussion: """
            Examples:
              skep set image web=nginx:1.27
              skep set env web LOG_LEVEL=debug
            """,
        subcommands: [SetImageCommand.self, SetEnvCommand.self]
    )
}

/// `skep set image SERVICE=IMAGE…`: releases images without a stack file.
struct SetImageCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "image",
        abstract: "Change the image of one or more services.",
        discussion: """
            Checks every service before it changes the first one. The services share one canary. \
            The next deployment of a stack file restores the file's images. --gate and --probe \
            imply --wait.

            Examples:
              skep set image web=nginx:1.27 --wait
              skep set image shop_web=web:2.1 shop_api=api:2.1 --canary 1
              skep set image shop_web=web:2.1 --steps 1,25% --bake 2m --gate ./smoke.sh
            """
    )

    @OptionGroup var arguments: SetImageArguments

    @OptionGroup var registryAuth: RegistryAuthOption

    @Flag(help: "Do not query the registry to resolve the image's digest.")
    var noResolveImage = false

    @OptionGroup var gates: GateOptions
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func validate() throws { try gates.checkURLs() }

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console, probing: probe) { work, snapshot in
            var work = work
            work.wait.sendsRegistryAuth = registryAuth.isSet
            work.wait.gates = gates.gates
            return try await work.run("Update", requests(work, in: snapshot.store)) {
                watch in
                let result = try await work.wait.follow(
                    watch.services,
                    toEnd: work.waits || probe.url != nil
                )
                return try work.output.finish(result, after: work.progress)
            }
        }
    }

    private func requests(_ work: ChangeRunner, in store: Store) async throws -> [ServiceRequest] {
        var rollout = arguments.canary.rollout
        rollout.gates = gates.gates
        rollout.hasProbe = probe.maxErrors != nil
        var releases: [(service: Service, image: ResolvedImage, plan: CanaryPlan?)] = []
        let known = ServiceSelection(in: store, work.progress)
        for request in arguments.images {
            let service = try known.one(request.service)
            guard !releases.contains(where: { $0.service.id == service.id }) else {
                throw Failure("\(service.name) is listed more than once")
            }
            let image = await resolved(request.value, for: service, work)
            let isNew = image.reference != service.spec.task.container.image
            releases.append(
                (service, image, isNew ? try rollout.canaryPlan(labels: service.spec.labels) : nil)
            )
        }
        let canaries = releases.filter { $0.plan != nil }.map(\.service.name)
        if !gates.gates.isEmpty, canaries.isEmpty {
            work.progress.warn("no canary is in progress, so the gates do not run")
        }
        return releases.map {
            ServiceRequest(
                .image($0.image.reference, $0.plan, with: canaries, platforms: $0.image.platforms),
                of: $0.service.id,
                by: .current()
            )
        }
    }

    /// Adds the digest first, so that a tag that has not moved is no new release.
    private func resolved(_ image: String, for service: Service, _ work: ChangeRunner) async
        -> ResolvedImage
    {
        let unresolved = ResolvedImage(reference: image)
        if noResolveImage { return unresolved }
        do {
            return try await work.session.resolveImage(image, options: work.options) ?? unresolved
        } catch {
            work.progress.warn("\(service.name): \(error.message)")
            // A node that pulled an image by digest has no tag for it.
            let running = service.spec.task.container.image
            return running.hasPrefix((ImageReference(image)?.familiar ?? image) + "@")
                ? ResolvedImage(reference: running) : unresolved
        }
    }
}
