import Basics
import Foundation
import ProgramKit
import SuiteKit
import Testing

/// Tests Swarm's guarantees with real replicas under `skep local`.
@Suite(
    .optIn(.real),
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

    @Test(arguments: Runtime.found)
    func `why shows the output of a failed health check`(runtime: Runtime) async throws {
        try await LocalMachine.with(runtime) { machine in
            try await machine.create(
                "sick",
                "--restart-condition none --health-cmd 'echo no database $((40 + 2)); exit 4' "
                    + "--health-interval 300ms --health-retries 2 "
                    + "busybox sh -c 'trap \"exit 0\" TERM; sleep 1000 & wait'"
            )
            try await machine.wait("docker service ps sick | grep -c Complete", for: "1")
            let why = try await machine.run("skep why sick; :")
            #expect(why.contains("its health check failed"))
            #expect(why.contains("no database 42"))
        }
    }

    @Test(arguments: Runtime.found.filter { $0 == .podman })
    func `health checks leave no processes behind`(runtime: Runtime) async throws {
        try await LocalMachine.with(runtime) { machine in
            let options = "--health-interval 100ms --health-timeout 60s"
            try await machine.create(
                "web",
                "\(options) --health-cmd \"echo 'a b' '\u{301} c' >>/probes\" busybox sleep 1000"
            )
            try await machine.waitForReplicas(1, of: "web")
            let conmons = "cat /proc/[0-9]*/comm 2>/dev/null | grep -c conmon"
            let before = try await machine.run(conmons)
            try await machine.wait(
                "[ $(cat /proc/[0-9]*/root/probes 2>/dev/null | grep -c 'a b') -gt 40 ] && echo yes",
                for: "yes"
            )
            #expect(try await machine.run(conmons) == before)
        }
    }

    @Test(arguments: Runtime.found.filter { $0 == .podman })
    func `a health check needs no shell, and can time out`(runtime: Runtime) async throws {
        try await LocalMachine.with(runtime) { machine in
            let stack = """
                services:
                  bare:
                    image: busybox
                    command: [sh, -c, "rm /bin/sh; touch /ready; exec sleep 1000"]
                    healthcheck: {test: [CMD, cat, /ready], interval: 1s, retries: 100}
                """
            try await machine.run("echo '\(stack)' | docker stack deploy -c - a")
            try await machine.create(
                "slow",
                "--restart-condition none --stop-grace-period 1s --health-cmd 'sleep 1000' "
                    + "--health-interval 100ms --health-timeout 200ms busybox sleep 1000"
            )
            try await machine.waitForReplicas(1, of: "a_bare")
            try await machine.wait("docker service ps slow | grep -c Failed", for: "1")
            #expect(try await machine.run("skep why slow; :").contains("exceeded timeout (200ms)"))
        }
    }

    @Test(arguments: Runtime.found)
    func `status reports a killed replica on a full disk, and the cluster recovers`(
        runtime: Runtime
    ) async throws {
        try await LocalMachine.with(runtime) { machine in
            try await machine.killSkep()
            // The disk is too small for the preallocated log, so the journal's writes fail at once.
            try await machine.run(
                "rm -r $HOME/state; mkdir /run/disk; mount -t tmpfs -o size=2m tmpfs /run/disk"
            )
            try await machine.run("mkdir /run/disk/state; ln -s /run/disk/state $HOME/state")
            try await machine.startSkep()
            try await machine.create("web", "--restart-delay 100ms busybox sleep 1000")
            try await machine.waitForReplicas(1, of: "web")
            try await machine.run("! cat /dev/zero >/run/disk/filler; kill -9 $(pgrep -x sleep)")
            try await machine.wait(
                "docker service ps --no-trunc web | grep -c 'exit (137)'",
                for: "1"
            )
            let status = try await machine.run("! skep status")
            #expect(status.contains("no space left on the disk") && status.contains("0/1"))
            try await machine.run("rm /run/disk/filler")
            try await machine.waitForReplicas(1, of: "web")
            try await machine.run("skep status")
            try await machine.killSkep()
            try await machine.run(
                "skep local down --accept data --state $HOME/state; rm -f $HOME/state"
            )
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
            var random = SeededGenerator(seed: 20)
            var count = 3
            try await machine.run("echo x | docker secret create key -")
            try await machine.create(
                "nap",
                "--replicas 3 --secret key --restart-delay 10ms --stop-grace-period 100ms busybox sleep 9999"
            )
            for round in 1...rounds {
                count = Int(random.next() % 5) + 1
                let moment = Double(random.next() % 700) / 1_000
                try await machine.run("docker service scale -d nap=\(count); sleep \(moment)")
                let victims = random.next() % 3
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
        let reported =
            "docker inspect --type task -f '{{.Status.ContainerStatus.PID}}' \(tasks) | sort -n"
        let line = "told=$(\(reported)); [ \"$told\" = \"$(pgrep -x sleep)\" ] && pgrep -cx sleep"
        try await machine.wait(line, for: "\(count)")
        return try await machine.run("pgrep -x sleep")
    }
}
