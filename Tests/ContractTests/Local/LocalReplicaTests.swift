import Basics
import Foundation
import ProgramKit
import Testing

/// Tests Swarm's guarantees with real replicas under `skep local`.
@Suite(
    .enabled(
        if: Lab.obstacle == nil,
        "SKIPPED: cannot test skep local on an engine: \(Lab.obstacle ?? "")"
    )
)
struct LocalReplicaTests {
    typealias Runtime = LocalMachine.Runtime

    @Test(
        .enabled(
            if: Runtime.hasPodman,
            "SKIPPED: the Podman tests require podman and aardvark-dns"
        )
    )
    func `a cluster keeps its runtime and needs its engine to shut down`() async throws {
        try await LocalMachine.with(.podman) { machine in
            try await machine.killSkep()
            let other = try await machine.run(
                "! skep local --plain --state $HOME/state --runtime docker"
            )
            #expect(other.contains("uses the podman runtime: remove it with `skep local down`"))
            try await machine.kill("engine")
            let down = try await machine.run("! skep local down --state $HOME/state")
            #expect(down.contains("Start the engine with `podman system service"))
            try await machine.startEngine()
            try await machine.startSkep()
        }
    }

    @Test(
        .enabled(if: Installed.path(of: "curl") != nil, "SKIPPED: curl is not installed"),
        arguments: Runtime.found
    )
    func `an update of ten replicas under load drops no request`(runtime: Runtime) async throws {
        try await LocalMachine.with(runtime) { machine in
            let serve = "mkdir $$; cd $$; echo $V >index.html; exec busybox httpd -f -p ${PORT:-80}"
            try await machine.create(
                "web",
                "--replicas 10 -p 8080:80 -e V=old --update-order start-first --update-parallelism 4 "
                    + "--update-monitor 1s --stop-grace-period 1s busybox sh -c '\(serve)'"
            )
            try await machine.waitForReplicas(10, of: "web")
            try await machine.start(
                "load",
                "curl -fsSN --rate 200/s 'http://127.0.0.1:8080/?[1-999999]'"
            )
            try await machine.wait("sort -u $HOME/load.log", for: "old")
            try await machine.run("docker service update -d --env-add V=new web")
            try await machine.waitForUpdate(of: "web")
            try await machine.wait("tail -n 50 $HOME/load.log | sort -u", for: "new")
            try await machine.kill("load")
            #expect(try await machine.run("sort -u $HOME/load.log") == "new\nold")
        }
    }

    /// Set `SKEP_KILL_ROUNDS` to run more rounds.
    @Test(arguments: Runtime.found)
    func `converges to the desired state whichever process is killed`(runtime: Runtime) async throws
    {
        let rounds =
            ProcessInfo.processInfo.environment["SKEP_KILL_ROUNDS"].flatMap { Int($0) } ?? 10
        try await LocalMachine.with(runtime) { machine in
            var chance = SeededGenerator(seed: 20)
            var count = 3
            try await machine.run("echo x | docker secret create key -")
            try await machine.create(
                "nap",
                "--replicas 3 --secret key --restart-delay 10ms --stop-grace-period 100ms busybox sleep 9999"
            )
            for round in 1...rounds {
                count = Int(chance.next() % 5) + 1
                let moment = Double(chance.next() % 700) / 1_000
                try await machine.run("docker service scale -d nap=\(count); sleep \(moment)")
                let victims = chance.next() % 3
                if victims != 0 { try await machine.killSkep() }
                if victims != 1 { try await machine.run("pkill -9 -n -x sleep; :") }
                if victims != 0 { try await machine.startSkep() }
                if round.isMultiple(of: 10) { try await settle(machine, count) }
            }
            let before = try await settle(machine, count)
            try await machine.killSkep()
            try await machine.startSkep()
            #expect(
                try await settle(machine, count) == before,
                "skep did not adopt the running replicas"
            )
            try await machine.boot()
            try await machine.startSkep()
            try await settle(machine, count)
        }
    }

    @Test(arguments: Runtime.engines)
    func `a hung engine's nodes go down, and a killed engine leaves no orphans`(
        runtime: Runtime
    ) async throws {
        try await LocalMachine.with(runtime) { machine in
            let nodes = "docker node ls --format '{{.Status}}' | sort -u"
            try await machine.run("docker swarm update --dispatcher-heartbeat 1s")
            try await machine.create(
                "nap",
                "--replicas 2 --restart-delay 10ms --stop-signal KILL busybox sleep 9999"
            )
            try await settle(machine, 2)
            try await machine.signal("STOP", "engine")
            try await machine.wait(nodes, for: "Down")
            try await machine.kill("engine")
            try await machine.startEngine()
            try await machine.wait(nodes, for: "Ready")
            try await settle(machine, 2)
        }
    }

    /// Waits until the machine has exactly `count` processes and they match the running tasks.
    @discardableResult
    private func settle(_ machine: LocalMachine, _ count: Int) async throws -> String {
        let tasks = "$(docker service ps -q -f desired-state=running nap)"
        let told =
            "docker inspect --type task -f '{{.Status.ContainerStatus.PID}}' \(tasks) | sort -n"
        let line = "told=$(\(told)); [ \"$told\" = \"$(pgrep -x sleep)\" ] && pgrep -cx sleep"
        try await machine.wait(line, for: "\(count)")
        return try await machine.run("pgrep -x sleep")
    }
}
