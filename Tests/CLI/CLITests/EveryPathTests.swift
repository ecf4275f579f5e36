import Agents
import Basics
import Cells
import ClusterSession
import FoundationEssentials
import Hosting
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

@testable import CLI
@testable import Console
@testable import ConsoleLoop

/// Crosses each verb with each hazard, and checks that all ways to ask for it get the same decision.
@Suite(.serialized) struct EveryPathTests {
    enum Hazard: CaseIterable {
        case unpinnedVolume, secondWriter, job, pausedUpdate, otherOperation
        case failedRelease, canary, operatorPause, finishedMigration

        /// Whether some tasks still have the first release.
        var holdsRelease: Bool { [.failedRelease, .canary, .operatorPause].contains(self) }
    }
    enum Path: CaseIterable { case subcommand, dryRun, prompt, key, markedRows }
    enum Decision { case sent, warned, pinned, stopped, waits }

    struct Verb: CustomTestStringConvertible {
        let line: String
        /// `nil` if the verb has no key.
        let key: Key?
        var table = "services"
        var input = ""
        /// Whether the key declines to act on marked rows.
        var isForOne = false
        /// Whether some of the risks come from the forecast.
        var needsForecast = false
        /// One decision for each hazard.
        let decisions: [Decision]

        var testDescription: String { line }
    }

    private static let verbs = [
        Verb(
            line: "scale s_db=2",
            key: .character("s"),
            input: "2",
            decisions: [
                .pinned, .warned, .stopped, .warned, .sent, .stopped, .stopped, .stopped, .sent,
            ]
        ),
        Verb(
            line: "set image s_db=plain:3.0",
            key: .character("i"),
            input: "plain:3.0",
            decisions: [
                .pinned, .warned, .warned, .warned, .stopped, .warned, .stopped, .warned, .warned,
            ]
        ),
        Verb(
            line: "set env s_db A=1",
            key: .character("e"),
            input: "A=1",
            decisions: [
                .pinned, .warned, .warned, .warned, .stopped, .stopped, .stopped, .stopped, .warned,
            ]
        ),
        Verb(
            line: "label s_db a=1",
            key: .character("L"),
            input: " a=1",
            isForOne: true,
            decisions: [
                .sent, .sent, .stopped, .warned, .sent, .stopped, .stopped, .warned, .sent,
            ]
        ),
        Verb(
            line: "restart s_db",
            key: .character("r"),
            decisions: [
                .pinned, .warned, .warned, .warned, .stopped, .stopped, .stopped, .warned, .sent,
            ]
        ),
        Verb(
            line: "rollback s_db",
            key: .control("l"),
            decisions: [.pinned, .warned, .warned, .sent, .stopped, .sent, .sent, .sent, .warned]
        ),
        Verb(
            line: "rollout pause s_db",
            key: .character("p"),
            decisions: [
                .stopped, .stopped, .stopped, .stopped, .stopped, .stopped, .stopped, .stopped,
                .stopped,
            ]
        ),
        Verb(
            line: "rollout resume s_db",
            key: .character("Z"),
            isForOne: true,
            decisions: [
                .stopped, .stopped, .stopped, .sent, .stopped, .sent, .stopped, .sent, .stopped,
            ]
        ),
        Verb(
            line: "rollout promote s_db",
            key: nil,
            decisions: [
                .stopped, .stopped, .stopped, .stopped, .stopped, .stopped, .sent, .stopped,
                .stopped,
            ]
        ),
        Verb(
            line: "rollout abort s_db",
            key: nil,
            decisions: [
                .stopped, .stopped, .stopped, .stopped, .stopped, .stopped, .sent, .stopped,
                .stopped,
            ]
        ),
        Verb(
            line: "drain NODE",
            key: .character("r"),
            table: "nodes",
            needsForecast: true,
            decisions: [.stopped, .stopped, .sent, .sent, .sent, .sent, .sent, .sent, .sent]
        ),
        Verb(
            line: "deploy -c FILE s",
            key: nil,
            needsForecast: true,
            decisions: [.pinned, .warned, .waits, .sent, .stopped, .sent, .sent, .sent, .sent]
        ),
    ]

