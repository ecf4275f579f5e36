import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Stacks

@Suite struct StackPlanTests {
    private static let base = """
        services:
          api: {image: "api:1", deploy: {replicas: 3}, environment: [A=1], ports: ["80:80"], configs: [c]}
          web: {image: "web:1", deploy: {placement: {constraints: [node.role == worker]}}}
        networks: {default: {attachable: false}}
        configs: {c: {file: f}}
        """

    private func base(_ changes: [(String, String)] = [], contents: String = "x") throws
        -> ComposeStack
    {
        var text = Self.base
        for (old, new) in changes {
            #expect(text.contains(old))
            text = text.replacing(old, with: new)
        }
        return try stack(text, files: ["f": contents])
    }

    private func deployed() async throws -> Store {
        let session = StubSession()
        _ = try await session.deploy(base(), as: "s")
        return await session.store
    }

    @Test func `does not list an operation's marker as a label change`() async throws {
        var store = try await deployed()
        var api = try #require(store.service(named: "s_api"))
        api.spec = api.spec.markedAsRollback
        store.beginTransaction()
        store.put(api)
        let plan = try StackPlan(base([("api:1", "api:2")]), as: "s", in: store)
        let text = plan.items.map(\.text).joined()
        #expect(text.contains("api:1 → api:2") && !text.contains("skep.rollout"), "\(text)")
    }

