import ArgumentParser
import ClusterSession
import Grammar
import Operations
import Stacks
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
            The next deployment of a stack file restores the file's images.

            Examples:
              skep set image web=nginx:1.27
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

    func validate() throws {
        try gates.checkURLs()
        try options.detaching.reject(with: ["--gate": !gates.gates.isEmpty])
    }

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console, probing: probe) { runner, snapshot in
            var runner = runner
            runner.wait.sendsRegistryAuth = registryAuth.isSet
            runner.wait.gates = gates.gates
            let requests = try await requests(&runner, in: snapshot.store)
            return try await runner.run("Update", requests)
        }
    }

    private func requests(_ runner: inout ChangeRunner, in store: Store) async throws
        -> [ServiceRequest]
    {
        var rollout = arguments.canary.rollout
        rollout.gates = gates.gates
        rollout.hasProbe = probe.maxErrors != nil
        var releases: [(service: Service, image: ResolvedImage, plan: CanaryPlan?)] = []
        let known = ServiceSelection(in: store, runner.progress)
        for request in arguments.images {
            let service = try known.one(request.service)
            guard !releases.contains(where: { $0.service.id == service.id }) else {
                throw CLIError("\(service.name) is listed more than once")
            }
            let response =
                noResolveImage
                ? .unregistered
                : await ImageResponse(request.value, from: runner.session, runner.options)
            let image = resolved(request.value, as: response, for: service, runner)
            let isNew = image.reference != service.spec.task.container.image
            if isNew { runner.lookups[image.reference] = response }
            releases.append(
                (service, image, isNew ? try rollout.canaryPlan(labels: service.spec.labels) : nil)
            )
        }
        let canaries = releases.filter { $0.plan != nil }.map(\.service.name)
        if gates.needCanary, canaries.isEmpty {
            runner.progress.warn("no canary is in progress, so the gates do not run")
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
    private func resolved(
        _ image: String,
        as response: ImageResponse,
        for service: Service,
        _ runner: ChangeRunner
    ) -> ResolvedImage {
        let running = service.spec.task.container.image
        var keepsDigest = running.hasPrefix((ImageReference(image)?.familiar ?? image) + "@")
        switch response {
        case .resolved(let found): return found
        case .unregistered: keepsDigest = false
        case .missing where keepsDigest:
            runner.progress.warn(
                "\(service.name): the registry does not have \(image), so the service keeps its build"
            )
        case .missing: break
        case .unknown(let error):
            runner.progress.warn("\(service.name): \(error)")
            keepsDigest =
                keepsDigest
                && FailedLookup(message: error).keepsDigest(
                    sendsLogin: runner.options.sendsRegistryAuth
                )
        }
        return ResolvedImage(reference: keepsDigest ? running : image)
    }
}
