import Agents
import Basics
import Cells
import ClusterSession
import Hosting
import Localization
import Operations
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
    }
    enum Path: CaseIterable { case subcommand, dryRun, prompt, key, markedRows }
    enum Decision { case sent, warned, pinned, stopped }

    struct Verb: CustomTestStringConvertible {
        let line: String
        let key: Key
        var input = ""
        /// Whether the key declines to act on marked rows.
        var isForOne = false
        /// One decision for each hazard.
        let decisions: [Decision]

        var testDescription: String { line }
    }

    private static let verbs = [
        Verb(
            line: "scale db=2",
            key: .character("s"),
            input: "2",
            decisions: [.sent, .warned, .stopped, .warned, .sent]
        ),
        Verb(
            line: "set image db=plain:3.0",
            key: .character("i"),
            input: "plain:3.0",
            decisions: [.pinned, .warned, .warned, .warned, .stopped]
        ),
        Verb(
            line: "set env db A=1",
            key: .character("e"),
            input: "A=1",
            decisions: [.pinned, .warned, .warned, .warned, .stopped]
        ),
        Verb(
            line: "label db a=1",
            key: .character("L"),
            input: " a=1",
            isForOne: true,
            decisions: [.sent, .sent, .stopped, .warned, .sent]
        ),
        Verb(
            line: "restart db",
            key: .character("r"),
            decisions: [.pinned, .warned, .warned, .warned, .stopped]
        ),
        Verb(
            line: "rollback db",
            key: .control("l"),
            decisions: [.pinned, .warned, .warned, .sent, .stopped]
        ),
        Verb(
            line: "rollout pause db",
            key: .character("p"),
            decisions: [.stopped, .stopped, .stopped, .stopped, .stopped]
        ),
        Verb(
            line: "rollout resume db",
            key: .character("Z"),
            isForOne: true,
            decisions: [.stopped, .stopped, .stopped, .sent, .stopped]
        ),
    ]

    @Test(arguments: verbs)
    func `all paths agree`(verb: Verb) async throws {
        for (hazard, expected) in zip(Hazard.allCases, verb.decisions) {
            for path in Path.allCases {
                let session = try await cluster(with: hazard)
                let before = await spec(in: session)
                let (text, passes) = await ask(verb, by: path, in: session)
                let after = await spec(in: session)
                await session.close()
                let isPinned =
                    path == .dryRun
                    ? text.contains("db stays on")
                    : after?.spec.marker?.constraints.isEmpty == false
                let isSent = after?.specVersion != before?.specVersion
                let isWarned = ["write to volume", "job tasks are stopped", "resumes the paused"]
                    .contains { text.contains($0) }
                let decision: Decision =
                    !(passes ?? isSent) ? .stopped : isPinned ? .pinned : isWarned ? .warned : .sent
                let isDeclined = path == .markedRows && verb.isForOne
                #expect(
                    decision == (isDeclined ? .stopped : expected),
                    "\(hazard) by \(path): \(text)"
                )
                #expect(path != .dryRun || !isSent)
            }
        }
    }

    private func spec(in session: HostSession) async -> Service? {
        await session.snapshot().store.service(named: "db")
    }

    /// Returns what the user reads, and whether a dry run passes.
    private func ask(_ verb: Verb, by path: Path, in session: HostSession) async -> (String, Bool?)
    {
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        if path == .subcommand || path == .dryRun {
            let lines = Mutex("")
            let words =
                CommandArguments.split(verb.line)
                + (path == .dryRun ? ["--dry-run"] : ["--timeout=1ms"])
            let channel = SubcommandChannel { report in
                if case .line(let line, _) = report { lines.withLock { $0 += line.string + "\n" } }
            }
            let code = await environment.runSubcommand(
                SubcommandCall(words, title: ""),
                on: channel
            )
            return (lines.withLock { $0 }, path == .dryRun ? code == 0 : nil)
        }
        var console = UnseenConsole(session: session, environment: environment)
        await console.pass()
        _ = await console.run(line: "services")
        if path == .markedRows { await console.press(.character(" "), .end, .character(" ")) }
        let keys = path == .prompt ? (":" + verb.line).map(Key.character) + [.enter] : [verb.key]
        for key in keys { await console.send(.input(.key(key))) }
        var text = ""
        if case .dialog = console.model.layer {
            for character in verb.input where path != .prompt {
                await console.send(.input(.key(.character(character))))
            }
            if case .dialog(let dialog) = console.model.layer {
                text = dialog.contents.dangers.map(\.text.string).joined()
            }
            await console.send(.input(.key(.enter)))
        }
        await console.end()
        return (text, nil)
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
        for tag in ["1.0", hazard == .pausedUpdate ? "crash" : "2.0"] {
            await session.host.skip(.seconds(20))
            for name in ["db", "db2"] {
                let spec = spec(name, image: "plain:" + tag, with: hazard)
                let old = await session.snapshot().store.service(named: name)
                _ = try await session.perform(old?.updating(to: spec) ?? .createService(spec))
            }
        }
        await session.host.skip(.seconds(20))
        var deployment = StagedDeployment(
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

    private func spec(_ name: String, image: String, with hazard: Hazard) -> ServiceSpec {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: .replicated(replicas: 1)
        )
        spec.labels[StackLabel.namespace] = "s"
        if hazard == .job { spec.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1) }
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
