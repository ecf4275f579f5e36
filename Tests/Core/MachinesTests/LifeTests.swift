import Basics
import Machines
import SwarmModel
import Testing

/// Tests the lifecycle of standalone containers.
@Suite struct LifeTests {
    @Test func `creating, starting and exiting a container emits events`() throws {
        var kit = MachineKit()
        _ = kit.engine.takeEvents()
        let id = try kit.run("box")
        #expect(kit.container(id)?.run.phase == .running)
        kit.pass(.seconds(3))
        #expect(kit.engine.ended(id, 7, at: kit.now) == nil)
        #expect(kit.container(id)?.run.phase == .exited)
        #expect(kit.container(id)?.run.exitCode == 7)
        #expect(kit.container(id)?.endpoints.first?.address == "")
        let actions = kit.engine.takeEvents().map { "\($0.type) \($0.action)" }
        #expect(
            actions == [
                "container create", "network connect", "container start", "container die",
                "network disconnect",
            ]
        )
    }

    @Test func `container names are unique, with or without a leading slash`() throws {
        var kit = MachineKit()
        let id = try kit.create("web")
        let taken = MachineKit.rejection { () throws(EngineError) in try kit.create("/web") }
        #expect(taken?.status == 409)
        #expect(
            taken?.message
                == "Conflict. The container name \"/web\" is already in use by container \"\(id)\". "
                + "You have to remove (or rename) that container to be able to reuse that name."
        )
        #expect(
            MachineKit.rejection { () throws(EngineError) in try kit.create("a b") }?.status == 400
        )
        try kit.engine.rename(id, to: "other", at: kit.now)
        #expect(try kit.engine.container("/other").id == id)
        #expect(try kit.engine.container(id.short).id == id)
        _ = try kit.create("web")
    }

    @Test(arguments: [
        ("no", 0, 1 as Int32, false), ("always", 0, 0, true), ("on-failure", 0, 0, false),
        ("on-failure", 0, 1, true), ("on-failure", 2, 1, true), ("unless-stopped", 0, 0, true),
    ])
    func `the restart policy decides whether a container restarts`(
        name: String,
        maximum: Int,
        code: Int32,
        restarts: Bool
    ) throws {
        var kit = MachineKit()
        let policy: JSONValue = ["Name": .string(name), "MaximumRetryCount": JSONValue(maximum)]
        let id = try kit.run("", ["RestartPolicy": policy])
        var delays: [Duration] = []
        for _ in 0..<4 {
            kit.pass(.seconds(1))
            guard let delay = kit.engine.ended(id, code, at: kit.now) else { break }
            delays.append(delay)
            try kit.engine.begin(id, at: kit.now)
        }
        let all = [100, 200, 400, 800].map { Duration.milliseconds($0) }
        #expect(delays == (restarts ? Array(all.prefix(maximum > 0 ? maximum : 4)) : []))
    }

    @Test func `a manually stopped container does not restart`() throws {
        var kit = MachineKit()
        let id = try kit.run("", ["RestartPolicy": ["Name": "always"]])
        kit.engine.noteStop(id)
        #expect(kit.engine.ended(id, 137, at: kit.now) == nil)
        // It does restart the next time the engine starts.
        #expect(kit.engine.cameUp(at: kit.now) == [id])
    }

    @Test func `running containers have exited after an engine restart`() throws {
        var kit = MachineKit()
        let plain = try kit.run("plain")
        let steady = try kit.run("steady", ["RestartPolicy": ["Name": "unless-stopped"]])
        let brief = try kit.run("brief", ["AutoRemove": true])
        let new = try kit.create("new")
        kit.pass(.seconds(60))
        #expect(kit.engine.cameUp(at: kit.now) == [steady])
        #expect(kit.container(plain)?.run.phase == .exited)
        #expect(kit.container(plain)?.run.exitCode == 255)
        #expect(kit.container(brief) == nil)
        #expect(kit.container(new)?.run.phase == .created)
    }

    @Test func `removes a container only if it is not running`() throws {
        var kit = MachineKit()
        let id = try kit.run("box")
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.remove(id, withVolumes: true, at: kit.now)
        }
        #expect(
            rejection?.message
                == "You cannot remove a running container \(id). Stop the container before "
                + "attempting removal or force remove"
        )
        _ = kit.engine.ended(id, 0, at: kit.now)
        try kit.engine.remove(id, withVolumes: true, at: kit.now)
        #expect(kit.engine.listed.isEmpty)
    }

    @Test func `health follows the probes and ignores failures in the start period`() throws {
        var kit = MachineKit()
        let check: JSONValue = [
            "Test": ["CMD-SHELL", "x"], "Retries": 2, "StartPeriod": 10_000_000_000,
        ]
        let id = try kit.run("", more: ["Healthcheck": check])
        func probe(_ code: Int32) -> String? {
            kit.pass(.seconds(4))
            kit.engine.record(
                .init(start: kit.now, end: kit.now, exitCode: code, output: ""),
                of: id
            )
            return kit.container(id)?.health?.status
        }
        let states = [1, 1, 1, 1, 0, 1, 1].map { probe($0) }
        #expect(
            states == [
                "starting", "starting", "starting", "unhealthy", "healthy", "healthy", "unhealthy",
            ]
        )
    }

    @Test func `a container inherits the image settings that it does not override`() throws {
        var kit = MachineKit()
        var request = MachineEngine.Commit()
        request.name = "app:1"
        request.changes = [
            "ENV A=1 B=2", "ENTRYPOINT [\"run\"]", "CMD [\"-x\"]", "LABEL from=image",
            "USER nobody",
        ]
        let source = try kit.create()
        _ = try kit.engine.commit(source, request, at: kit.now)
        let plain = try kit.engine.create("", ["Image": "app:1"], at: kit.now).id
        #expect(kit.container(plain)?.command == ["run", "-x"])
        #expect(kit.container(plain)?.config.text("User") == "nobody")
        let own = try kit.engine.create(
            "",
            ["Image": "app:1", "Cmd": ["-y"], "Env": ["B=3"], "Labels": ["from": "me"]],
            at: kit.now
        ).id
        #expect(kit.container(own)?.command == ["run", "-y"])
        #expect(kit.container(own)?.config.texts("Env").contains("B=3") == true)
        #expect(kit.container(own)?.config.texts("Env").contains("A=1") == true)
        #expect(kit.container(own)?.labels == ["from": "me"])
    }
}
