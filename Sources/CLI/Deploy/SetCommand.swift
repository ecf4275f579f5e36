import ArgumentParser
import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

struct SetCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change the image of services.",
        discussion: """
            Examples:
              skep set image web=nginx:1.27
            """,
        subcommands: [SetImageCommand.self]
    )
}

/// `skep set image SERVICE=IMAGE…`: releases images without a stack file.
struct SetImageCommand: AsyncParsableCommand {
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

    @Argument(
        help: ArgumentHelp("Service names and their new images.", valueName: "service=image"),
        completion: .services
    )
    var assignments: [String]

    @Flag(help: "Wait until all tasks are updated and running.")
    var wait = false

    @Flag(help: "Send registry credentials to the nodes.")
    var withRegistryAuth = false

    @Flag(help: "Do not query the registry to resolve the image's digest.")
    var noResolveImage = false

    @OptionGroup var canary: CanaryOptions
    @OptionGroup var gates: GateOptions
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws { _ = try requests() }

    private func requests() throws -> [(name: String, image: String)] {
        try assignments.map { word in
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            guard parts.count == 2, ImageReference(parts[1]) != nil else {
                throw ValidationError(
                    "invalid argument \(word): expected SERVICE=IMAGE, such as web=nginx:1.27"
                )
            }
            return (parts[0], parts[1])
        }
    }

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress, probe) { session, wait in
            let options = RequestOptions(sendsRegistryAuth: withRegistryAuth)
            let work = ServiceWork(
                session: session,
                progress: progress,
                accepted: risks.accept,
                options: options
            )
            let changes = try await changes(in: session, options, progress)
            try await work.checkWithVolumes(changes)
            if dryRun.isSet { return try await work.preview(changes) }
            for (service, kind) in changes {
                let isNew = try await work.change(service, kind)
                progress.note(
                    isNew ? "updating \(service.name)" : "\(service.name) already has this image"
                )
            }
            var wait = wait
            wait.gates = gates.gates
            let watch = try await work.watch(changes.map(\.0))
            let result = try await wait.follow(watch.services, toEnd: self.wait || probe.url != nil)
            return try output.finish(result, after: progress)
        }
    }

    private func changes(
        in session: any ClusterSession,
        _ options: RequestOptions,
        _ progress: ProgressLine
    )
        async throws -> [(Service, ServiceChange.Kind)]
    {
        let store = await session.snapshot().store
        var rollout = canary.rollout
        rollout.gates = gates.gates
        rollout.hasProbe = probe.maxErrors != nil
        var releases: [(service: Service, image: String, plan: CanaryPlan?)] = []
        for request in try requests() {
            let service = try ServiceSelection.one(request.name, in: store)
            guard !releases.contains(where: { $0.service.id == service.id }) else {
                throw Failure("\(service.name) is listed more than once")
            }
            let image = await resolved(request.image, for: service, in: session, options, progress)
            let isNew = image != service.spec.task.container.image
            releases.append(
                (service, image, isNew ? try rollout.canaryPlan(labels: service.spec.labels) : nil)
            )
        }
        let canaries = releases.filter { $0.plan != nil }.map(\.service.name)
        if !gates.gates.isEmpty, canaries.isEmpty {
            progress.warn("no canary is in progress, so the gates do not run")
        }
        return releases.map { ($0.service, .image($0.image, $0.plan, with: canaries)) }
    }

    /// Adds the digest first, so that a tag that has not moved is no new release.
    private func resolved(
        _ image: String,
        for service: Service,
        in session: any ClusterSession,
        _ options: RequestOptions,
        _ progress: ProgressLine
    )
        async -> String
    {
        if noResolveImage { return image }
        do {
            return try await session.resolveImage(image, options: options)?.reference ?? image
        } catch {
            progress.warn("\(service.name): \(error.message)")
            // A node that pulled an image by digest has no tag for it.
            let running = service.spec.task.container.image
            return running.hasPrefix((ImageReference(image)?.familiar ?? image) + "@")
                ? running : image
        }
    }
}
