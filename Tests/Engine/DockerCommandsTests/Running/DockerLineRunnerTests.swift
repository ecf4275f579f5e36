import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

/// Tests whole command lines, from input to output.
@Suite struct DockerLineRunnerTests {
    private let cluster: StageCluster

    /// - Throws: an error if the example cluster is invalid.
    init() throws { cluster = StageCluster(try ObjectExampleTests.cluster()) }

    private func run(
        _ line: String,
        as caller: StageCaller = StageCaller(),
        on other: StageCluster? = nil
    ) async -> (text: String, status: Int32) {
        let session = other ?? cluster
        let runner = DockerLineRunner(session: session, caller: caller, version: "0.1")
        let (pieces, status) = await runner.run(line)
        return (pieces.map(\.text).joined(), status)
    }

    @Test func `deploys a stack from the output of the previous command`() async {
        let caller = StageCaller()
        let line =
            "docker compose -f a.yml config | docker stack deploy -c - shop && docker stack ls"
        let (text, status) = await run(line, as: caller)
        #expect(caller.notes == ["deploy [\"shop\"] [\"-\"] services: [\"a.yml\"]\n"])
        #expect(text == "Creating service shop_web\nNAME      SERVICES\n")
        #expect(status == 0)
    }

    @Test func `declining a confirmation stops the rest of the line`() async {
        let caller = StageCaller(agrees: false)
        let (text, status) = await run(
            "docker stack deploy -c a.yml s && docker node ls",
            as: caller
        )
        #expect(text == "canceled\n")
        #expect(status == 130)
    }

