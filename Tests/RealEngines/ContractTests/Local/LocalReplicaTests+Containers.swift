import Testing

// Tests features that need containers rather than processes, including chapters 12 to 14 of the
// notes.
extension LocalReplicaTests {
    @Test(arguments: Runtime.engines)
    func `chapter 12: a service is killed, updated, rolled back and resolved by name`(
        runtime: Runtime
    ) async throws {
        try await LocalMachine.with(runtime) { machine in
            // This runs first because netavark 1.4 stops isolating networks once any network loses
            // its last container.
            try await machine.run(
                "docker network create -d overlay front; docker network create -d overlay back"
            )
            let networks = ["gallery": "front", "iotd": "front --network back", "log": "back"]
            for (name, message) in networks {
                try await machine.create(name, "--network \(message) nginx")
            }
            for name in networks.keys { try await machine.waitForReplicas(1, of: name) }
            try await machine.wait(
                machine.inside("iotd", "ping -c1 gallery && ping -c1 tasks.log")
                    + " | grep -c from",
                for: "2"
            )
            let address = try await machine.run(machine.inside("log", "hostname -i"))
            try await machine.run(machine.inside("iotd", "ping -c1 \(address)"))
            try await machine.run(machine.inside("gallery", "! ping -c1 -W1 \(address)"))

            let versions = "docker service logs --raw timecheck | cut -c 14-16 | uniq | xargs"
            try await machine.create(
                "timecheck",
                "-e Timer__IntervalSeconds=1 --restart-delay 10ms --update-monitor 1s diamol/ch12-timecheck:1.0"
            )
            try await machine.wait(versions, for: "1.0")
            try await machine.run("engine kill $(engine ps -q -f name=timecheck)")
            try await machine.wait(
                "docker service ps --no-trunc timecheck | grep -o 'exit (.*)'",
                for: "exit (137)"
            )
            try await machine.run(
                "docker service update -d --no-resolve-image --image diamol/ch12-timecheck:2.0 timecheck"
            )
            try await machine.wait(versions, for: "1.0 2.0")
            try await machine.waitForUpdate(of: "timecheck")
            try await machine.run("docker service rollback -d timecheck")
            try await machine.wait(versions, for: "1.0 2.0 1.0")

            try await machine.run("docker service rm gallery iotd log timecheck")
            try await machine.wait("{ engine ps -a; engine network ls; } | grep -c skep-", for: "0")
        }
    }

    @Test(arguments: Runtime.engines)
    func `chapter 13: secrets stay in memory, and a node's volume outlives the stack`(
        runtime: Runtime
    ) async throws {
        try await LocalMachine.with(runtime) { machine in
            let (database, data) = ("todo_todo-db", "/var/lib/postgresql/data")
            func deploy(_ version: Int) async throws {
                try await machine.run("skep deploy -c stacks/todo-list/v\(version).yml todo")
                try await machine.waitForReplicas(1, of: database)
            }
            func remove() async throws {
                try await machine.run("docker stack rm todo")
                try await machine.wait("engine ps -aq; ls /dev/shm/skep-*", for: "")
            }
            try await machine.run(
                """
                echo plain | docker config create todo-list-config - &&
                echo hunter2 | docker secret create todo-list-secret - &&
                docker node update --label-add storage=raid node2
                """
            )
            try await deploy(5)
            try await machine.wait(
                machine.inside("todo_todo-web", "cat /app/config/*"),
                for: "plain\nhunter2"
            )
            try await machine.run("! grep -rqs hunter2 $HOME/state $HOME/data")
            try await machine.run(machine.inside(database, "touch \(data)/kept"))
            try await remove()
            try await deploy(6)
            #expect(try await machine.run(machine.inside(database, "ls \(data)")) == "kept")
            try await machine.run(
                "docker node update --label-add storage=raid node3; docker node update --availability drain node2"
            )
            try await machine.wait(machine.inside(database, "ls \(data); echo end"), for: "end")
        }
    }

