import ArgumentParser
import Grammar
import Operations
import Procedures
import Stacks

/// `skep deploy -c FILE STACK`: deploys a stack, and waits for it to converge.
struct DeployCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "deploy",
        abstract: "Deploy or update a stack.",
        discussion: """
            Works like `docker stack deploy`, but sends only the changes and checks for errors \
            before it changes anything. Each deployment is recorded in a Swarm config. Use \
            `skep rollout history` to list deployments and `skep rollout undo` to restore one. \
            It waits for the result, and exits with 1 if a service of the files does not run.

            Examples:
              skep deploy -c stack.yml shop
              skep deploy -c stack.yml shop --timeout 10m
              skep deploy -c base.yml -c prod.yml shop --prune -m "Release 2.1"
              skep deploy -c stack.yml shop --canary 1
              skep deploy -c stack.yml shop --steps 1,25% --bake 2m --gate ./smoke.sh
              skep deploy -c stack.yml shop --probe http://localhost:8080/ --max-errors 0
              skep deploy -c stack.yml shop --ordered --atomic
            """
    )

    @OptionGroup var arguments: DeployArguments

    @Option(
        help: ArgumentHelp(
            "Fail if the stack has changed since `skep plan` printed this index.",
            valueName: "index"
        )
    )
    var checkIndex: UInt64?

    @OptionGroup var note: NoteOption

    @Flag(
        name: .customLong("pull-first"),
        help: ArgumentHelp(
            "Pull new images on the nodes before updating any service.",
            discussion: """
                If a node's engine is unreachable, skep pulls the image through a temporary \
                task that runs no command.
                """
        )
    )
    var pullsFirst = false

    @OptionGroup var detaching: DetachOption

    @Flag(
        name: .customLong("dry-run"),
        help: "Print the plan, as `skep plan` does. Exits with 2 if there are changes."
    )
    var isDryRun = false

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var yes: YesOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    private var stack: StackDeployOptions { arguments.stack }

    func validate() throws {
        try arguments.gates.checkURLs()
        let rollout = arguments.rollout
        try detaching.reject(with: [
            "--atomic": rollout.isAtomic, "--ordered": rollout.isOrdered,
            "--gate": !rollout.gates.isEmpty, "--probe": probe.url != nil,
        ])
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        var request =
            try await isDryRun
            ? stack.request(progress) : beforeAnyChange { try stack.request(progress) }
        request.expected = checkIndex.map { PlanIndex($0) }
        request.rollout = arguments.rollout
        request.rollout.owner = .current()
        request.rollout.hasProbe = probe.maxErrors != nil
        request.message = note.message
        request.waits = !detaching.detach
        if isDryRun {
            let run = ScriptRun(
                target: target,
                progress: progress,
                timeout: waiting.timeout,
                onlyReads: true,
                reportsOutcome: true
            )
            return try await run.perform(PlanDeployment(request, hasForecast: true))
        }
        let deploy = Deploy(request, pullsFirst: pullsFirst)
        try await waiting.run(on: target, progress, probe, isStaged: request.rollout.isStaged) {
            var context = RunContext($0.following(detaching))
            context.note = note.message
            return try await context.run(deploy)
        }
    }
}
