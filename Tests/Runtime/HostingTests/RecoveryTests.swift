import Basics
import ClusterSession
import Foundation
import SuiteKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Hosting

@Suite(.optIn(.quick)) struct RecoveryTests {
    /// Runs a mix of commands, with time passing between them.
    private func scenario(_ kit: HostKit, _ host: ClusterHost, round: Int) async throws {
        try await host.createService("web\(round)", replicas: UInt64(2 + round % 3))
        await kit.run(host, .seconds(3))
        try await host.createSecret("secret\(round)", "hunter2-\(round)")
        let store = await host.store
        let service = try #require(store.service(named: "web\(round)"))
        var spec = service.spec
        spec.task.container.image = "plain:2.\(round)"
        _ = try? await host.perform(
            .updateService(service.id, version: service.meta.version, spec: spec)
        )
        await kit.run(host, .seconds(round % 2 == 0 ? 1 : 40))
        let node = try #require(store.nodes.first { $0.description.hostname == "worker" })
        let error: Fault = round % 2 == 0 ? .powerOff(node.id) : .powerOn(node.id)
        _ = try await host.perform(.fault(error))
    }

    @Test func `acknowledged commands survive a kill`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var services: [String] = []
        var host: ClusterHost? = try await kit.openSwarm()
        for round in 0..<12 {
            try await scenario(kit, try #require(host), round: round)
            services.append("web\(round)")
            // Simulate a kill by dropping the host without saving or closing it.
            host = nil
            let reopened = try await kit.reopen()
            #expect(await reopened.store.services.map(\.name) == services.sorted())
            #expect(await reopened.store.secrets.count == round + 1)
            #expect(await reopened.store.nodeCount == 2)
            #expect(!reopened.isNew)
            host = reopened
        }
    }

    @Test(arguments: [true, false])
    func `a replay restores the World byte for byte`(isClosed: Bool) async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.openSwarm(managers: 3)
        for round in 0..<6 { try await scenario(kit, try #require(host), round: round) }
        // The last input also records the clock.
        try await host?.createService("last")
        let alive = try await host?.bytes()
        let now = await host?.now
        if isClosed { await host?.close() }
        host = nil
        let reopened = try await kit.reopen()
        #expect(await reopened.now == now)
        #expect(try await reopened.bytes() == alive)
        #expect(reopened.notes == [])
        // A replay from the first snapshot gives the same result.
        let genesis = try await worldFromGenesis(of: directory, after: reopened)
        #expect(genesis == alive)
    }

    private func worldFromGenesis(
        of directory: TemporaryDirectory,
        after host: ClusterHost
    ) async throws -> [UInt8] {
        await host.close()
        let journal = try Journal(path: directory.state.journalPath)
        try journal.write { try $0.execute("DELETE FROM snapshots WHERE sequence > 0") }
        let identity = try #require(try journal.identity())
        let recovery = try Recovery(from: journal, identity)
        #expect(recovery.snapshotSequence == 0)
        journal.close()
        return try BinaryCoder.encode(recovery.world)
    }

    @Test func `time resumes where it stopped`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        try await host.createService("web")
        await kit.run(host, .seconds(100))
        let now = await host.now
        await host.close()
        kit.clock.advance(by: .seconds(100_000))
        let reopened = try await kit.reopen()
        #expect(await reopened.now == now)
        #expect(await reopened.running("web") == 2)
        kit.clock.advance(by: .seconds(1))
        #expect(await reopened.now == now + .seconds(1))
    }

    @Test func `a kill loses only seconds of cluster time in an active cluster`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.openSwarm()
        try await host?.createService("crash", replicas: 3, image: "plain:crash")
        if let host { await kit.run(host, .seconds(300)) }
        let now = try #require(await host?.now)
        host = nil
        let reopened = try await kit.reopen()
        #expect(await reopened.now > now - .seconds(60))
        #expect(await reopened.now <= now)
    }

    @Test func `takes snapshots periodically and deletes old ones`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host: ClusterHost? = try await kit.openSwarm()
        for round in 0..<6 {
            try await host?.createService("web\(round)")
            if let host { await kit.run(host, .seconds(700)) }
            #expect(await eventually { await host?.isSaving == false })
        }
        await host?.close()
        let journal = try Journal(path: directory.state.journalPath)
        let numbers = try journal.snapshotNumbers()
        #expect(numbers.count == 4)
        #expect(try journal.snapshot(#require(numbers.last)).sequence == 0)
        #expect(try journal.snapshot(numbers[0]).sequence >= 6)
        journal.close()
        let reopened = try await kit.reopen()
        #expect(await reopened.store.serviceCount == 6)
    }

    @Test func `falls back to an older snapshot if the latest is corrupt`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        try await host.createService("web")
        await kit.run(host, .seconds(60))
        let alive = try await host.bytes()
        await host.close()
        let journal = try Journal(path: directory.state.journalPath)
        try journal.write {
            try $0.execute(
                "UPDATE snapshots SET payload = zeroblob(100) WHERE sequence > 0"
            )
        }
        journal.close()
        let reopened = try await kit.reopen()
        #expect(reopened.notes.count == 1)
        #expect(try await reopened.bytes() == alive)
    }

    @Test func `recovers the commands before a corrupt one and reports the rest`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.openSwarm()
        for name in ["a", "b", "c"] { try await host?.createService(name) }
        host = nil
        // Simulate a killed process, then corrupt the command that created the second service.
        var journal = try Journal(path: directory.state.journalPath)
        try journal.write {
            try $0.execute(
                """
                DELETE FROM snapshots WHERE sequence > 0;
                UPDATE inputs SET payload = replace(payload, '"b"', '"x"')
                """
            )
        }
        journal.close()
        let reopened = try await kit.reopen()
        #expect(await reopened.store.services.map(\.name) == ["a"])
        let note = try #require(reopened.notes.first)
        #expect(
            note.contains("cluster.sqlite was damaged: input")
                && note.contains("(2 still recorded)")
        )
        #expect(reopened.notes.count == 1)
        await reopened.close()
        let kept = directory.path + "/cluster.sqlite.branch-1"
        #expect(note.hasSuffix(kept))
        journal = try Journal(path: kept)
        #expect(try journal.read { try $0.value("SELECT count(*) FROM inputs") } != .integer(0))
        journal.close()
        // The next open is clean.
        let again = try await kit.reopen()
        #expect(again.notes == [])
        #expect(await again.store.services.map(\.name) == ["a"])
    }

    @Test func `reports an unknown command as a version mismatch and writes nothing`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        await host.close()
        let journal = try Journal(path: directory.state.journalPath)
        let last = try journal.read { try $0.value("SELECT max(sequence) FROM inputs")?.integer }
        let payload = #"{"teleportNode":{"to":"the moon"}}"#
        let input = JournalInput(
            sequence: UInt64(try #require(last)) + 1,
            moment: try journal.clockMark(),
            command: .createService(ServiceSpec(name: "x"))
        )
        try journal.append(input, payload: payload)
        journal.close()
        let before = directory.bytes(of: "cluster.sqlite")
        let message = await failure { _ = try await kit.open() }
        #expect(message?.contains("was written by an incompatible version of skep") == true)
        #expect(directory.bytes(of: "cluster.sqlite") == before)
        #expect(!directory.names.contains { $0.contains("branch") })
    }

    @Test func `rejects a cluster from an unknown version and leaves it unchanged`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        await host.close()
        let journal = try Journal(path: directory.state.journalPath)
        try journal.write { try $0.execute("DELETE FROM snapshots") }
        try journal.save(
            JournalSnapshot(sequence: 0, moment: .zero, payload: BinaryCoder.encode("new"))
        )
        journal.close()
        let message = await failure { _ = try await kit.open() }
        #expect(message?.contains("was written by an incompatible version of skep") == true)
        let again = try Journal(path: directory.state.journalPath)
        #expect(try again.snapshotNumbers().count == 1)
    }

    /// The fixture is a five-node cluster that was killed after 31 commands, with its only snapshot
    /// taken before the first.
    ///
    /// Each command uses IDs that depend on all earlier random draws.
    @Test func `fully recovers a cluster that was killed under the first version`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let fixture = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "Fixtures/first-rules.sqlite")
        directory.write(Array(try Data(contentsOf: fixture)), to: "cluster.sqlite")
        let host = try await HostKit(directory).open()
        #expect(host.notes == [])
        let store = await host.store
        // The output of `docker service ls` before the kill.
        let services = store.services.map {
            "\($0.id.short) \($0.name) \(store.tally(of: $0.id).running)"
        }
        #expect(
            services == [
                "72hxcfxwtrn4 last 2", "wq09w3hlwd43 raw 1", "hvswfrrvn12w s1 3",
                "q7d7gos7gfck s3 5", "sbw2wy4ttwj5 s4 6", "y2toqzhavp18 web 4",
            ]
        )
        #expect(store.secrets.map(\.name) == ["pw", "pw2"])
        #expect(store.rules == .newest)
    }

    @Test func `replays an older cluster under its old rules, then uses the newest rules`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        await (try kit.open()).close()
        // Rewrite the snapshot as the first version stored it, with no rules version.
        var journal = try Journal(path: directory.state.journalPath)
        let number = try #require(try journal.snapshotNumbers().last)
        let first = try journal.snapshot(number)
        var world = try BinaryCoder.decode(World.self, from: first.payload)
        world.rules = .first
        let payload = try BinaryCoder.encode(world)
        try journal.write { try $0.execute("DELETE FROM snapshots") }
        try journal.save(JournalSnapshot(sequence: 0, moment: first.moment, payload: payload))
        // Record the old version's commands, including a service whose tasks the newest rules would
        // have replaced.
        var spec = ServiceSpec(name: "web", task: TaskSpec(container: ContainerSpec(image: "a:1")))
        var inputs: [JournalInput] = []
        func record(_ command: ClusterCommand) throws {
            let moment = Moment(nanoseconds: Int64(inputs.count + 1) * 20_000_000_000)
            let input = JournalInput(
                sequence: UInt64(inputs.count + 1),
                moment: moment,
                command: command
            )
            _ = world.apply(.request(input.sequence, command), at: moment)
            try journal.append(input)
            inputs.append(input)
        }
        try record(.addNode(NewNode(hostname: "node1", role: .manager)))
        try record(.createService(spec))
        let web = try #require(world.store.service(named: "web"))
        spec.task.emptyBlocks = EmptyBlocks([.resources, .dns])
        try record(.updateService(web.id, version: web.meta.version, spec: spec))
        try record(.createService(ServiceSpec(name: "late", task: spec.task)))
        let late = try #require(world.store.service(named: "late"))
        try record(.removeService(late.id))
        try record(.createService(ServiceSpec(name: "last", task: spec.task)))
        journal.close()

        var host: ClusterHost? = try await kit.open()
        #expect(host?.notes == [])
        #expect(await host?.store.services.map(\.id) == world.store.services.map(\.id))
        #expect(
            await host?.store.tasks(of: web.id).map(\.id) == world.store.tasks(of: web.id).map(\.id)
        )
        #expect(await host?.store.rules == .newest)
        if let host { await kit.run(host, .seconds(20)) }
        try await host?.createService("new")
        let alive = try await host?.bytes()
        // Replay again from the same old snapshot, across the rule change.
        host = nil
        let reopened = try await kit.reopen()
        #expect(try await reopened.bytes() == alive)
        await reopened.close()
        journal = try Journal(path: directory.state.journalPath)
        #expect(try journal.ruleChange()?.sequence == 6)
        journal.close()
    }

    @Test func `a command with a delayed response survives a kill`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.openSwarm(managers: 3)
        let nodes = try #require(await host?.store.nodes.filter { $0.manager != nil })
        for node in nodes.prefix(2) {
            _ = try await host?.perform(.fault(.powerOff(node.id)))
        }
        if let host { await kit.run(host, .seconds(18)) }
        let command = Task { [host] in await failure { try await host?.createService("late") } }
        #expect(await eventually { await host?.waitingCount == 1 })
        _ = try await host?.perform(.fault(.powerOn(nodes[0].id)))
        for _ in 0..<40 where await host?.waitingCount == 1 {
            if let host { await kit.run(host, .seconds(1)) }
        }
        #expect(await command.value == nil)
        host = nil
        let reopened = try await kit.reopen()
        #expect(await reopened.store.service(named: "late") != nil)
    }
}
