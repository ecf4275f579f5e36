package import ArgumentParser
package import ClusterSession
package import Compose
package import Operations

extension ImageResolution: ExpressibleByArgument {}
extension StackRules: ExpressibleByArgument {}

/// The options that `plan` and `deploy` share.
package struct StackDeployOptions: ParsableArguments {
    @OptionGroup package var input: StackFileOptions

    @Option(
        help: ArgumentHelp(
            "Read the files as `docker stack deploy` (stack) or `docker compose` (compose) does.",
            valueName: "mode"
        )
    )
    package var rules: StackRules = .stack

    @Flag(help: "Remove services that are no longer in the Compose files.")
    package var prune = false

    @Option(
        help: ArgumentHelp(
            "When to query the registry to resolve image digests.",
            valueName: "when"
        )
    )
    package var resolveImage: ImageResolution = .always

    @Flag(help: "Send registry credentials to the nodes.")
    package var withRegistryAuth = false

    @Flag(
        help: ArgumentHelp(
            "Create a new version (NAME-v2) of each secret or config whose file has changed.",
            discussion: """
                Secrets and configs are immutable, so such a deployment is rejected without \
                this option.
                """
        )
    )
    package var renew = false

    @OptionGroup package var canary: CanaryOptions

    @Flag(help: "Deploy in waves by depends_on, and wait for each wave and its jobs.")
    package var ordered = false

    @OptionGroup package var risks: AcceptOption

    @Argument(help: ArgumentHelp("Name of the stack.", valueName: "stack"), completion: .stacks)
    package var name: String

    package var isForCompose: Bool { rules == .compose }

    package var options: StackOptions {
        StackOptions(
            prune: prune,
            resolveImage: resolveImage,
            sendsRegistryAuth: withRegistryAuth,
            renewsData: renew
        )
    }

    package var rollout: RolloutOptions {
        var options = canary.rollout
        options.isOrdered = ordered
        options.accepted = risks.accept
        return options
    }

    package init() {}
}

/// The Compose file option of the stack commands.
package struct StackFileOptions: ParsableArguments {
    @Option(
        name: [.customShort("c"), .customLong("compose-file")],
        parsing: .singleValue,
        help: ArgumentHelp(
            "Compose file, or `-` for stdin. Can be repeated. Later files override earlier ones.",
            valueName: "file"
        ),
        completion: .file()
    )
    package var files: [String]

    package init() {}
}
