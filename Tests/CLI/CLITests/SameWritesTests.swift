import Basics
import Cells
import ClusterSession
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

/// Checks that the shell, the prompt and the key of a verb send the same writes in the same order,
/// and leave the same entry in the history.
///
/// The cluster's clock is paused, so these are the writes before the first wait.
struct SameWritesTests {
    struct Verb: CustomTestStringConvertible {
        let line: String
        /// The table, and the keys that open the dialog for its last row and fill in its field.
        var keys: (table: String, text: String)?
        /// Commands that prepare the cluster.
        var setup: [String] = []
        /// What each write does, in order.
        let writes: [String]

        var testDescription: String { (setup + [line]).joined(separator: "; ") }
    }

    private static let release = "set image s_web=plain:2.0 -d"
    private static let canary = "set image s_web=plain:2.0 --canary 1"
    private static let update = ["update s_web"]

    private static let verbs = [
        Verb(line: "scale s_web=6", keys: ("services", "s6"), writes: update),
        Verb(line: "set image s_web=plain:2.0", keys: ("services", "iplain:2.0"), writes: update),
        Verb(
            line: "set image s_web plain:2.0",
            keys: ("services", "iplain:2.0"),
            setup: ["label s_web skep.canary.steps=1,100% -d"],
            writes: update
        ),
        Verb(line: "set env s_web A=1", keys: ("services", "eA=1"), writes: update),
        Verb(line: "label s_web a=1", keys: ("services", "L a=1"), writes: update),
        Verb(line: "restart s_web", keys: ("services", "r"), writes: update),
        Verb(line: "rollout restart s_web", writes: update),
        Verb(line: "rollback s_web", keys: ("services", "\u{C}"), setup: [release], writes: update),
        Verb(line: "rollout undo s_web", setup: [release], writes: update),
        Verb(
            line: "rollout pause s_web",
            keys: ("services", "p"),
            setup: [release],
            writes: update
        ),
        Verb(
            line: "rollout resume s_web",
            keys: ("services", "Z"),
            setup: [release, "rollout pause s_web"],
            writes: update
        ),
        Verb(
            line: "rollout promote s_web",
            keys: ("services", "+"),
            setup: [canary],
            writes: update
        ),
        Verb(line: "rollout abort s_web", keys: ("services", "X"), setup: [canary], writes: update),
        Verb(line: "stack stop s", keys: ("stacks", "x"), writes: update),
        Verb(
            line: "stack start s",
            keys: ("stacks", "s"),
            setup: ["stack stop s -d"],
            writes: update
        ),
        Verb(line: "stack rm s", keys: ("stacks", "\u{4}"), writes: ["remove s_web"]),
        Verb(line: "drain node3", keys: ("nodes", "r"), writes: ["update node3", "update s_web"]),
        Verb(line: "drain node3 --now", writes: ["update node3"]),
        Verb(
            line: "activate node3",
            keys: ("nodes", "u"),
            setup: ["drain node3 --now -d"],
            writes: ["update node3"]
        ),
        Verb(line: "promote node3", keys: ("nodes", "M"), writes: ["update node3"]),
        Verb(
            line: "demote node3",
            keys: ("nodes", "M"),
            setup: ["promote node2", "promote node3"],
            writes: ["update node3"]
        ),
        Verb(line: "label node3 a=1", keys: ("nodes", "La=1"), writes: ["update node3"]),
    ]

    /// The keys and the prompt run the shell's own procedures for these.
    private static let shared = [
        "cleanup", "deploy", "maintenance", "operations cancel", "operations resume", "prune",
        "pull",
        "rebalance", "recover", "restore", "retire", "run",
        "volume backup", "volume move", "volume restore",
    ]

    @Test func `every verb is listed`() {
        let missing = Subcommands.changing.filter { name in
            !Self.shared.contains(name)
                && !Self.verbs.contains { $0.line.hasPrefix(name + " ") }
        }
        #expect(missing == [])
    }

    @Test(arguments: verbs)
    func `the shell, the prompt and the key send the same writes`(verb: Verb) async throws {
        let shell = try await writes(of: verb) { session in
            let run = start(verb.line, in: session)
            for _ in 0..<1_000 where !isComplete(verb, in: session) {
                try await Task.sleep(for: .milliseconds(10))
            }
            let writes = session.writes
            run.cancel()
            _ = await run.value
            return writes
        }
        #expect(shell.writes.map(\.summary) == verb.writes)
        #expect(shell.history.count == 1)
        let prompt = try await writes(of: verb) {
            try await type(":\(verb.line)\n", in: "services", for: verb, in: $0)
        }
        #expect(prompt == shell)
        if let (table, text) = verb.keys {
            let key = try await writes(of: verb) {
                try await type(text, in: table, for: verb, in: $0)
            }
            #expect(key == shell)
        }
    }

