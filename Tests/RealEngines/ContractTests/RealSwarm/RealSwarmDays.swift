import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests the scripting commands on a real swarm, in both success and failure cases.
///
/// Each test runs all of its cases on one swarm, because creating a swarm takes longer than most
/// commands.
@Suite(
    .optIn(.real),
    .serialized,
    .enabled(
        if: Lab.obstacle == nil,
        "SKIPPED: cannot run scripts on a real swarm: \(Lab.obstacle ?? "")"
    )
)
struct RealSwarmDays {
    /// Returns a stack file with the given replica count and container command.
    private static func stack(
        _ command: String = "web shop",
        replicas: Int = 5,
        update: String = "",
        constraint: String = "node.platform.os == linux"
    ) -> String {
        """
        services:
          web:
            image: nginx:latest
            entrypoint: \(command)
            stop_grace_period: 1s
            deploy:
              replicas: \(replicas)
              update_config: {monitor: 2s, parallelism: 5\(update)}
              placement: {constraints: ["\(constraint)"]}
        """
    }

    private static let web = "service inspect shop_web --format"
    private static let state = web + " '{{.UpdateStatus.State}}'"
    private static let command = web + " '{{.Spec.TaskTemplate.ContainerSpec.Command}}'"
    private static let replicas = web + " '{{.Spec.Mode.Replicated.Replicas}}'"
    private static func availability(_ node: String) -> String {
        "node inspect \(node) --format {{.Spec.Availability}}"
    }

    // MARK: - Commands

    private static let rollouts: [ScriptDay] = [
        .init(line: "skep plan -c good.yml shop", code: 2),
        .init(
            line: "skep deploy -c good.yml shop --wait --timeout 60s",
            messages: ["shop_web: done"],
            question: "service ls --format '{{.Name}} {{.Replicas}}'",
            response: "shop_web 5/5"
        ),
        .init(line: "skep plan -c good.yml shop"),
        .init(
            line: "skep deploy -c back.yml shop --wait --timeout 90s",
            code: 1,
            messages: ["shop_web: was rolled back", "non-zero exit (1)", "cannot start"],
            question: state,
            response: "rollback_completed"
        ),
        .init(line: "skep rollout status shop", code: 1, messages: ["was rolled back"]),
        .init(
            line: "skep deploy -c stop.yml shop --wait --timeout 90s",
            code: 1,
            messages: [
                "shop_web: update paused: shop_web.", "last log lines:\n      cannot start",
            ],
            question: state,
            response: "paused"
        ),
        .init(line: "skep status --exit-code", code: 1),
        .init(
            line: "skep rollout undo shop --to 1 --wait --timeout 90s",
            question: command,
            response: "[web shop]"
        ),
        .init(line: "skep rollout history shop | head -1"),
        .init(
            line: "skep deploy -c lost.yml lost --wait --timeout 2s",
            code: 124,
            messages: ["no suitable node", "skep: timed out\n"],
            question: "service ls --format '{{.Replicas}}' -f name=lost_web",
            response: "0/1"
        ),
        .init(
            line: "timeout --preserve-status -s INT 3 skep scale lost_web=2 --wait",
            code: 130,
            messages: ["interrupted", "The cluster continues to apply any changes already sent"],
            question: "service ls --format '{{.Replicas}}' -f name=lost_web",
            response: "0/2"
        ),
        .init(line: "docker stack rm lost"),
    ]

    private static let outputs: [ScriptDay] = [
        .init(line: "skep status > /dev/full", code: 1, messages: ["cannot write: No space left"]),
        .init(line: "skep status --checks >&-", code: 1, messages: ["cannot write: Bad file desc"]),
        .init(
            line: "skep scale shop_web=6 --wait --timeout 60s >&- 2>&- <&-",
            code: 1,
            question: replicas,
            response: "6"
        ),
        .init(line: "skep scale shop_web=5 --wait --timeout 60s 2> /dev/full | true"),
        .init(
            line: """
                (sleep 2; docker service update -d --label-add a=b shop_web) > /dev/null &
                timeout 30 skep events | head -1
                """
        ),
        .init(
            // The output exceeds the pipe's buffer, and the reader never reads it.
            line: """
                set -o pipefail
                timeout --preserve-status -s INT 2 \
                    skep rollout status shop --format "$(printf %0100000d) {{.Name}}" | sleep 9
                """,
            code: 130
        ),
    ]

    private static let nodes: [ScriptDay] = [
        .init(line: "skep why shop_web && skep what-if 'node4 fails' && skep status --checks"),
        .init(
            line: "skep drain node4 --safe --timeout 90s",
            messages: ["node4 is drained, safely"],
            question: "node ps node4 -q -f desired-state=running",
            response: ""
        ),
        .init(
            line: "skep activate node4",
            question: availability("node4"),
            response: "active"
        ),
        .init(
            line: "skep rebalance --timeout 90s",
            messages: ["1 of 1 tasks moved"],
            question: "node ps node4 --format {{.Name}} -f desired-state=running | wc -l",
            response: "1"
        ),
        .init(
            line:
                "docker service update -d --update-parallelism 1 --update-delay 1m --force shop_web"
                + " && skep rollout pause shop_web",
            question: web + " '{{.Spec.UpdateConfig.Delay}}'",
            response: "720h0m0s"
        ),
        .init(
            line: "skep drain node4 --safe --timeout 60s",
            code: 1,
            messages: ["its update is paused by an operator"],
            question: availability("node4"),
            response: "active"
        ),
        .init(line: "skep rollout undo shop --to 1 --wait --timeout 90s"),
        .init(
            line: "skep promote node4 --timeout 60s && skep demote node4 --timeout 60s",
            messages: ["node4 is now a worker"],
            question: "node inspect node4 --format {{.Spec.Role}}",
            response: "worker"
        ),
    ]

