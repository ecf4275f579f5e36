import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import DockerCommands

@Suite struct CommandPlanTests {
    private func plan(_ line: String, in store: Store? = nil) throws -> CommandPlan {
        let store = try store ?? ObjectExampleTests.cluster()
        return try CommandPlan(TypedLine.read(line), in: ExampleCluster.caller(store))
    }

    private func failure(_ line: String) throws -> DockerCommandError? {
        let caller = ExampleCluster.caller(try ObjectExampleTests.cluster())
        do throws(DockerCommandError) {
            _ = try CommandPlan(TypedLine.read(line), in: caller)
            return nil
        } catch {
            return error
        }
    }

    /// Formats each change as `kind object name: field old → new, …`.
    private func tokens(_ plan: CommandPlan) -> [String] {
        plan.changes.map { change in
            let fields = change.differences.map {
                "\($0.field) \($0.before.unmasked) → \($0.after.unmasked)"
            }
            return "\(change.kind) \(change.object) \(change.name): "
                + fields.joined(separator: ", ")
        }
    }

    // MARK: - Changes to confirm

    @Test(arguments: [
        (
            "docker service create --name api --replicas 3 -p 80:80 nginx",
            [
                "create service api: image  → nginx:latest, name  → api, replicas  → 3, "
                    + "ports  → 80:80/tcp"
            ]
        ),
        (
            "docker service create --name api --mode global nginx",
            ["create service api: image  → nginx:latest, name  → api, mode  → global"]
        ),
        ("docker service scale web=5", ["update service web: replicas 2 → 5"]),
        (
            "docker service update --image nginx:2 --env-add A=1 web",
            ["update service web: image nginx:latest → nginx:2, environment A  → 1"]
        ),
        (
            "docker node update --availability drain --label-rm a node2",
            ["update node node2: availability active → drain, label a b → "]
        ),
        (
            "docker node promote node2 node3",
            [
                "update node node2: role worker → manager",
                "update node node3: role worker → manager",
            ]
        ),
        ("docker service rm web nope", ["remove service web: "]),
        ("docker config create -l a=b c2 app.json", ["create config c2: size  → 7 bytes, "]),
        (
            "docker swarm update --task-history-limit 2 --autolock",
            ["update swarm default: autolock false → true, task-history-limit 5 → 2"]
        ),
        (
            "docker network create -d overlay --attachable --subnet 10.1.0.0/24 n2",
            ["create network n2: driver  → overlay, attachable  → true, subnet  → 10.1.0.0/24"]
        ),
        ("docker volume rm v1", ["remove volume v1: "]),
    ])
    func `a plan lists the changes`(line: String, expected: [String]) throws {
        let found = tokens(try plan(line))
        #expect(found.count == expected.count)
        for (one, other) in zip(found, expected) { #expect(one.hasPrefix(other), "\(one)") }
    }

    @Test func `a no-op update lists no fields`() throws {
        #expect(tokens(try plan("docker service scale web=2")) == ["update service web: "])
    }

    @Test(arguments: [
        ("docker service rm web", true), ("docker service rm nope", false),
        ("docker volume rm v1", true), ("docker node rm node3", true),
        ("docker config rm c1", true), ("docker network rm n1", true),
        ("docker container rm -f glob.dhcbj6kbiqvk4u4jvfrk2hp29.rk4va5h3o4rn4lz8oeomuua4t", true),
        ("docker swarm leave --force", true), ("docker service scale web=0", false),
        ("docker node update --availability drain node2", false),
    ])
    func `marks irreversible removals as destructive`(line: String, isDestructive: Bool) throws {
        #expect(try plan(line).isDestructive == isDestructive)
    }

    @Test func `docker waits for services unless --detach is given`() throws {
        #expect(try plan("docker service scale web=5").awaitsServices)
        #expect(try !plan("docker service scale -d web=5").awaitsServices)
        #expect(try plan("docker service create nginx").awaitsServices)
        #expect(try !plan("docker service rm web").awaitsServices)
    }

    @Test func `read-only commands have no plan`() throws {
        #expect(try !CommandPlan.isFor(TypedLine.read("docker swarm join-token worker")))
        #expect(try CommandPlan.isFor(TypedLine.read("docker swarm join-token --rotate worker")))
        #expect(try !CommandPlan.isFor(TypedLine.read("docker service ls")))
        #expect(try CommandPlan.isFor(TypedLine.read("docker service rm web")))
    }

    // MARK: - Requests

    @Test func `queries the registry for an image when docker would`() throws {
        func options(_ line: String) throws -> [Bool] {
            let options = try #require(try plan(line).steps.first).options
            return [options.resolvesImage, options.sendsRegistryAuth]
        }
        #expect(try options("docker service create nginx") == [true, false])
        #expect(try options("docker service create --no-resolve-image nginx") == [false, false])
        #expect(try options("docker service create --with-registry-auth nginx") == [true, true])
        #expect(try options("docker service update --force web") == [false, false])
        #expect(try options("docker service update --image x web") == [true, false])
    }

    @Test func `queries the engine for networks that the cluster does not list`() throws {
        let line = try TypedLine.read(
            "docker service create --network n1 --network name=host nginx"
        )
        let store = try ObjectExampleTests.cluster()
        #expect(CommandPlan.unlistedNetworks(of: line, in: store) == ["host"])
        var caller = CallerEnvironment(store: store)
        #expect(throws: DockerCommandError("Error response from daemon: network host not found")) {
            try CommandPlan(line, in: caller)
        }
        let host = try #require(NetworkID(String(repeating: "1", count: 25)))
        caller.unlistedNetworks = ["host": host]
        let command = try #require(try CommandPlan(line, in: caller).commands.first)
        #expect(command.createdService?.task.networks.map(\.target).contains(host) == true)
    }

