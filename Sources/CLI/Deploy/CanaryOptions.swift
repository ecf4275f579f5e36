import ArgumentParser
import Operations

/// The options that release a change as a canary.
struct CanaryOptions: ParsableArguments {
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

    var rollout: RolloutOptions {
        var options = RolloutOptions()
        options.steps = steps ?? canary
        options.bake = bake?.duration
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
}