    @Test(.timeLimit(.minutes(10)))
    func `commands have the expected output and effect on five nodes`() async throws {
        try await RealEngine.with(5) { engine in
            let crash = "sh -c 'echo cannot start; exit 1'"
            let files = [
                "good": Self.stack(),
                "back": Self.stack(crash, update: ", failure_action: rollback"),
                "stop": Self.stack(crash),
                "lost": Self.stack(replicas: 1, constraint: "node.role == nobody"),
            ]
            for (name, text) in files { _ = try engine.file("\(name).yml", text) }
            for day in Self.rollouts + Self.outputs + Self.nodes { try await day.pass(on: engine) }
            try await loseManager(engine)
        }
    }

    @Test(.timeLimit(.minutes(10)))
    func `handles nodes that restart while a connection to them is open`() async throws {
        try await RealEngine.with(5) { engine in
            _ = try engine.file("good.yml", Self.stack())
            let start = ScriptDay(line: "skep deploy -c good.yml shop --wait --timeout 60s")
            try await start.pass(on: engine)
            try await maintain(engine)
        }
    }

    // MARK: - Machine failures

    /// Cuts a machine's power once a condition holds, then restores it.
    private func restart(
        _ number: Int,
        of engine: RealEngine,
        when what: String,
        isGoneLong: Bool = false,
        _ condition: @escaping () async throws -> Bool
    ) async throws {
        try await engine.awaited(what) { try await condition() ? () : nil }
        try await engine.lab.machines[number - 1].powerOff()
        if isGoneLong {
            try await engine.awaited("node\(number) to go down") {
                let line = "node inspect node\(number) --format {{.Status.State}}"
                return try await engine.docker(line).contains("down") ? () : nil
            }
        }
        try await engine.lab.powerOn(number)
    }

    /// Restarts the manager that skep is attached to during a deployment.
    private func loseManager(_ engine: RealEngine) async throws {
        // The machine's tasks fail with it, which would otherwise pause the update.
        let next = Self.stack("web next", update: ", failure_action: continue")
        _ = try engine.file("next.yml", next)
        let day = ScriptDay(
            line: "skep deploy -c next.yml shop --wait --timeout 100s",
            // skep may not notice a short outage, so the test does not expect a message about it.
            messages: ["shop_web: done"],
            question: "service ls --format '{{.Name}} {{.Replicas}}'",
            response: "shop_web 5/5",
            isEventual: true
        )
        async let end: Void = day.pass(on: engine)
        try await restart(1, of: engine, when: "the update") {
            try await engine.docker(Self.command).contains("web next")
        }
        try await end
        let history = try await engine.shell("skep rollout history shop").output
        #expect(history.ranges(of: "next.yml").count == 1, "\(history)")
    }

    /// Restarts nodes while a connection to them is open, as `ssh {} reboot` does.
    private func maintain(_ engine: RealEngine) async throws {
        let command = "-- sh -c 'touch $SKEP_NODE; exit 255'"
        let times = "--steady 5s --node-timeout 60s"
        let both = ScriptDay(
            line: "skep maintenance node4 node5 \(times) \(command)",
            messages: ["node4 is done", "node5 is done"],
            question: "node ls --format '{{.Status}} {{.Availability}}' | sort -u",
            response: "Ready Active"
        )
        async let end: Void = both.pass(on: engine)
        for number in [4, 5] {
            // node4 returns before the managers mark it as down, and node5 returns afterward.
            try await restart(number, of: engine, when: "the command", isGoneLong: number == 5) {
                engine.hasFile("node\(number)")
            }
        }
        try await end
        let days: [ScriptDay] = [
            .init(
                line: "skep maintenance node5 \(times) -- sh -c 'exit 255'",
                code: 1,
                messages: [
                    "exited with code 255, but node5 did not restart", "--resume to continue",
                ],
                question: Self.availability("node5"),
                response: "drain"
            ),
            .init(
                line: "skep maintenance node4 \(command)",
                code: 1,
                messages: ["the command failed for node5, which stays drained"]
            ),
            .init(
                line: "skep maintenance --resume --skip-command \(times)",
                messages: ["node5 is done"],
                question: Self.availability("node5"),
                response: "active"
            ),
        ]
        for day in days { try await day.pass(on: engine) }
    }

    @Test(.timeLimit(.minutes(5)))
    func `waits for a single manager to restart`() async throws {
        try await RealEngine.with { engine in
            _ = try engine.file("one.yml", Self.stack(replicas: 1))
            let day = ScriptDay(
                line: "skep deploy -c one.yml shop --wait --timeout 100s",
                // Whether skep notices the outage depends on how fast the manager restarts.
                messages: ["shop_web: done"],
                question: "service ls --format '{{.Name}} {{.Replicas}}'",
                response: "shop_web 1/1",
                isEventual: true
            )
            async let end: Void = day.pass(on: engine)
            try await restart(1, of: engine, when: "the service") {
                try await engine.docker("service ls -q").isEmpty == false
            }
            try await end
        }
    }
}
