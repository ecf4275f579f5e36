import Basics
import Cells
import ClusterSession
import Hosting
import Localization
import Operations
import POSIX
import Procedures
import Reports
import SuiteKit
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

@testable import CLI
@testable import Console
@testable import ConsoleLoop

/// Checks the entries that changes leave in the swarm, and the list that is made of them.
@Suite(.optIn(.system)) struct HistoryCommandTests {
    @Test func `a change leaves one entry, and a command that changes nothing leaves none`()
        async throws
    {
        try await FastSwarm.play { swarm in
            try await swarm.create("web")
            for line in ["scale web=1", "scale web=3 --dry-run", "scale nope=3", "wait web"] {
                _ = await swarm.skep(line)
            }
            #expect(await swarm.store.configs.allSatisfy { !$0.name.hasPrefix("skep-history") })

            _ = await swarm.skep("scale web=3 -m 'ticket 42'")
            _ = await swarm.skep("set image web=alpine:4 -d")
            _ = await swarm.skep("wait web")
            _ = await swarm.skep("set image web=plain:missing --accept image")
            let entries = await swarm.entries
            let titles = ["scale web=3", "set image web=alpine:4", "set image web=plain:missing"]
            #expect(entries.map(\.title) == titles)
            #expect(entries.map(\.result) == [.done, .sent, .failed])
            #expect(entries.map(\.note) == ["ticket 42", nil, nil])
            #expect(entries[0].downtime == [])
            #expect(entries[2].reason?.contains("No such image") == true)
        }
    }

    @Test func `the downtime is the time without a running task`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("db", image: "plain:slow")
            try await swarm.create("web", image: "plain:slow") {
                $0.update = UpdateConfig(parallelism: 1, order: .startFirst)
            }
            _ = await swarm.skep("restart db web")
            let downtime = try #require(await swarm.entries.last).downtime
            #expect(downtime.map(\.service) == ["db"])
            // The image takes 15 seconds to start.
            #expect((15_000...19_000).contains(downtime.first?.milliseconds ?? 0))
        }
    }

    @Test func `a later change ends the outage that an earlier one has begun`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("db", image: "plain:1")
            try await swarm.create("other", image: "plain:crash")
            _ = await swarm.skep("scale db=0")
            await swarm.session.host.skip(.seconds(600))
            _ = await swarm.skep("scale other=2 -d")
            _ = await swarm.skep("scale db=1")
            let downtime = await swarm.entries.map { $0.downtime.filter { $0.service == "db" } }
            try #require(downtime.map(\.count) == [1, 0, 1])
            let since = try #require(downtime[0][0].since)
            let task = try #require(
                await swarm.store.allTasks.first { $0.serviceName == "db" && $0.isServing }
            )
            let outage = await swarm.session.snapshot().wallTime(of: task.status.timestamp) - since
            #expect(outage > .seconds(600))
            #expect(
                abs(outage.nanoseconds / 1_000_000 - Int64(downtime[2][0].milliseconds)) < 1_000
            )
        }
    }

    @Test func `an activation ends an outage, but not that of a crashing service`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1") {
                $0.task.placement.constraints = ["node.hostname==node2"]
            }
            try await swarm.create("db", image: "plain:slow") {
                $0.task.placement.constraints = ["node.hostname==node3"]
            }
            _ = await swarm.skep("set image web=plain:crash")
            _ = await swarm.skep("drain node3 --now")
            _ = await swarm.skep("activate node3")
            let entry = try #require(await swarm.entries.last)
            #expect(entry.title == "activate node3")
            #expect(entry.downtime.map(\.service) == ["db"])
            #expect(entry.downtime.first?.milliseconds ?? 0 >= 15_000)

            _ = await swarm.skep("drain node1 --now -d")
            #expect(await swarm.entries.last?.result == .sent)
        }
    }

    @Test func `an undo has the whole outage of a release that crashes`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1")
            _ = await swarm.skep("set image web=plain:crash")
            await swarm.session.host.skip(.seconds(120))
            _ = await swarm.skep("rollout undo web")
            let downtime = try #require(await swarm.entries.last?.downtime.first)
            #expect(downtime.milliseconds > 115_000 && downtime.until == nil)
        }
    }

    @Test(arguments: [("plain:crash", true), ("plain:2", false)])
    func `a failed change leaves a service down at every moment of a crash loop`(
        image: String,
        isLeftDown: Bool
    ) async throws {
        let session = try await FastSwarm.open(clock: ClockState(isPaused: true))
        let swarm = FastSwarm(session: session)
        try await swarm.create("web", image: "plain:1")
        var meter = DowntimeMeter()
        for image in ["plain:crash", image] {
            let service = try #require(await swarm.store.service(named: "web"))
            var spec = service.spec
            spec.task.container.image = image
            meter.include(service.updating(to: spec), in: await session.snapshot())
            _ = try await session.perform(service.updating(to: spec))
            await session.host.skip(.seconds(12))
        }
        var seenServing = false
        for _ in 0..<30 {
            await session.host.skip(.milliseconds(500))
            let snapshot = await session.snapshot()
            meter.observe(snapshot)
            var ended = meter
            ended.continueCrashLoops(in: snapshot)
            #expect(ended.downtime.map { $0.since != nil } == [isLeftDown])
            if snapshot.store.allTasks.contains(where: \.isServing) { seenServing = true }
        }
        #expect(seenServing)
        await session.close()
    }

    @Test func `an interrupted retirement leads back to retire, also after its step`() async throws
    {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1") { $0.mode = .replicated(replicas: 3) }
            try await swarm.session.setClock(ClockState(isPaused: true))
            let retire = Task { await swarm.skep("retire node3 --yes") }
            try await swarm.wait { !ChangeHistory(in: $0).entries.isEmpty }
            retire.cancel()
            _ = await retire.value
            try await swarm.session.setClock(ClockState(speed: 25))
            await swarm.session.host.skip(Lease.timeout)

            let advice = "node3 is not retired yet. To continue, run: skep retire node3"
            let reminders = await swarm.session.changes().reminders
            #expect(reminders.map { $0.english.hasSuffix(advice) } == [true])
            let resumed = await swarm.skep("operations resume drain/node3").text
            #expect(resumed.contains(advice), "\(resumed)")
            #expect(await swarm.skep("history").text.contains(advice))
            #expect(await swarm.skep("retire node3 --yes").code == 0)
            #expect(await !swarm.skep("history").text.contains(advice))
        }
    }

    @Test func `an entry has no credentials`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web")
            _ = await swarm.skep("set env web PLAIN=hunter2hunter2 -m 'DB_PASSWORD=s3cretvalue'")
            _ = await swarm.skep("run web -- env --password=t0psecret")
            _ = await swarm.skep("run web -- sh -c 'echo piped | cat'")
            let stored = await swarm.store.configs.filter { $0.name.hasPrefix("skep-history") }
                .flatMap(\.spec.labels.values).joined()
            #expect(stored.contains("set env web PLAIN") && stored.contains("run web -- env"))
            for secret in ["hunter2", "s3cretvalue", "t0psecret", "piped"] {
                #expect(!stored.contains(secret))
            }
        }
    }

    @Test func `an interrupted change ends as interrupted, and a killed one has no end`()
        async throws
    {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1") { $0.mode = .replicated(replicas: 3) }
            try await swarm.session.setClock(ClockState(isPaused: true))
            let drain = Task { await swarm.skep("drain node3") }
            try await swarm.wait { Claim.all(in: $0, now: $0.now).count == 1 }
            try await swarm.wait { !ChangeHistory(in: $0).entries.isEmpty }
            #expect(await swarm.session.changes().changes.last?.state == .running)

            var killed = await swarm.session.snapshot()
            killed.now = killed.now + Lease.timeout
            let list = ChangeList(ClusterState(killed, receivedAt: .now), [])
            #expect(list.changes.last?.result.english == "interrupted at an unknown time")
            #expect(list.unfinished.map(\.name) == ["drain/node3"])

            drain.cancel()
            _ = await drain.value
            #expect(await swarm.entries.map(\.result) == [.interrupted])
        }
    }

    @Test func `writers at the same time lose no entry`() async throws {
        try await FastSwarm.play { swarm in
            let names = (1...8).map { "web\($0)" }
            for name in names { try await swarm.create(name) }
            await withTaskGroup { group in
                for name in names { group.addTask { _ = await swarm.skep("scale \(name)=2") } }
            }
            try await swarm.wait { ChangeHistory(in: $0).entries.count { $0.result == .done } == 8 }
            #expect(await swarm.entries.map(\.title).sorted() == names.map { "scale \($0)=2" })
        }
    }

    @Test func `twenty configs keep at least the last 500 entries`() async throws {
        let session = try await FastSwarm.open(clock: ClockState(isPaused: true))
        for number in 1...600 {
            let entry = ChangeEntry(
                id: "\(number)",
                author: nil,
                startedAt: WallTime(nanoseconds: 1)
            )
            for write in ChangeHistory(in: await session.snapshot().store).writes(of: entry) {
                _ = try await session.perform(write)
            }
            guard [541, 600].contains(number) else { continue }
            let store = await session.snapshot().store
            let ids = ChangeHistory(in: store).entries.suffix(500).map(\.id)
            #expect(ids == (number - 499...number).map(String.init))
            #expect(store.configs.count == 20)
        }
        await session.close()
    }

    @Test func `another client's change is listed once, without an author`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1")
            _ = await swarm.skep("set image web=plain:2")
            _ = await swarm.skep("scale web=2")
            let service = try #require(await swarm.store.service(named: "web"))
            var spec = service.spec
            spec.task.container.image = "plain:3"
            _ = try await swarm.session.perform(service.updating(to: spec))
            await swarm.session.host.skip(.seconds(30))

            let snapshot = await swarm.session.snapshot()
            let scale = try #require(await swarm.entries.last)
            let events = [("1", "2"), ("2", "7")].map { old, new in
                EngineEvent(
                    type: "service",
                    action: "update",
                    id: service.id.description,
                    attributes: ["name": "web", "replicas.old": old, "replicas.new": new],
                    time: scale.startedAt + .milliseconds(1)
                )
            }
            let changes = ChangeList(ClusterState(snapshot, receivedAt: .now), events).changes
            let others = changes.filter { $0.entry == nil && $0.title.english.contains("web") }
            let expected = [
                "service web created", "web: replicas 2 → 7",
                "web: release 3: image plain:2 → plain:3",
            ]
            #expect(others.map(\.title.english).filter { !$0.contains("release 2") } == expected)
            #expect(others.allSatisfy { $0.author == nil })
        }
    }

    @Test func `a restart by docker right after one by skep is listed`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1")
            _ = await swarm.skep("restart web")
            let entry = try #require(await swarm.entries.last)
            let service = try #require(await swarm.store.service(named: "web"))
            let times = [entry.startedAt, entry.updatedAt + .seconds(1)]
            let events = times.map {
                EngineEvent(
                    type: "service",
                    action: "update",
                    id: service.id.description,
                    attributes: ["name": "web", "updatestate.new": "updating"],
                    time: $0
                )
            }
            let cluster = ClusterState(await swarm.session.snapshot(), receivedAt: .now)
            let restarts = ChangeList(cluster, events).changes.filter {
                $0.title.english == "web: an update or a restart began"
            }
            #expect(restarts.map(\.time) == [times[1]])
        }
    }

    @Test func `a key leaves an entry with its result, which the console lists`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("db", image: "plain:slow")
            var console = HeadlessConsole(
                session: swarm.session,
                environment: SystemEnvironment(session: swarm.session, screen: nil, theme: ""),
                size: Size(columns: 80, rows: 24)
            )
            await console.pass()
            _ = await console.run(line: "restart db")
            try await swarm.wait { ChangeHistory(in: $0).entries.last?.result != nil }
            _ = await console.run(line: "history")
            let text = console.picture.text
            #expect(text.contains("restart db"), "\(text)")
            #expect(text.contains(#/done in .*; db was down for 1[5-9]\./#), "\(text)")

            _ = await console.run(line: "events")
            #expect(console.picture.text.contains("restart db: done in"))
            await console.end()
        }
    }

    @Test func `a rehearsal lists only its own changes, and can play a bad release`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1")
            _ = await swarm.skep("scale web=2")
            await swarm.session.host.skip(.seconds(1))
            let host = try await ClusterHost.open(
                copying: swarm.session.snapshot(),
                named: "test",
                inventories: [:],
                zones: [:]
            )
            let copy = FastSwarm(session: HostSession(host))
            try await copy.session.setClock(ClockState(speed: 25))
            #expect(await copy.skep("set image web=plain:2").code == 0)
            #expect(await copy.skep("set image web=plain:crash").code == 1)
            let list = await copy.session.changes()
            #expect(list.changes.filter { $0.entry != nil }.map(\.state) == [.done, .failed])
            #expect(list.caveat?.english.contains("simulated copy") == true)
            await copy.session.close()
        }
    }
}

extension FastSwarm {
    fileprivate var entries: [ChangeEntry] { get async { ChangeHistory(in: await store).entries } }
}