    private static var waiting: Regex<Substring> { /waits for a run|waiting for s_db2? to exit/ }
    private static let warnings = [
        "write to volume", "job tasks are stopped", "resumes the paused",
        "replaces the paused", "runs it again", "replaces one more task", "s_db is unfinished",
    ]

    @Test(arguments: verbs)
    func `all paths agree`(verb: Verb) async throws {
        for (hazard, expected) in zip(Hazard.allCases, verb.decisions) {
            for path in Path.allCases where verb.key != nil || ![.key, .markedRows].contains(path) {
                let session = try await cluster(with: hazard)
                let before = await spec(in: session)
                let (text, passes) = try await ask(verb, by: path, in: session)
                let after = await spec(in: session)
                let isDrained = await session.snapshot().store.nodes.contains {
                    $0.spec.availability != .active
                }
                await session.close()
                let isPinned =
                    path == .dryRun
                    ? text.contains("is pinned to its data") : after?.spec.pin != nil
                let isSent = isDrained || after?.specVersion != before?.specVersion
                let isWarned = Self.warnings.contains { text.contains($0) }
                var decision: Decision =
                    !(passes ?? isSent) ? .stopped : isPinned ? .pinned : isWarned ? .warned : .sent
                if text.contains(Self.waiting), !isSent { decision = .waits }
                let isDeclined = path == .markedRows && verb.isForOne
                #expect(
                    decision == (isDeclined ? .stopped : expected),
                    "\(hazard) by \(path): \(text)"
                )
                #expect(path != .dryRun || !isSent)
            }
        }
    }

    @Test(arguments: ["drain node3", "scale s_db=2", "rollback s_db", "rollback s"])
    func `a command that is interrupted before its change sends nothing`(line: String) async throws
    {
        let session = try await cluster(with: .unpinnedVolume)
        let version = await session.snapshot().store.version
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        let words = CommandArguments.split(line)
        let run = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return await environment.run(words, on: RunChannel { _ in })
        }
        #expect(await run.value != 0)
        #expect(await session.snapshot().store.version == version)
        await session.close()
    }

    @Test(arguments: [
        "rollback typo", "stack stop typo", "wait typo", "operations cancel typo",
        "wait s --node a",
    ])
    func `a mistyped argument is a hint in the console`(line: String) async throws {
        let session = try await cluster(with: .unpinnedVolume)
        let hints = Mutex(0)
        let channel = RunChannel { if case .rejected = $0 { hints.withLock { $0 += 1 } } }
        let words = CommandArguments.split(line)
        _ = await SystemEnvironment(session: session, screen: nil, theme: "").run(
            words,
            on: channel
        )
        #expect(hints.withLock { $0 } == 1)
        await session.close()
    }

    /// The arguments of every command that changes a cluster.
    ///
    /// `SIDE` is a node without the service's tasks, because a drain makes Swarm itself create new ones.
    private static let bystanders = [
        "activate SIDE", "cleanup", "demote SIDE", "drain SIDE",
        "drain NODE --safe", "label s_db a=1", "label NODE a=1", "maintenance SIDE -- true",
        "maintenance NODE -- true", "promote SIDE", "prune --yes", "pull plain:1.0", "rebalance",
        "recover", "restart s", "restore BACKUP", "rollout pause s", "rollout restart s",
        "retire NODE --yes", "run s_db -- true", "scale s_db=1", "stack start s",
        "volume move s_db --to SIDE --yes",
        "volume backup s_db -o BACKUP --yes", "volume restore s_db BACKUP --replace --yes",
    ]
    /// These commands ask for another release, or for the rest of this one.
    ///
    /// `RetriedDeploymentTests` covers a deployment of the same release.
    private static let releasing = [
        "deploy", "operations cancel", "operations resume", "rollback", "rollout abort",
        "rollout promote",
        "rollout resume", "rollout undo", "set",
    ]

    /// These commands are meant to stop every task.
    private static let stopping = ["stack rm", "stack stop"]

    @Test func `every command that changes a cluster is covered`() {
        let missing = Subcommands.changing.filter { name in
            !(Self.releasing + Self.stopping).contains(name)
                && !Self.bystanders.contains { "\($0) ".hasPrefix("\(name) ") }
        }
        #expect(missing == [])
    }

    @Test(arguments: bystanders)
    func `no other command spreads a release or reruns a migration`(line: String) async throws {
        for hazard in Hazard.allCases where hazard.holdsRelease || hazard == .finishedMigration {
            let session = try await cluster(with: hazard)
            _ = try await session.perform(.addNode(NewNode(hostname: "side", role: .worker)))
            await session.host.skip(.seconds(5))
            let before = await tasks(in: session)
            let text = try await run(line, in: session)
            await session.host.skip(.seconds(30))
            let after = await tasks(in: session)
            await session.close()
            if hazard == .finishedMigration {
                #expect(after.map(\.id) == before.map(\.id), "\(text)")
                continue
            }
            // An operator's pause is no evidence against the release, so a warning is enough.
            if hazard == .operatorPause, text.contains("replaces one more task") { continue }
            let old = before.filter { $0.isServing && $0.image == "plain:1.0" }.map(\.id)
            #expect(old.count > 0)
            #expect(
                Set(after.filter(\.isServing).map(\.id)).isSuperset(of: old),
                "\(hazard): \(text)"
            )
        }
    }

    @Test(arguments: ["deploy -c FILE s --prune", "deploy -c FILE s --prune --wait"])
    func `a plan is refused if the stack has changed since it was shown`(line: String) async throws
    {
        let session = try await cluster(with: .unpinnedVolume)
        let directory = Self.newDirectory
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let store = await session.snapshot().store
        var stack = store.stackSpecs(of: store.services, named: "s")
        stack.services[0].task.container.image = "plain:3.0"
        _ = try MovedStack.write(stack, to: directory + "/stack.yml", for: store)
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        var console = HeadlessConsole(session: session, environment: environment)
        await console.pass()
        let typed = ":" + line.replacing("FILE", with: directory + "/stack.yml")
        for key in typed.map(Key.character) + [.enter] { await console.send(.input(.key(key))) }
        func reaches(_ text: String, pressing key: Key? = nil) async throws -> Bool {
            for _ in 0..<3_000 {
                if console.picture.text.contains(text) { return true }
                try await Task.sleep(for: .milliseconds(10))
                await console.pass(.milliseconds(100))
                if let key { await console.send(.input(.key(key))) }
            }
            return false
        }
        try #require(try await reaches("plain:3.0"))
        _ = try await session.perform(.createService(spec("s_fix", image: "plain:1.0", with: .job)))
        #expect(try await reaches("has changed since", pressing: .enter), "\(console.picture.text)")
        #expect(await session.snapshot().store.service(named: "s_fix") != nil)
        #expect(await spec(in: session)?.spec.task.container.image == "plain:2.0")
        await console.end()
        await session.close()
    }

    private static var newDirectory: String {
        FileManager.default.temporaryDirectory.appending(path: "skep-\(UUID())").path
    }

    private func tasks(in session: HostSession) async -> [SwarmTask] {
        await session.snapshot().store.allTasks.filter { $0.serviceName == "s_db" }
    }

    /// Runs a subcommand for at most a minute of cluster time, and returns its output.
    private func run(_ line: String, in session: HostSession) async throws -> String {
        let directory = Self.newDirectory
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let store = await session.snapshot().store
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true
        )
        let task = await tasks(in: session).last {
            $0.image == "plain:1.0" || $0.state == .complete
        }
        let node = try #require(task?.nodeID.flatMap { store.node($0) })
        let values = [
            "BACKUP": directory + "/swarm.tar", "SIDE": "side",
            "NODE": node.displayName,
        ]
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        let lines = Mutex("")
        let hasEnded = Mutex(false)
        let channel = RunChannel { report in
            if case .line(let line, _) = report { lines.withLock { $0 += line.string + "\n" } }
        }
        let commands = (line.contains("BACKUP") ? ["backup -o BACKUP"] : []) + [line]
        let run = Task {
            for command in commands {
                let words = CommandArguments.split(command).map { values[$0] ?? $0 }
                _ = await environment.run(words, on: channel)
            }
            hasEnded.withLock { $0 = true }
        }
        for _ in 0..<60 where !hasEnded.withLock({ $0 }) {
            try await Task.sleep(for: .milliseconds(20))
            await session.host.skip(.seconds(1))
        }
        run.cancel()
        await run.value
        let text = lines.withLock { $0 }
        #expect(!text.contains("Unknown option") && !text.contains("Missing expected"), "\(text)")
        return text
    }

    private func spec(in session: HostSession) async -> Service? {
        await session.snapshot().store.service(named: "s_db")
    }

    /// Returns what the user reads, and whether a dry run passes.
    private func ask(_ verb: Verb, by path: Path, in session: HostSession) async throws -> (
        String, Bool?
    ) {
        let directory = Self.newDirectory
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let store = await session.snapshot().store
        var stack = store.stackSpecs(of: store.services, named: "s")
        for index in stack.services.indices {
            stack.services[index].task.container.image = "plain:3.0"
        }
        _ = try MovedStack.write(stack, to: directory + "/stack.yml", for: store)
        let task = store.allTasks.last { $0.serviceName == "s_db" && $0.isLive }
        let node = task?.nodeID.flatMap { store.node($0) }?.displayName ?? "node2"
        let line = verb.line.replacing("FILE", with: directory + "/stack.yml").replacing(
            "NODE",
            with: node
        )
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        if path == .subcommand || path == .dryRun {
            let lines = Mutex("")
            let words =
                CommandArguments.split(line)
                + (path == .dryRun ? ["--dry-run"] : [])
            let channel = RunChannel { report in
                switch report {
                case .line(let line, _), .status(let line, _, _):
                    lines.withLock { $0 += line.string + "\n" }
                default: break
                }
            }
            let run = Task { await environment.run(words, on: channel) }
            // Some commands wait for the update that they start.
            let interrupter = Task {
                let version = store.service(named: "s_db")?.specVersion
                while await spec(in: session)?.specVersion == version,
                    await session.snapshot().store.nodes.map(\.spec) == store.nodes.map(\.spec),
                    path == .dryRun || !lines.withLock({ $0.contains(Self.waiting) })
                {
                    try await Task.sleep(for: .milliseconds(10))
                }
                run.cancel()
            }
            let code = await run.value
            interrupter.cancel()
            // The plan of a deployment exits with 2 if it has changes.
            let passingCode = words.first == "deploy" ? 2 : 0
            return (lines.withLock { $0 }, path == .dryRun ? code == passingCode : nil)
        }
        var console = HeadlessConsole(session: session, environment: environment)
        await console.pass()
        _ = await console.run(line: verb.table)
        for _ in store.nodes.prefix(while: { $0.displayName != node }) where verb.table == "nodes" {
            await console.press(.down)
        }
        if path == .markedRows { await console.press(.character(" ")) }
        if path == .markedRows, verb.table == "services" {
            await console.press(.end, .character(" "))
        }
        let keys =
            path == .prompt
            ? (":" + line).map(Key.character) + [.enter] : [verb.key].compactMap(\.self)
        for key in keys { await console.send(.input(.key(key))) }
        var text = ""
        if let plan = console.model.shownPlan?.plan {
            text = PlanText.lines(plan, width: 500).map(\.text.string).joined()
            await console.press(.enter)
        }
        if verb.needsForecast { try await selectMainButton(in: &console) }
        if case .dialog = console.model.layer {
            for character in verb.input where path != .prompt {
                await console.send(.input(.key(.character(character))))
            }
            if case .dialog(let dialog) = console.model.layer {
                text += dialog.contents.dangers.map(\.text.string).joined()
                if verb.needsForecast { text += console.picture.text }
            }
            await console.send(.input(.key(.enter)))
        }
        for _ in 0..<3_000 {
            guard let plan = console.model.shownPlan?.plan, plan.hasBegun, plan.end == nil,
                !text.contains(Self.waiting),
                await spec(in: session)?.specVersion == store.service(named: "s_db")?.specVersion
            else {
                break
            }
            try await Task.sleep(for: .milliseconds(10))
            await console.pass()
        }
        for _ in 0..<3_000 where verb.table == "nodes" && console.model.isRunningProcedure {
            if await session.snapshot().store.nodes.contains(where: {
                $0.spec.availability != .active
            }) {
                break
            }
            try await Task.sleep(for: .milliseconds(10))
            await console.pass()
        }
        await console.end()
        return (text, nil)
    }

    /// Waits for the forecast first, which can select a safe drain instead.
    private func selectMainButton(in console: inout HeadlessConsole) async throws {
        for _ in 0..<3_000 {
            guard case .dialog(let dialog) = console.model.layer else { return }
            if ["calculating", "not known yet"].contains(where: console.picture.text.contains) {
                try await Task.sleep(for: .milliseconds(10))
                await console.pass(.milliseconds(100))
            } else if dialog.focus == .accept || dialog.contents.needsAcceptance {
                return
            } else {
                await console.send(.input(.key(.tab)))
            }
        }
    }

    /// Two services that have had two releases each.
    private func cluster(with hazard: Hazard) async throws -> HostSession {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        let session = HostSession(try await ClusterHost.open(configuration))
        for number in 1...3 {
            _ = try await session.perform(
                .addNode(NewNode(hostname: "node\(number)", role: number == 1 ? .manager : .worker))
            )
        }
        for tag in ["1.0", [.pausedUpdate, .failedRelease].contains(hazard) ? "crash" : "2.0"] {
            await session.host.skip(.seconds(20))
            for name in ["s_db", "s_db2"] {
                let spec = spec(name, image: "plain:" + tag, with: hazard)
                let old = await session.snapshot().store.service(named: name)
                var command = old?.updating(to: spec) ?? .createService(spec)
                if let old, hazard == .canary {
                    command = try await canary(of: old, image: "plain:" + tag, in: session)
                }
                _ = try await session.perform(command)
            }
        }
        await session.host.skip(.seconds(20))
        let snapshot = await session.snapshot()
        for service in snapshot.store.services where hazard == .operatorPause {
            _ = try await session.perform(UpdatePause.pause(service, in: snapshot.store))
            await session.host.skip(.seconds(10))
        }
        var deployment = StackDeployment(
            of: "s",
            DeploymentPlan(waves: [[]]),
            owner: .current(),
            describedBy: nil
        )
        for command in deployment.step(await session.snapshot()) where hazard == .otherOperation {
            _ = try await session.perform(command)
        }
        return session
    }

    private func canary(of service: Service, image: String, in session: HostSession) async throws
        -> ClusterCommand
    {
        var options = RolloutOptions()
        options.steps = "1"
        let kind = ServiceRequest.Kind.image(
            image,
            try options.canaryPlan(labels: [:]),
            with: [service.name]
        )
        let plan = ServiceRequest(kind, of: service.id).plan(in: await session.snapshot())
        return try #require(plan.commands.first)
    }

    private func spec(_ name: String, image: String, with hazard: Hazard) -> ServiceSpec {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: .replicated(replicas: hazard.holdsRelease ? 4 : 1)
        )
        spec.labels[StackLabel.namespace] = "s"
        if hazard == .job { spec.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1) }
        if hazard == .operatorPause {
            spec.update = UpdateConfig(parallelism: 1, delay: .seconds(600))
        }
        if hazard == .finishedMigration {
            spec.task.container.command = ["true"]
            spec.task.restart = RestartPolicy(condition: .none)
            spec.update = UpdateConfig(failureAction: .continue)
            spec.labels[Workload.label] = "one-shot"
        }
        if hazard == .unpinnedVolume || hazard == .secondWriter {
            spec.task.container.mounts = [Mount(source: name, target: "/data")]
        }
        if hazard == .secondWriter {
            spec.task.placement.constraints = ["node.hostname == node2"]
            spec.update = UpdateConfig(order: .startFirst)
            spec.rollback = spec.update
        }
        return spec
    }
}
