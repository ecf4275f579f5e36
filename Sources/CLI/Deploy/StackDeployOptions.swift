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

    @OptionGroup var canary: CanaryOptions

    @Flag(help: "Deploy in waves by depends_on, and wait for each wave and its jobs.")
    var ordered = false

    @OptionGroup var risks: AcceptOption

    @Argument(help: ArgumentHelp("Name of the stack.", valueName: "stack"), completion: .stacks)
    var name: String

    private var rollout: RolloutOptions {
        var options = canary.rollout
        options.isOrdered = ordered
        options.accepted = risks.accept
        options.owner = .current()
        return options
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
