import ArgumentParser
import ClusterSession
import Compose
import Operations
import StackDeployment

extension ImageResolution: ExpressibleByArgument {}

/// The options that `plan` and `deploy` share.
struct StackDeployOptions: ParsableArguments {
    @OptionGroup var input: StackFileOptions

    @Option(
        help: ArgumentHelp(
            "Read the files as `docker stack deploy` (stack) or `docker compose` (compose) does.",
            valueName: "mode"
        )
    )
    var rules: StackRules = .stack

    @Flag(help: "Remove services that are no longer in the Compose files.")
    var prune = false

    @Option(
        help: ArgumentHelp(
            "When to query the registry to resolve image digests.",
            valueName: "when"
        )
    )
    var resolveImage: ImageResolution = .always

    @Flag(help: "Send registry credentials to the nodes.")
    var withRegistryAuth = false

    @Flag(
        help: ArgumentHelp(
            "Create a new version (NAME-v2) of each secret or config whose file has changed.",
            discussion: """
                Secrets and configs are immutable, so such a deployment is rejected without \
                this option.
                """
        )
    )
    var renew = false

    @Option(
        help: ArgumentHelp(
            "Update only this many replicas of each changed service, such as 1 or 10%, and wait for `skep rollout promote`.",
            valueName: "count"
        )
    )
    var canary: String?

    @Option(
        help: ArgumentHelp(
            "Update in canary steps, such as 1,25%,100%. Use 100% to ignore the canary labels.",
            valueName: "steps"
        )
    )
    var steps: String?

    @Option(
        help: ArgumentHelp(
            "Promote each canary step after it has run this long without failures. (default: wait for a promotion)",
            valueName: "duration"
        )
    )
    var bake: TimeLimit?

    @Flag(help: "Deploy in waves by depends_on, and wait for each wave and its jobs.")
    var ordered = false

    @OptionGroup var risks: AcceptOption

    @Argument(help: ArgumentHelp("Name of the stack.", valueName: "stack"))
    var name: String

    private var rollout: RolloutOptions {
        var options = RolloutOptions()
        options.steps = steps ?? canary
        options.bake = bake?.duration
        options.isOrdered = ordered
        options.accepted = risks.accept
        options.owner = .current()
        return options
    }

    func validate() throws {
        guard canary == nil || steps == nil else {
            throw ValidationError("use either --canary or --steps")
        }
        do { _ = try rollout.canaryPlan(labels: [:]) } catch {
            throw ValidationError(error.description)
        }
    }

    /// Loads the Compose files.
    ///
    /// - Parameter progress: receives the warnings.
    /// - Returns: the deployment request.
    /// - Throws: an error with the file and line.
    func request(_ progress: ProgressLine) throws -> StackRequest {
        do {
            let stack = try StackFiles.load(input.files, rules: rules)
            for warning in stack.warnings(isOrdered: ordered) { progress.warn(warning) }
            let options = StackOptions(
                prune: prune,
                resolveImage: resolveImage,
                sendsRegistryAuth: withRegistryAuth,
                renewsData: renew
            )
            var request = try StackRequest(stack, as: name, options: options)
            request.rollout = rollout
            return request
        } catch {
            throw Failure(error)
        }
    }
}

extension ComposeStack {
    /// The warnings to print.
    ///
    /// `depends_on` has an effect in an ordered deployment.
    func warnings(isOrdered: Bool) -> [String] {
        warnings.compactMap { warning in
            guard isOrdered, case .withoutEffect(let options) = warning else {
                return warning.message
            }
            let others = options.filter { $0 != "depends_on" }
            return others.isEmpty ? nil : ComposeWarning.withoutEffect(others).message
        }
    }
}