    @Test func `removes several stacks in order`() async {
        let caller = StageCaller()
        #expect(
            await run("docker stack rm a b | grep -c Removing", as: caller) == ("2\n", 0)
        )
        #expect(caller.notes == ["remove a", "remove b"])
        #expect(
            await run("docker stack rm a kept b") == ("Removing service a_web\ncanceled\n", 130)
        )
    }

    @Test func `prints a command's error on its own line`() async {
        #expect(
            await run("echo a | wc -w; echo b") == ("wc: only -l is supported\nb\n", 0)
        )
        #expect(
            await run("echo a > $(echo b c); echo d").text
                == "the file name after > must be a single word\nd\n"
        )
    }

    @Test func `prints how to check progress unless --detach is given`() async {
        #expect(
            await run("docker service scale web=5").text == """
                web scaled to 5
                Operation continuing in background.
                Use `docker service ps web` to check progress.

                """
        )
        #expect(await run("docker service scale -d web=5").text == "web scaled to 5\n")
    }

    @Test func `retries a change once if its object was rewritten concurrently`() async throws {
        await cluster.refuseOnce(.outOfSequence) { store in
            // Simulate a new leader, which first rewrites each node's status.
            for var node in store.nodes where node.displayName == "node2" {
                node.status.message = "seen"
                store.put(node)
            }
        }
        #expect(await run("docker node update --availability drain node2") == ("node2\n", 0))
        #expect(await cluster.commands.count == 2)
    }

    @Test func `replans a change that was based on stale state`() async throws {
        await cluster.refuseOnce(.outOfSequence) { store in
            for var node in store.nodes where node.displayName == "node2" {
                node.spec.labels["rack"] = "7"
                store.put(node)
            }
        }
        #expect(await run("docker node promote node2").status == 0)
        guard case .updateNode(_, _, let spec)? = await cluster.commands.last else {
            Issue.record("nothing was sent")
            return
        }
        #expect(spec.role == .manager)
        #expect(spec.labels["rack"] == "7")
    }

    @Test func `does not retry over another client's conflicting change`() async throws {
        await cluster.refuseOnce(.outOfSequence) { store in
            for var service in store.services where service.name == "web" {
                service.spec.mode = .replicated(replicas: 9)
                store.put(service)
            }
        }
        let (text, status) = await run("docker service scale web=5")
        #expect(text.contains("update out of sequence"))
        #expect(status == 1)
    }

    @Test func `later commands in a line see its changes to a real swarm`() async {
        await cluster.beLate { store in
            for var service in store.services where service.name == "web" {
                service.spec.mode = .replicated(replicas: 7)
                store.put(service)
            }
        }
        let format = "--format '{{.Replicas}}' --filter name=web"
        let (text, _) = await run("docker service scale -d web=7 && docker service ls \(format)")
        #expect(text.hasSuffix("/7\n"))
    }

    @Test func `prints the new token of a real swarm after a rotation`() async {
        await cluster.beLate { store in
            var cluster = store.cluster
            cluster.joinTokens = JoinTokens(worker: "SWMTKN-new", manager: "SWMTKN-manager")
            store.mirror(cluster: cluster)
        }
        #expect(await run("docker swarm join-token --rotate -q worker") == ("SWMTKN-new\n", 0))
    }

    /// Returns the cluster with a leader other than the node that has the volume.
    private static func ledByNode2() throws -> StageCluster {
        var store = try ObjectExampleTests.cluster()
        for var node in store.nodes where node.displayName != "node3" {
            let isLeader = node.displayName == "node2"
            node.manager = ManagerStatus(isLeader: isLeader, reachability: .reachable)
            store.put(node)
        }
        return StageCluster(store)
    }

    @Test func `creates volumes on the engine that lists them`() async throws {
        let cluster = try Self.ledByNode2()
        #expect(await run("docker volume ls -q", on: cluster) == ("", 0))
        #expect(await run("docker volume create v2", on: cluster) == ("v2\n", 0))
        guard case .createVolume(let volume)? = await cluster.commands.last else {
            Issue.record("nothing was made")
            return
        }
        #expect(await cluster.store.node(volume.node)?.displayName == "node2")
    }

    @Test func `a real swarm uses the volumes of the connected engine`() async throws {
        let cluster = try Self.ledByNode2()
        await cluster.beLate { _ in }
        #expect(await run("docker volume ls -q", on: cluster) == ("v1\n", 0))
        let (text, _) = await run("docker volume prune -a -f", on: cluster)
        #expect(text == "Deleted Volumes:\nv1\n\n")
    }

    @Test func `resolves paths relative to the directory set by cd`() async {
        let caller = StageCaller()
        #expect(await run("cd /tmp && pwd", as: caller) == ("/tmp\n", 0))
        #expect(await run("cd nowhere && pwd", as: caller).status == 1)
        let (text, _) = await run("docker config create c ./c.json", as: caller)
        let hint = "Paths are relative to /tmp. Use 'cd DIRECTORY' to change the directory."
        #expect(text.hasSuffix("\n\n\(hint)\n"))
        let absolute = await run("docker config create c /c.json", as: caller).text
        #expect(!absolute.contains("Paths are relative"))
    }

    @Test func `follows logs only if the output is streamed`() async {
        for line in ["logs -f web", "logs -f web | grep x", "logs -f web > x.log"] {
            _ = await run("docker service " + line)
        }
        #expect(await cluster.logRequests.map(\.follow) == [true, false, false])
    }

    @Test(arguments: ["nan", "inf", "1e300", "-1e300", "soon"])
    func `rejects an invalid time`(time: String) async {
        let (text, status) = await run("docker service logs --since=\(time) web")
        #expect(text == "invalid time value: \(time)\n")
        #expect(status == 1)
    }

    @Test(arguments: [
        ("docker pull nginx", "Nodes pull"),
        ("docker network connect n1 c", "--network-add NETWORK"),
        ("docker network disconnect n1 c", "--network-rm NETWORK"),
    ])
    func `rejects single-host commands and suggests the swarm equivalent`(
        line: String,
        message: String
    ) async {
        let (text, status) = await run(line)
        #expect(text.contains("is not supported in skep"))
        #expect(text.contains(message))
        #expect(status == 1)
    }

    @Test(arguments: ["docker swarm init", "docker swarm join --token x 10.0.0.1:2377"])
    func `swarm init and join report that a swarm already exists`(line: String) async {
        let (text, status) = await run(line)
        #expect(text.contains("Run 'docker node ls' to list"))
        #expect(status == 1)
    }
}