    @Test func `a change that stops halfway says how to finish or undo it`() async throws {
        let lines = Mutex<[String]>([])
        _ = try await writes(of: Self.verbs[0]) { session in
            var other = try #require(await session.snapshot().store.services.first).spec
            other.name = "s_api"
            _ = try await session.base.perform(.createService(other))
            let failing = RecordingSession(session.base, limit: 1)
            let code = await SystemEnvironment(session: failing, screen: nil, theme: "")
                .run(
                    ["scale", "s_web=6", "s_api=6"],
                    on: RunChannel { report in
                        if case .line(let line, true) = report {
                            lines.withLock { $0.append(line.string) }
                        }
                    }
                )
            #expect(code == 1)
            return []
        }
        let expected = [
            "Changed: s_web", "Not changed: s_api", "To undo it, run: skep scale s_web=5",
        ]
        #expect(lines.withLock { $0.filter(expected.contains) } == expected)
    }

    // MARK: - Running

    private func start(_ line: String, in session: any ClusterSession) -> Task<Int32, Never> {
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        let words = CommandArguments.split(line)
        return Task { await environment.run(words, on: RunChannel { _ in }) }
    }

    private func isComplete(_ verb: Verb, in session: RecordingSession) -> Bool {
        session.writes.count { Write.isCompared($0) } >= verb.writes.count
    }

    /// Types in a console, and confirms each dialog.
    private func type(
        _ text: String,
        in table: String,
        for verb: Verb,
        in session: RecordingSession
    )
        async throws -> [ClusterCommand]
    {
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        var console = HeadlessConsole(session: session, environment: environment)
        await console.pass()
        _ = await console.run(line: table)
        await console.press(.end)
        let special: [Character: Key] = [
            "\n": .enter, "\u{C}": .control("l"), "\u{4}": .control("d"),
        ]
        for character in text {
            await console.send(.input(.key(special[character] ?? .character(character))))
        }
        for _ in 0..<1_000 where !isComplete(verb, in: session) {
            if case .dialog(let dialog) = console.model.layer {
                let name = dialog.field.text.isEmpty ? dialog.contents.confirmName : nil
                for character in name ?? "" { await console.press(.character(character)) }
                await console.press(.enter)
            }
            try await Task.sleep(for: .milliseconds(10))
            await console.pass(.milliseconds(100))
        }
        let writes = session.writes
        #expect(isComplete(verb, in: session), "\(text): \(console.picture.text)")
        await console.end()
        return writes
    }

    private func writes(of verb: Verb, by send: (RecordingSession) async throws -> [ClusterCommand])
        async throws -> (writes: [Write], history: [String])
    {
        let host = try await FastSwarm.open(clock: ClockState(isPaused: true))
        var spec = ServiceSpec(
            name: "s_web",
            task: TaskSpec(container: ContainerSpec(image: "plain:1.0")),
            mode: .replicated(replicas: 5)
        )
        spec.labels[StackLabel.namespace] = "s"
        spec.update = UpdateConfig(parallelism: 1, delay: .seconds(600))
        _ = try await host.perform(.createService(spec))
        await host.host.skip(.seconds(30))
        for line in verb.setup {
            let session = RecordingSession(host)
            let run = start(line, in: session)
            for _ in 0..<1_000 where !isComplete(Self.verbs[0], in: session) {
                try await Task.sleep(for: .milliseconds(10))
            }
            run.cancel()
            _ = await run.value
            await host.host.skip(.seconds(30))
        }
        let store = await host.snapshot().store
        let commands = try await send(RecordingSession(host))
        let earlier = ChangeHistory(in: store).entries.count
        let entries = ChangeHistory(in: await host.snapshot().store).entries.dropFirst(earlier)
        await host.close()
        return (commands.compactMap { Write($0, in: store) }, entries.map(\.title))
    }
}

/// A write to a service or a node, without the owner and the times in skep's own labels.
private struct Write: Equatable {
    let summary: String
    private var service: ServiceSpec?
    private var marker: ServiceMarker.Kind?
    private var node: NodeSpec?

    static func isCompared(_ command: ClusterCommand) -> Bool {
        switch command {
        case .updateNode, .removeService: true
        default: command.service != nil
        }
    }

    init?(_ command: ClusterCommand, in store: Store) {
        func users(_ labels: [String: String]) -> [String: String] {
            labels.filter { !$0.key.hasPrefix("skep.") }
        }
        if case .updateNode(let id, _, var spec) = command {
            spec.labels = users(spec.labels)
            (summary, node) = ("update \(store.node(id)?.displayName ?? "")", spec)
            return
        }
        var id = command.service
        if case .removeService(let removed) = command { id = removed }
        guard let name = id.flatMap(store.service)?.name else { return nil }
        var spec = command.resultingSpec(in: store)
        marker = spec?.marker?.kind
        let labels = users(spec?.labels ?? [:])
        spec?.labels = labels
        (summary, service) = ("\(spec == nil ? "remove" : "update") \(name)", spec)
    }
}
