import Foundation
import Testing

extension LabTests {
    /// Judges the lasting pin by docker's view and by the writes that Redis has acknowledged.
    ///
    /// This suite is nested so that it is serialized, because only one disposable lab can exist.
    struct DataPinLabTests {
        @Test func `an unconstrained Redis keeps every acknowledged write`() throws {
            try Lab.disposable(nodes: Lab.threeNodes) { lab in
                let stacks = try RedisStack.createOnBusiestNode(of: lab)
                func expectAllWrites(after event: String) throws {
                    for stack in stacks { try stack.expectAllWrites(after: event) }
                }
                try expectAllWrites(after: "the first deployment")

                for stack in stacks { try stack.deployChangedVariable() }
                try expectAllWrites(after: "a plain deployment")

                for stack in stacks { try stack.deployCrashingRelease() }
                try expectAllWrites(after: "Swarm's rollback")

                for stack in stacks { try stack.killContainer() }
                try expectAllWrites(after: "a kill")

                let tasks = stacks.map(\.runningTasks)
                let refusal = try lab.skepOverTLS("drain", home, "--yes", code: 1)
                for stack in stacks { #expect(refusal.contains("--accept data:\(stack.service)")) }
                #expect(
                    lab.lines("m1", "node", "inspect", home, "-f", "{{.Spec.Availability}}")
                        == ["active"]
                )
                try expectAllWrites(after: "a refused drain")
                #expect(stacks.map(\.runningTasks) == tasks)

                try lab.script("kill", home)
                for stack in stacks { try stack.awaitSchedulingDecision() }
                try lab.script("start", home)
                try expectAllWrites(after: "a power failure")
            }
        }
    }
}

/// The node with the data.
private let home = "w1"

/// A stack with one unconstrained Redis, and a client that writes to any node that responds.
private struct RedisStack {
    private enum Deployer: String {
        case skep, docker
    }

    private static let image = "lab.invalid/redis:1"

    /// Redis's server and its check tools are one program, which acts by its name.
    private static let imageArchive = """
        mkdir redis && tar -C redis -xf root.tar
        cp /usr/bin/redis-check-aof redis/bin/redis-server && cp /usr/bin/redis-cli redis/bin
        cp --parents $(ldd redis/bin/redis-* | grep -o '/lib[^ ]*' | sort -u) redis
        tar -C redis -cf redis.tar .
        """

    private let lab: Lab
    private let firstDeployer: Deployer
    private let port: Int

    private var name: String { "by-\(firstDeployer.rawValue)" }
    private var file: String { "\(lab.directory)/\(name).yml" }
    private var client: String { "client-\(port)" }
    var service: String { "\(name)_redis" }

    /// Deploys one stack with skep and one with docker, so that Swarm would prefer another node.
    static func createOnBusiestNode(of lab: Lab) throws -> [RedisStack] {
        try lab.shell("cd \(lab.directory); " + imageArchive)
        let command =
            "CMD exec redis-server --dir /data --appendonly yes --appendfsync always --protected-mode no"
        for node in lab.nodes {
            try lab.docker(node, "import", "-c", command, lab.directory + "/redis.tar", image)
        }
        let others = lab.nodes.filter { $0 != home }
        for node in others { try lab.docker("m1", "node", "update", "--availability=pause", node) }
        try lab.shell(
            "docker service create -d --no-resolve-image --name ballast --replicas 4 "
                + "--constraint node.hostname==\(home) lab/web:1"
        )
        let stacks = [
            RedisStack(lab: lab, firstDeployer: .skep, port: 6379),
            RedisStack(lab: lab, firstDeployer: .docker, port: 6380),
        ]
        for stack in stacks { try stack.create() }
        for node in others { try lab.docker("m1", "node", "update", "--availability=active", node) }
        return stacks
    }

    // MARK: - Steps