    @Test func `JOB-6 reruns a job for a label change but not for an unchanged spec`() async throws
    {
        let text = "services: {migrate: {image: m, deploy: {mode: replicated-job, labels: [a=1]}}}"
        let session = StubSession()
        _ = try await session.deploy(stack(text), as: "s")
        let store = await session.store
        #expect(try StackPlan(stack(text), as: "s", in: store).isEmpty)
        let plan = try StackPlan(stack(text.replacing("a=1", with: "a=2")), as: "s", in: store)
        #expect(
            plan.items.last?.text == "service s_migrate: deploy.labels a: 1 → 2 (reruns the job)"
        )
    }

    private func plan(_ changes: (String, String)..., in store: Store) throws -> StackPlan {
        try StackPlan(base(changes), as: "s", in: store)
    }

    @Test func `adds all objects on an empty cluster`() async throws {
        let empty = await StubSession().store
        let plan = try plan(in: empty)
        #expect(
            plan.items.map(\.text)
                == ["network s_default", "config s_c", "service s_api", "service s_web"]
        )
        #expect(plan.items.allSatisfy { $0.change == .add })
        #expect(!plan.isEmpty)
    }

    @Test func `rejects a local-scope network because services cannot use it`() async throws {
        let empty = await StubSession().store
        let plan = try plan(("attachable: false", "driver: bridge"), in: empty)
        #expect("\(plan.rejection, default: "none")".contains("cannot be used with services"))
    }

    @Test func `reports a deployed stack as unchanged`() async throws {
        let plan = try plan(in: try await deployed())
        #expect(plan.items.allSatisfy { $0.change == .unchanged })
        #expect(plan.isEmpty)
        #expect(plan.rejection == nil)
    }

    @Test(arguments: [
        ("replicas: 3", "replicas: 6", "service s_api: replicas: 3 → 6 (tasks keep running)"),
        ("replicas: 3", "replicas: 2", "service s_api: replicas: 3 → 2 (stops the extra tasks)"),
        (
            "api:1", "api:2",
            "service s_api: image: api:1 → api:2 (replaces all tasks)"
        ),
        ("A=1", "A=2", "service s_api: environment A: 1 → 2 (replaces all tasks)"),
        (
            "80:80", "81:80",
            "service s_api: ports: 80:80/tcp → 81:80/tcp (replaces all tasks)"
        ),
        (
            "replicas: 3", "replicas: 3, update_config: {parallelism: 3}",
            "service s_api: update_config.parallelism: 1 → 3 (tasks keep running)"
        ),
        (
            "replicas: 3", "replicas: 3, labels: [a=b]",
            "service s_api: deploy.labels a: – → b (tasks keep running)"
        ),
        (
            "replicas: 3", "replicas: 3, resources: {limits: {memory: 64M}}",
            "service s_api: resources.limits.memory: – → 64M (replaces all tasks)"
        ),
        (
            "role == worker", "role == manager",
            "service s_web: placement.constraints: node.role == worker → node.role == "
                + "manager (moves tasks that no longer match)"
        ),
        (
            "\"web:1\"", "\"web:1\", command: run it",
            "service s_web: command: – → run it (replaces all tasks)"
        ),
        (
            "replicas: 3", "mode: global",
            "stack.yml:2: failed to update service s_api: Error response from daemon: "
                + "rpc error: code = Unimplemented desc = service mode change is not allowed"
        ),
        (
            "role == worker", "role = worker",
            "stack.yml:3: failed to update service s_web: Error response from daemon: "
                + "rpc error: code = Unknown desc = constraint expected one operator from ==, !="
        ),
        (
            "attachable: false", "attachable: true",
            "network s_default is kept although the file differs: attachable"
        ),
    ])
    func `describes each change and its effect on the tasks`(
        old: String,
        new: String,
        expected: String
    ) async throws {
        let plan = try plan((old, new), in: try await deployed())
        let changed = plan.items.filter { $0.change != .unchanged }
        #expect(changed.map(\.text) == [expected])
        #expect(plan.isEmpty == expected.hasPrefix("network"))
    }

    @Test func `rejects a config whose contents changed`() async throws {
        let plan = try StackPlan(base(contents: "y"), as: "s", in: try await deployed())
        #expect(plan.rejection?.message.hasSuffix("only updates to Labels are allowed") == true)
    }

    @Test func `objects that are no longer in the file are left over or pruned`() async throws {
        let session = StubSession()
        _ = try await session.deploy(base(), as: "s")
        let store = await session.store
        let smaller = try stack("services: {api: {image: x}}\nnetworks: {default: {name: other}}")
        func leftOvers(prune: Bool) throws -> [String] {
            try StackPlan(smaller, as: "s", in: store, prune: prune).items
                .filter { $0.text.contains("no longer") }.map(\.text)
        }
        #expect(
            try leftOvers(prune: false) == [
                "network s_default is kept although it is no longer in the file",
                "config s_c is kept although it is no longer in the file",
                "service s_web is kept although it is no longer in the file",
            ]
        )
        #expect(
            try leftOvers(prune: true).last
                == "service s_web is removed because it is no longer in the file"
        )
    }

    @Test func `plans a service as changed if it uses a config that does not exist yet`()
        async throws
    {
        let plan = try plan(
            ("configs: [c]", "configs: [c, d]"),
            ("configs: {c:", "configs: {d: {file: f}, c:"),
            in: try await deployed()
        )
        #expect(
            plan.items.filter { $0.change != .unchanged }.map(\.text)
                == ["config s_d", "service s_api: configs d: – → s_d (replaces all tasks)"]
        )
    }

    @Test func `the plan is empty after the planned deployment`() async throws {
        let session = StubSession()
        _ = try await session.deploy(base(), as: "s")
        let next = try base([("api:1", "api:2")])
        #expect(try StackPlan(next, as: "s", in: await session.store).isEmpty == false)
        _ = try await session.deploy(next, as: "s")
        #expect(try StackPlan(next, as: "s", in: await session.store).isEmpty)
    }

    @Test func `lists every spec field that differs`() async throws {
        let session = StubSession()
        _ = try await session.deploy(base(), as: "s")
        let rich = """
              api:
                image: "api:1"
                command: a
                entrypoint: b
                labels: [a=b]
                hostname: h
                user: u
                working_dir: /w
                stop_signal: SIGINT
                stop_grace_period: 3s
                tty: true
                stdin_open: true
                read_only: true
                init: true
                volumes: [/v]
                healthcheck: {disable: true}
                extra_hosts: ["h:1.1.1.1"]
                dns: 1.1.1.1
                sysctls: [a=b]
                cap_add: [A]
                cap_drop: [B]
                ulimits: {nofile: 1}
                isolation: hyperv
                logging: {driver: none}
                networks: {default: {aliases: [x]}}
                deploy: {restart_policy: {delay: 1s}, endpoint_mode: dnsrr}
            """
        let text = "services:\n" + rich + "\n  web: {image: \"web:1\"}\n"
        let plan = try StackPlan(stack(text), as: "s", in: await session.store)
        let change = plan.items.first { $0.name == "s_api" }?.change
        guard case .change(let fields, let effect)? = change else {
            Issue.record("not a change: \(String(describing: change))")
            return
        }
        #expect(effect == .replaced)
        #expect(
            fields.map(\.field) == [
                "entrypoint", "command", "environment A", "labels a", "hostname", "user",
                "working_dir", "stop_signal", "stop_grace_period", "tty", "stdin_open",
                "healthcheck.test", "read_only", "init", "volumes /v", "extra_hosts", "dns",
                "configs c", "sysctls a", "cap_add", "cap_drop", "ulimits nofile", "isolation",
                "networks", "logging.driver", "restart_policy.condition", "restart_policy.delay",
                "replicas", "endpoint_mode", "ports",
            ]
        )
    }
}

/// Tests the translations of plan lines.
@Suite struct StackPlanLineTests {
    private static let changes: [StackPlan.Change] = [
        .unchanged, .fixed(["driver"]), .unreadable, .leftOver(isPruned: true),
        .leftOver(isPruned: false), .change([], .none), .change([], .misplaced),
        .change([], .replaced),
    ]

    @Test(arguments: changes) func `every line has a Korean translation that keeps its values`(
        change: StackPlan.Change
    ) {
        let line = StackPlan.Item(kind: .service, name: "s_web", change: change).line
        #expect(TranslationCatalog.korean.keys.contains(line.message), "\(line.message)")
        #expect(
            TranslationCatalog.korean.arguments(of: line.message).sorted()
                == Array(0...line.values.count)
        )
    }
}
