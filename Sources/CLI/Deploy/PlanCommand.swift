import ArgumentParser
import Grammar
import Procedures

/// `skep plan -c FILE STACK`: shows the changes of a deployment without applying them.
struct PlanCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Preview the changes of a deployment.",
        discussion: """
            Lists the changes and the tasks that they would replace. Exits with 0 if there are \
            no changes, 2 if there are changes, and 1 if the deployment would be rejected.

            The printed index identifies the current state of the stack. Pass it to `skep \
            deploy --check-index` to deploy only if the stack has not changed since the plan.

            Examples:
              skep plan -c stack.yml shop
              skep plan -c stack.yml shop --prune --format json
            """
    )

    @OptionGroup var stack: StackDeployOptions

    @Flag(name: .customLong("no-forecast"), help: "Skip the forecast of the rollout.")
    var leavesForecast = false

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        let plan = PlanDeployment(try stack.request(progress), hasForecast: !leavesForecast)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).perform(plan)
    }
}