    @Test(arguments: Runtime.engines)
    func `chapter 14: an unhealthy release rolls back automatically`(runtime: Runtime) async throws
    {
        try await LocalMachine.with(runtime) { machine in
            // A busy machine must not cause a health check timeout.
            try await machine.run(
                "sed 's/timeout: 3s/timeout: 60s/' stacks/numbers/prod-healthcheck.yml >$HOME/health.yml"
            )
            let files = ["docker-compose", "prod", "prod-update-config", "prod-rollback-config"].map
            { "-c stacks/numbers/\($0).yml" }
            let deploy =
                "docker stack deploy numbers \(files.joined(separator: " ")) -c $HOME/health.yml -c stacks/numbers/"
            try await machine.run(deploy + "v3.yml")
            try await machine.waitForReplicas(6, of: "numbers_numbers-api")
            try await machine.run(deploy + "v5-bad.yml")
            try await machine.waitForUpdate(of: "numbers_numbers-api", "rollback_completed")
            try await machine.run(
                "docker service ps --no-trunc numbers_numbers-api | grep 'v5.*Complete'"
            )
            try await machine.wait(
                "engine ps | grep -o 'numbers-api:v.' | uniq -c",
                for: "6 numbers-api:v3"
            )
        }
    }

    @Test(arguments: Runtime.engines)
    func `a container matches its service's spec`(runtime: Runtime) async throws {
        try await LocalMachine.with(runtime) { machine in
            try await machine.run(
                "echo x | docker secret create key -; engine volume create theirs"
            )
            try await machine.create(
                "box",
                """
                --constraint node.hostname==node1 --secret source=key,uid=33,gid=44,mode=0440 --user 33 \
                --hostname '{{.Node.Hostname}}' --workdir /tmp --read-only --cap-drop ALL --cap-add CHOWN \
                --ulimit nofile=77 --ulimit nproc=999 \
                --sysctl net.core.somaxconn=555 --host db:10.1.2.3 \
                --limit-memory 32M --limit-pids 50 --mount src=data,dst=/data --stop-signal USR1 \
                --stop-grace-period 1s --entrypoint sh busybox \
                -c 'trap "echo again" HUP; trap "echo no" USR1; echo up; while :; do sleep 9 & wait; done'
                """
            )
            try await machine.create("lost", "--restart-condition none localhost:1/none:1")
            try await machine.create("typo", "--restart-condition none busybox slep")
            try await machine.create("late", "--health-interval 1h diamol/numbers-api:v3")
            try await machine.waitForReplicas(1, of: "box")
            let questions = """
                stat -c "%u %g %a" /run/secrets/key; id -u; hostname; pwd; ulimit -n
                grep CapBnd /proc/1/status; cat /proc/sys/net/core/somaxconn; grep -w db /etc/hosts
                cd /sys/fs/cgroup; cat memory.max memory/memory.limit_in_bytes pids.max pids/pids.max 2>&-
                """
            #expect(
                try await machine.run(machine.inside("box", questions) + " | xargs")
                    == "33 44 440 33 node1 /tmp 77 CapBnd: 0000000000000001 555 10.1.2.3 db 33554432 50"
            )
            func state(_ name: String) -> String {
                "docker service ps --no-trunc \(name) | grep -oE "
            }
            try await machine.wait(
                state("lost") + "'Rejected|No such image' | xargs",
                for: "Rejected No such image"
            )
            try await machine.wait(
                state("typo") + "'Failed|file not found' | xargs",
                for: "Failed file not found"
            )
            // The image's own health check has not passed yet.
            try await machine.wait("engine ps | grep -c _late", for: "1")
            try await machine.wait(state("late") + "Starting", for: "Starting")

            let own = "docker -H unix:///run/nodes/node1.sock"
            let held = "\(own) system df -v --format '{{range .Volumes}}{{.Name}}{{end}}'"
            #expect(try await machine.run(held) == "data")
            let file = "$(\(own) ps -q -f name=box):/data/LICENSE"
            try await machine.run(
                "\(own) cp LICENSE \(file) && \(own) cp \(file) - | tar xO | cmp LICENSE"
            )
            let log = "docker service logs --raw box | xargs"
            try await machine.run("\(own) kill -s HUP $(\(own) ps -q -f name=box)")
            try await machine.wait(log, for: "up again")
            try await machine.run("docker node update --availability drain node1")
            try await machine.wait(log, for: "up again no")
            try await machine.wait("\(own) volume rm data", for: "data")
            #expect(try await machine.run("engine volume ls -q") == "theirs")
            try await machine.killSkep()
            try await machine.run("skep local down --accept data --state $HOME/state")
            #expect(try await machine.run("engine volume ls -q") == "theirs")
            try await machine.startSkep()
        }
    }
}