    private func create() throws {
        try writeFile(release: 1)
        switch firstDeployer {
        case .skep:
            try deploy()
            let format = "{{.Spec.TaskTemplate.Placement.Constraints}}"
            #expect(
                lab.lines("m1", "service", "inspect", service, "-f", format)
                    == ["[node.hostname == \(home)]"]
            )
        case .docker:
            try lab.shell("docker stack deploy --detach --resolve-image never -c \(file) \(name)")
        }
        try lab.wait(for: "the first task of \(service)") { !runningTasks.isEmpty }
        try startClient()
    }

    func deployChangedVariable() throws {
        try writeFile(release: 2)
        try lab.skepOverTLS("deploy", "-c", file, name, "--resolve-image", "never", "--wait")
        #expect(updateState == ["completed"])
    }

    /// skep has exited before the release fails, so the rollback is Swarm's own.
    func deployCrashingRelease() throws {
        try writeFile(release: 3, image: "lab/web:broken")
        try deploy("--detach")
        try lab.wait(for: "the rollback of \(service)") { updateState == ["rollback_completed"] }
    }

    func killContainer() throws {
        let killed = runningTasks
        let container = try #require(lab.lines(home, "ps", "-qf", "name=\(service)").first)
        try lab.docker(home, "kill", container)
        try lab.wait(for: "a new task of \(service)") {
            let tasks = runningTasks
            return !tasks.isEmpty && tasks != killed
        }
    }

    /// Waits until Swarm has either started the task elsewhere or found no node for it.
    func awaitSchedulingDecision() throws {
        try lab.wait(for: "the replacement of \(service)") {
            tasks("{{.Node}}|{{.CurrentState}}|{{.Error}}").contains {
                $0.contains("no suitable node") || ($0.contains("|Running") && !$0.hasPrefix(home))
            }
        }
    }

    /// Waits for new writes first, so that an empty Redis on another node would have taken some.
    func expectAllWrites(after event: String) throws {
        let earlier = acknowledgedRows.count
        try lab.wait(for: "writes to \(service) after \(event)") {
            acknowledgedRows.count > earlier + 2 && !runningTasks.isEmpty
        }
        try #require(tasks("{{.Node}}") == [home], "\(service) after \(event)")
        // A write in progress must not count as missing, so this reads the client's log first.
        let acknowledged = acknowledgedRows
        let read = "redis-cli -h \(lab.address(home)) -p \(port) smembers rows"
        let stored = lab.lines("m1", "exec", client, "sh", "-c", read)
        let missing = acknowledged.subtracting(stored)
        #expect(missing.isEmpty, "\(service) after \(event)")
        for node in lab.nodes where node != home {
            #expect(lab.lines(node, "volume", "ls", "-qf", "name=\(name)_data").isEmpty)
        }
    }

    // MARK: - The stack and its client

    private func writeFile(release: Int, image: String = RedisStack.image) throws {
        try """
        version: "3.8"
        services:
          redis:
            image: \(image)
            environment: {RELEASE: "\(release)"}
            ports: [{target: 6379, published: \(port), mode: host}]
            volumes: ["data:/data"]
            deploy:
              endpoint_mode: dnsrr
              restart_policy: {delay: 1s}
              update_config: {monitor: 5s, failure_action: rollback}
        volumes: {data: {}}
        """.write(toFile: file, atomically: true, encoding: .utf8)
    }

    private func deploy(_ waiting: String = "--wait") throws {
        try lab.skepOverTLS("deploy", "-c", file, name, "--resolve-image", "never", waiting)
    }

    private func startClient() throws {
        let script = """
            while sleep 0.2; do
              for host in \(lab.nodes.map { lab.address($0) }.joined(separator: " ")); do
                row=$((row + 1))
                [ "$(timeout 2 redis-cli -h $host -p \(port) sadd rows $row)" = 1 ] && echo $row
              done
            done 2>/dev/null
            """
        let options = ["--detach", "--init", "--name", client, "--network", "host"]
        _ = try lab.run(on: "m1", ["run"] + options + [Self.image, "sh", "-c", script])
    }

    // MARK: - Docker's view

    private var acknowledgedRows: Set<String> { Set(lab.lines("m1", "logs", client)) }

    private var updateState: [String] {
        lab.lines("m1", "service", "inspect", service, "-f", "{{.UpdateStatus.State}}")
    }

    var runningTasks: [String] {
        tasks("{{.CurrentState}}|{{.ID}}").filter { $0.hasPrefix("Running") }.compactMap {
            $0.split(separator: "|").last.map(String.init)
        }
    }

    private func tasks(_ format: String) -> [String] {
        lab.lines("m1", "service", "ps", service, "-f", "desired-state=running", "--format", format)
    }
}
