package import ArgumentParser
package import Operations

/// The options that release a change as a canary.
package struct CanaryOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Update only this many replicas of each changed service, such as 1 or 10%, and wait for `skep rollout promote`.",
            valueName: "count"
        )
    )
    package var canary: String?

    @Option(
        help: ArgumentHelp(
            "Update in canary steps, such as 1,25%,100%. Use 100% to ignore the canary labels.",
            valueName: "steps"
        )
    )
    package var steps: String?

    @Option(
        help: ArgumentHelp(
            "Promote each canary step after it has run this long without failures. (default: wait for a promotion)",
            valueName: "duration"
        )
    )
    package var bake: TimeLimit?

    package var rollout: RolloutOptions {
        var options = RolloutOptions()
        options.steps = steps ?? canary
        options.bake = bake?.duration
        return options
    }

    package func validate() throws {
        guard canary == nil || steps == nil else {
            throw ValidationError("use either --canary or --steps")
        }
        do { _ = try rollout.canaryPlan(labels: [:]) } catch {
            throw ValidationError(error.description)
        }
    }

    package init() {}
}

/// The `--gate` option.
package struct GateOptions: ParsableArguments {
    @Option(
        name: .customLong("gate"),
        parsing: .singleValue,
        help: ArgumentHelp(
            "Check that each canary step must pass after its bake time. Can be repeated.",
            discussion: """
                A shell command must exit with 0, and an http:// or https:// URL must return 2xx \
                from the new tasks. A command gets their address in SKEP_CANARY_URL. \
                With `manual`, the step also waits for `skep rollout promote`. `logs` fails on new \
                errors in the logs, also without a canary.
                """,
            valueName: "gate"
        )
    )
    package var gates: [String] = []

    package var needCanary: Bool { gates.contains(where: RolloutOptions.needsCanary) }

    package func validate() throws {
        if gates.contains("") {
            throw ValidationError("--gate needs a command, a URL, logs or manual")
        }
    }

    package init() {}
}
