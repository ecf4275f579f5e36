import Basics
import Foundation
import ProgramKit

/// Plays a long history on one cluster, and never cleans up.
final class HistoryPlayer {
    private static let services = ["api", "worker", "web"]
    private static let optionalService = "search"
    /// The time between two actions on the cluster's clock, which stands for hours.
    private static let pause = Duration.seconds(12)

    let runner: StepRunner
    private var judge = HistoryJudge()
    private var random: SeededGenerator
    private var files: [String: ShopFile] = [:]
    private var hasOptionalService = false
    private var replicas = 2
    private var lastDeployment: HistoryStep?
    /// Whether the user presses a key for each change of one service.
    private let usesKeys: Bool

    init(_ runner: StepRunner, seed: UInt64) {
        self.runner = runner
        random = SeededGenerator(seed: seed)
        usesKeys = !seed.isMultiple(of: 2)
    }

    private var testbed: any Testbed { runner.shell.testbed }
    private var cluster: ObservedCluster { runner.judge.cluster }
    /// A wait for a service that has never worked ends only at its timeout.
    private var timeout: String { "--timeout \(testbed.cluster.kind == .real ? 90 : 15)s" }

    func play(_ action: UserAction) throws {
        guard let step = try step(for: action) else { return }
        for _ in 1...(action == .retry ? 3 : 1) {
            let before = cluster
            var step = step
            let (code, output) = try perform(&step, for: action)
            let state = cluster.services.map { "\($0.shortName):\($0.release)×\($0.replicas ?? 0)" }
            runner.record("# \(state.joined(separator: " "))")
            let result = HistoryJudge.Observation(
                step: step,
                code: code,
                output: output,
                before: before,
                after: cluster
            )
            try runner.judge.check { try judge.check(result) }
        }
        try runner.checkScreens()
        if action == .dockerPruneConfigs { judge.noteLostRecords() }
        if step.isDeployment { lastDeployment = step }
    }

    /// Returns the exit code and the output once the cluster is idle again.
    private func perform(_ step: inout HistoryStep, for action: UserAction) throws -> (
        Int32, String
    ) {
        guard let keys = step.keys else {
            let running = try run(&step, for: action)
            try rest()
            return (running.exitCode ?? 1, running.output)
        }
        let user = try ConsoleUser(runner)
        defer { user.leave() }
        let (isConfirmed, dialog) = try user.confirm(keys)
        // The console stays open, because it supervises the update.
        try rest()
        return (isConfirmed ? 0 : 1, dialog)
    }

    private func rest() throws {
        let end = try testbed.cluster.now + Self.pause
        _ = try runner.watch(for: .seconds(60)) { try testbed.cluster.now >= end }
        try runner.settle()
    }

    private func run(_ step: inout HistoryStep, for action: UserAction) throws -> RunningStep {
        guard action == .interrupt || action == .scaleDuring else {
            return try runner.perform(step.command)
        }
        try runner.perform("echo 1 >pause-at")
        runner.record(step.command + " & first=$!")
        let running = try runner.launch(step.command, isRecorded: false)
        if try runner.waitForSuspension(of: running) {
            if action == .interrupt {
                runner.record("kill $first")
                running.send(SIGTERM)
            } else if cluster.service(named: "shop_web")?.replicas == replicas,
                try runner.perform("docker service scale -d shop_web=6").exitCode == 0
            {
                step.scales = ["web": 6]
            }
            runner.record("kill -CONT $first; wait $first")
            running.send(SIGCONT)
        }
        return try runner.wait(for: running)
    }