    @Test func `resolves relative mount sources against the working directory`() throws {
        let line = "docker service create --mount type=bind,src=../conf/./a,dst=/a nginx"
        let spec = try #require(try plan(line).commands.first?.createdService)
        #expect(spec.task.container.mounts.map(\.source) == ["/srv/conf/a"])
    }

    @Test func `generates an unused name for an anonymous volume`() throws {
        let command = try #require(try plan("docker volume create").commands.first)
        let volume = try #require(command.createdVolume)
        #expect(volume.name.utf8.count == 64)
        #expect(volume.labels == ["com.docker.volume.anonymous": ""])
    }

    @Test func `prunes only volumes that no container uses`() throws {
        let all = try plan("docker volume prune -f --all")
        #expect(all.changes == [PlannedChange(.remove, "volume", "v1")])
        #expect(all.isDestructive)
        #expect(all.steps.map(\.reply) == [.line("Deleted Volumes:"), .line("v1"), .line("")])
        #expect(try plan("docker volume prune -f").commands == [])
    }

    @Test(arguments: [
        ("docker network create -d overlay --aux-address h=10.0.0.1 n2", "--aux-address"),
        ("docker network create -d overlay --config-only n2", "--config-only"),
        ("docker network create -d overlay --ipv4=false n2", "--ipv4=false"),
        ("docker network create n2", "docker network create --driver overlay n2"),
        ("docker volume create --group g v2", "--group"),
        (
            "docker swarm update --external-ca protocol=cfssl,url=https://ca.example",
            "--external-ca"
        ),
        ("docker container stop -s INT x", "--signal"),
        ("docker container rm --volumes x", "--volumes"),
        ("docker container rm --link x", "--link"),
        ("docker network create -d overlay --scope local n2", "--scope local"),
        ("docker network create -d overlay --config-from n1 n2", "--config-from"),
        ("docker swarm init --force-new-cluster --autolock", "--autolock"),
        ("docker swarm ca --rotate --ca-cert root.pem", "--ca-cert"),
    ])
    func `rejects unsupported flags and names them in the error`(line: String, name: String) throws
    {
        let failure = try #require(try failure(line))
        #expect(failure.message.contains(name), "\(failure.message)")
    }

    @Test func `finds objects by ID prefix and rejects an ambiguous prefix`() throws {
        var store = try ObjectExampleTests.cluster()
        let id = try #require(store.service(named: "web")).id
        let short = String(id.description.prefix(4))
        #expect(try plan("docker service rm \(short)", in: store).commands == [.removeService(id)])
        let twin = try #require(ServiceID(short + String(repeating: "0", count: 21)))
        store.put(Service(id: twin, spec: ServiceSpec(name: "twin")))
        let steps = try plan("docker service rm \(short)", in: store).steps
        let message = "Error response from daemon: service \(short) is ambiguous (2 matches found)"
        #expect(steps.map(\.rejection) == [message])
    }

