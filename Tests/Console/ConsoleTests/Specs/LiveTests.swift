import Basics
import Cells
import ClusterSession
import Operations
import Procedures
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests editing whole specs, pausing updates, and concurrent changes by other clients.
struct LiveTests {
    let demo = DemoCluster()

    private let edit = SpecEdit(
        before: "{\n    \"Name\": \"worker\",\n    \"Init\": true\n}",
        after: "{\n    \"Name\": \"worker\",\n    \"Init\": false\n}"
    )

    @Test func `E opens the spec in the editor, and the dialog shows the diff`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.command("edit service worker")
        #expect(driver.takeEffects() == [.editSpec(.service(demo.worker))])
        driver.send(.editedSpec(.service(demo.worker), .success(edit)))
        #expect(driver.text.contains("Update the spec of service worker"))
        #expect(driver.text.contains("-     \"Init\": true"))
        #expect(driver.text.contains("+     \"Init\": false"))
        #expect(driver.takeEffects() == [])
        driver.type("<enter>")
        let version = try #require(demo.builder.store.service(demo.worker)?.meta.version)
        guard case .send(.editedSpec(let reference, version, edit), _)? = driver.takeEffects().first
        else {
            Issue.record("it was not sent")
            return
        }
        #expect(reference == .service(demo.worker))
    }

    @Test func `does not send an unchanged spec or invalid JSON`() {
        var driver = ConsoleDriver(demo.builder)
        let same = SpecEdit(before: edit.before, after: edit.before + "\n")
        driver.send(.editedSpec(.service(demo.worker), .success(same)))
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("no changes were made"))
        let broken = SpecEdit(before: edit.before, after: "{")
        driver.send(.editedSpec(.service(demo.worker), .success(broken)))
        #expect(driver.dialog?.isReady == false)
        #expect(driver.text.contains("not valid JSON"))
    }

    @Test func `OBJ-4 lists another client's changes by field and asks for confirmation again`()
        throws
    {
        var demo = demo
        var driver = ConsoleDriver(demo.builder)
        driver.command("scale worker 6")
        driver.type("<enter><enter>")
        demo.builder.update(demo.worker) { $0.task.container.image = "worker:9" }
        driver.show(demo.builder)
        driver.send(.outcome(OperationID(number: 1), .failure(.outOfSequence)))
        #expect(driver.text.contains("another client changed this object"))
        #expect(driver.text.contains("→ worker:9"))
        #expect(driver.dialog?.field.text == "6")
        #expect(driver.dialog?.focus != .accept)
    }

    @Test func `pauses an update through its update config and restores the config on resume`()
        throws
    {
        var demo = demo
        demo.beginUpdate()
        let id = try #require(
            demo.builder.store.services.first { $0.updateStatus?.state == .updating }?.id
        )
        let before = try #require(demo.builder.store.service(id))
        var driver = ConsoleDriver(demo.builder)
        driver.command("hold \(before.name)")
        driver.type("<enter>")
        guard case .updateService(id, _, let held)? = driver.takeCommands().first else {
            Issue.record("nothing was held")
            return
        }
        #expect(held.update?.delay == ServiceMarker.pauseDelay)
        demo.builder.change(id) {
            $0.previousSpec = before.spec
            $0.spec = held
        }
        driver.show(demo.builder)
        driver.command("rollout \(before.name)")
        #expect(driver.text.contains("▲ PAUSED"))
        #expect(driver.text.contains("Z resume · ^l rollback"))
        driver.command("resume \(before.name)")
        driver.type("<enter>")
        guard case .updateService(id, _, let resumed)? = driver.takeCommands().first else {
            Issue.record("it was not resumed")
            return
        }
        #expect(resumed.withoutMarker.update == before.spec.update)
        #expect(resumed.task == before.spec.task)
    }

    @Test func `LCK-3 can unlock an unreachable live engine and does not store the key`() {
        var demo = demo
        demo.builder.source = .live(context: "prod")
        var driver = ConsoleDriver(demo.builder)
        var snapshot = demo.builder.snapshot
        snapshot.lostContact = LostContact(since: demo.builder.wall, reason: "locked")
        driver.send(.snapshot(snapshot))
        _ = driver.takeEffects()
        driver.command("unlock SWMKEY-1-secret")
        #expect(
            driver.takeEffects() == [.unlock(key: "SWMKEY-1-secret", OperationID(number: 1))]
        )
        driver.command("ops")
        #expect(driver.text.contains("Unlock the engine"))
        #expect(!driver.text.contains("SWMKEY"))
    }

    @Test func `changes a service's labels by key and by command`() throws {
        var driver = ConsoleDriver(demo.builder)
        let service = try #require(demo.builder.store.service(demo.worker))
        var desired = service.spec
        desired.labels["tier"] = "front"
        let command = ClusterCommand.updateService(
            service.id,
            version: service.meta.version,
            spec: desired
        )
        driver.command("label worker tier=front")
        #expect(driver.text.contains("Labels of service worker"))
        #expect(driver.details.contains("do not apply to containers"))
        driver.type("<enter><enter>")
        #expect(driver.takeCommands() == [command])
        driver.command("label service worker tier=front")
        driver.type("<enter><enter>")
        #expect(driver.takeCommands() == [command])
        #expect(
            driver.model.operations.operations.last?.docker.string
                == "docker service update --label-add tier=front worker"
        )
        driver.command("label web5 a=b")
        #expect(driver.text.contains("no such node or service: web5"))
    }

    @Test func `the join token page updates after a rotation`() {
        var demo = demo
        func rotate(to token: String) {
            var cluster = demo.builder.store.cluster
            cluster.joinTokens = JoinTokens(worker: token, manager: "SWMTKN-1-m")
            demo.builder.store.mirror(cluster: cluster)
        }
        rotate(to: "SWMTKN-1-first")
        var driver = ConsoleDriver(demo.builder)
        driver.command("join-token worker")
        #expect(driver.text.contains("SWMTKN-1-first"))
        rotate(to: "SWMTKN-1-second")
        driver.show(demo.builder)
        #expect(driver.text.contains("SWMTKN-1-second"))
        #expect(!driver.text.contains("SWMTKN-1-first"))
    }

    @Test func `rotates a secret for all services that use it`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("rotate secret shop_password new.txt")
        #expect(driver.text.contains("Rotate secret shop_password to shop_password-v2"))
        let docker = driver.dialog?.dockerLine ?? ""
        #expect(
            docker == "docker secret create --label com.docker.stack.namespace=shop "
                + "shop_password-v2 new.txt; docker service update --secret-rm shop_password "
                + "--secret-add source=shop_password-v2,target=password,uid=0,gid=0,mode=0444 "
                + "shop_db"
        )
        driver.type("<enter>")
        guard case .run(let procedure, _)? = driver.takeEffects().first,
            let rotation = (procedure.base as? RotateData)?.rotation
        else {
            Issue.record("nothing was rotated")
            return
        }
        let users = rotation.users(in: demo.builder.store)
        let user = try #require(users.first)
        let id = try #require(demo.builder.store.secret(named: "shop_password")?.id)
        var generator = SeededGenerator(seed: 1)
        let new = SecretID(using: &generator)
        guard case .updateService(_, _, let spec) = rotation.update(of: user, to: "\(new)") else {
            Issue.record("the service is not updated")
            return
        }
        let moved = spec.task.container.secrets
        #expect(moved.map(\.name) == ["shop_password-v2"])
        #expect(moved.map(\.id) == [new])
        #expect(moved.first?.file == user.spec.task.container.secrets.first { $0.id == id }?.file)
    }

    @Test(arguments: [
        ("key", "key-v2"), ("key-v2", "key-v3"), ("key-v9", "key-v10"), ("a-vb", "a-vb-v2"),
    ])
    func `increments the version suffix of rotated names`(name: String, next: String) {
        #expect(RotatedName.next(after: name) == next)
    }

    @Test func `x opens a shell only in a running task`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("exec worker.1 cat /etc/hosts")
        let task = try #require(
            demo.builder.store.tasks(of: demo.worker, in: .slot(1)).last { $0.state == .running }
        )
        let end = "the command has exited; press any key to return"
        #expect(driver.takeEffects() == [.openTerminal(task.id, ["cat", "/etc/hosts"], end: end)])
        driver.command("exec worker.1")
        #expect(driver.takeEffects() == [.openTerminal(task.id, ["sh"])])
        var silent = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: true))
        silent.command("exec worker.1")
        #expect(silent.takeEffects() == [])
    }
}