    private func step(for action: UserAction) throws -> HistoryStep? {
        let service = random.pick(Self.services)
        switch action {
        case .deploy:
            replicas = random.pick([2, 3])
            return deployment("--wait")
        case .staged, .interrupt: return deployment("--ordered")
        case .atomic: return deployment("--atomic")
        case .canary: return deployment("--canary 1", releasing: "web")
        case .deployCrash: return deployment("", crashing: service)
        case .stagedCrash: return deployment("--ordered", crashing: service)
        case .atomicCrash:
            return deployment(random.pick(["--atomic", "--ordered --atomic"]), crashing: service)
        case .scaleDuring:
            return deployment(
                "--ordered --atomic",
                releasing: "web",
                crashing: random.pick([nil, "worker"])
            )
        case .addOrPrune:
            hasOptionalService.toggle()
            var step = deployment("--prune " + random.pick(["--wait", "--ordered"]))
            if !hasOptionalService { step.removes = [Self.optionalService] }
            return step
        case .retry: return lastDeployment
        case .dockerDeploy: return deployment(nil)
        case .dockerDeployCrash: return deployment(nil, crashing: service)
        case .dockerUpdate, .release:
            let name = cluster.services.first { $0.release == "crash" }?.shortName ?? service
            let release = newRelease(of: name)
            let target = ActionTarget(
                service: "shop_" + name,
                image: ShopService.web.image(release)
            )
            var step = plain(action, on: target)
            if action == .release { step.command += " --wait \(timeout)" }
            step.releases = [name: release]
            return step
        case .scale:
            let target = ActionTarget(service: "shop_" + service, replicas: random.pick([4, 5]))
            let isSkep = random.pick([true, false])
            var step = plain(isSkep ? .scale : .dockerScale, on: target)
            if isSkep { step.command += " \(timeout)" }
            step.scales = [service: target.replicas]
            return step
        case .dockerRemove:
            var step = plain(action, on: ActionTarget(service: "shop_" + service))
            step.removes = [service]
            return step
        case .dockerPruneConfigs: return plain(action, on: ActionTarget())
        case .dockerReplaceNode: return nodeReplacement
        case .promote: return rollout("promote shop --full")
        case .abort: return rollout("abort shop")
        case .undoStack: return rollout("undo shop")
        case .undo:
            var undo = rollout("undo shop_\(service)")
            undo.keys = plain(action, on: ActionTarget(service: "shop_" + service)).keys
            return undo
        case .advice: return try advice()
        default: throw ProgramError("a history has no action \(action.rawValue)")
        }
    }

    private func plain(_ action: UserAction, on target: ActionTarget) -> HistoryStep {
        var step = HistoryStep(command: action.command(for: target) ?? "")
        if usesKeys, cluster.service(named: target.service) != nil {
            step.keys = action.keys(for: target)
        }
        return step
    }

    private func newRelease(of service: String) -> String {
        files[service, default: ShopFile(defaults: [:])].newRelease()
    }

    /// Deploys some new releases with skep and these options, or with docker.
    private func deployment(_ options: String?, releasing: String? = nil, crashing: String? = nil)
        -> HistoryStep
    {
        var step = HistoryStep(command: "", isDeployment: true)
        let released = [releasing ?? random.pick(Self.services), random.pick(Self.services)]
        var words = ["REPLICAS=\(replicas)"]
        for service in Self.services + (hasOptionalService ? [Self.optionalService] : []) {
            var release = cluster.service(named: "shop_" + service)?.release ?? "crash"
            if release == "crash" || released.contains(service) {
                release = newRelease(of: service)
            }
            if service == crashing { release = "crash" }
            step.releases[service] = release
            words.append("\(service.uppercased())=\(release)")
        }
        words.append(options.map { "skep deploy \(timeout) \($0)" } ?? "docker stack deploy -d")
        words.append(
            hasOptionalService ? "-c history.yml -c history-search.yml shop" : "-c history.yml shop"
        )
        step.command = words.joined(separator: " ")
        if step.command.contains("--atomic") { step.reverts = .unrepaired }
        return step
    }

    private func rollout(_ arguments: String) -> HistoryStep {
        var step = HistoryStep(command: "skep rollout \(arguments) \(timeout)")
        if arguments.hasPrefix("abort") { step.reverts = .unfinished }
        if let name = arguments.wholeMatch(of: #/undo shop_?(\w*)/#)?.1 {
            step.reverts = name.isEmpty ? .lastDeployment : .lastRelease(of: String(name))
            step.command += " --wait"
        }
        return step
    }

    /// The first change that `skep status` suggests.
    private func advice() throws -> HistoryStep? {
        let status = try runner.perform("skep status").output
        guard
            let match = status.firstMatch(
                of:
                    #/skep rollout ((?:undo|abort|promote) shop\w*)|skep cleanup|docker node rm \w+/#
            )
        else { return nil }
        var step = match.1.map { rollout(String($0)) } ?? HistoryStep(command: String(match.0))
        step.isAdvice = true
        return step
    }

    private var nodeReplacement: HistoryStep? {
        guard let name = testbed.cluster.nodes.dropFirst(3).last,
            let old = cluster.nodes.first(where: { $0.name == name && $0.isReady })
        else { return nil }
        let docker = "docker -H unix://\(testbed.socket(of: name))"
        return HistoryStep(
            command: """
                \(docker) swarm leave && \
                until docker node ls | grep \(old.id) | grep -q Down; do sleep 0.3; done && \
                \(docker) swarm join --token $(docker swarm join-token -q worker) \
                $(docker node inspect self -f '{{.ManagerStatus.Addr}}')
                """
        )
    }
}