    @Test func `prints a locked swarm's new key with instructions`() throws {
        var store = try ObjectExampleTests.cluster()
        var cluster = store.cluster
        cluster.spec.locksManagers = true
        store.update(cluster)
        func output(_ line: String) throws -> String {
            var run = CommandRun(try plan(line, in: store), for: store)
            while run.next(in: store) != nil { run.accept(CommandOutcome(), in: store) }
            return run.output
        }
        #expect(try output("docker swarm unlock-key --rotate --quiet") == "SWMKEY\n")
        #expect(
            try output("docker swarm unlock-key --rotate") == """
                Successfully rotated manager unlock key.
                To unlock a swarm manager after it restarts, run the `docker swarm unlock`
                command and provide the following key:

                    SWMKEY

                Remember to store this key in a password manager, since without it you
                will not be able to restart the manager.

                """
        )
    }

    // MARK: - Execution

    @Test func `a second update of a service uses the version from the first`() throws {
        var store = try ObjectExampleTests.cluster()
        var run = CommandRun(try plan("docker service scale web=1 web=4", in: store), for: store)
        var versions: [UInt64] = []
        while let step = run.next(in: store) {
            let (id, version, spec) = try #require(step.command?.updatedService)
            var service = try #require(store.service(id))
            versions.append(version)
            #expect(version == service.meta.version)
            service.spec = spec
            store.beginTransaction()
            store.put(service)
            run.accept(CommandOutcome(), in: store)
        }
        #expect(versions == [1, 2])
        #expect(store.service(named: "web")?.spec.mode == .replicated(replicas: 4))
        #expect(run.output == "web scaled to 1\nweb scaled to 4\n")
    }

    @Test func `applies a plan if only the service's status changed since planning`() throws {
        let store = try ObjectExampleTests.cluster()
        var run = CommandRun(try plan("docker service scale web=5", in: store), for: store)
        let id = try #require(store.service(named: "web")).id
        // The swarm records the update status itself, which increments the version.
        var later = store
        var service = try #require(later.service(id))
        service.updateStatus = UpdateStatus(state: .completed, message: "")
        later.beginTransaction()
        later.put(service)
        #expect(run.next(in: later)?.command?.updatedService?.1 == 2)
    }

    @Test func `does not overwrite a concurrent change by another client`() throws {
        let store = try ObjectExampleTests.cluster()
        var run = CommandRun(try plan("docker service scale web=5", in: store), for: store)
        var later = store
        var service = try #require(later.service(named: "web"))
        service.spec.labels = ["a": "b"]
        later.beginTransaction()
        later.put(service)
        #expect(run.next(in: later)?.command?.updatedService?.1 == 1)
    }

    @Test(arguments: [
        (
            "docker service scale web=1 done=2",
            "web: Error response from daemon: no\ndone: Error response from daemon: no\n"
        ),
        ("docker node promote node2 node3", "Error response from daemon: no\n"),
        ("docker network rm n1", "Error response from daemon: no\nexit status 1\n"),
        (
            "docker service rm web glob",
            "Error response from daemon: no\nError response from daemon: no\n"
        ),
    ])
    func `reports errors as docker does`(line: String, expected: String) throws {
        let store = try ObjectExampleTests.cluster()
        var run = CommandRun(try plan(line, in: store), for: store)
        while run.next(in: store) != nil { run.refuse(EngineError(status: 500, message: "no")) }
        #expect(run.errors == expected)
        #expect(run.output == "")
        #expect(run.status == 1)
    }

    @Test func `prints warnings to stderr`() throws {
        let store = try ObjectExampleTests.cluster()
        var run = CommandRun(try plan("docker service create nginx", in: store), for: store)
        _ = run.next(in: store)
        run.accept(CommandOutcome(createdID: "id", warnings: ["take care"]), in: store)
        #expect(run.next(in: store) == nil)
        #expect(run.printed.map(\.text) == ["take care\n", "id\n"])
        #expect(run.printed.map(\.isError) == [true, false])
    }
}

extension ClusterCommand {
    fileprivate var createdService: ServiceSpec? {
        if case .createService(let spec) = self { return spec }
        return nil
    }

    fileprivate var createdVolume: NewVolume? {
        if case .createVolume(let volume) = self { return volume }
        return nil
    }

    fileprivate var updatedService: (ServiceID, UInt64, ServiceSpec)? {
        if case .updateService(let id, let version, let spec) = self { return (id, version, spec) }
        return nil
    }
}
