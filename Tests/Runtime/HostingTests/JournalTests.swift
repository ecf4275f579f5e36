import Basics
import POSIX
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import Hosting

@Suite struct JournalTests {
    private let identity = ClusterIdentity(
        name: "test",
        seed: .max,
        epoch: WallTime(nanoseconds: 5)
    )

    private func begin(_ directory: TemporaryDirectory) throws -> Journal {
        let journal = try Journal(path: directory.state.journalPath)
        let first = JournalSnapshot(sequence: 0, moment: .zero, payload: [1, 2])
        try journal.begin(identity, first: first)
        return journal
    }

    private func input(_ number: UInt64) -> JournalInput {
        JournalInput(
            sequence: number,
            moment: Moment(nanoseconds: Int64(number) * 1_000),
            command: .createService(ServiceSpec(name: "web\(number)"))
        )
    }

    private func inputs(of journal: Journal, after sequence: UInt64 = 0) throws -> [JournalInput] {
        var found: [JournalInput] = []
        try journal.replay(after: sequence) { found.append($0) }
        return found
    }

    /// Modifies the database directly, bypassing the journal.
    private func tamper(_ directory: TemporaryDirectory, _ sql: String) throws {
        let journal = try Journal(path: directory.state.journalPath)
        try journal.write { try $0.execute(sql) }
        journal.close()
    }

    @Test func `replays inputs in order, starting after a given sequence number`() throws {
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        for number in 1...5 { try journal.append(input(UInt64(number))) }
        #expect(try inputs(of: journal) == (1...5).map { input($0) })
        #expect(try inputs(of: journal, after: 3) == [input(4), input(5)])
        try journal.mark(Moment(nanoseconds: 7_000), after: 5)
        journal.close()
        let again = try Journal(path: directory.state.journalPath)
        #expect(try again.identity() == identity)
        #expect(try again.clockMark() == Moment(nanoseconds: 7_000))
        #expect(try inputs(of: again).count == 5)
    }

    @Test func `a commit is on disk when it returns`() throws {
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        // FULL is 2. With a write-ahead log, it syncs on every commit.
        #expect(try journal.read { try $0.value("PRAGMA synchronous") } == .integer(2))
        #expect(try journal.read { try $0.value("PRAGMA journal_mode") } == .text("wal"))
    }

    @Test func `a preallocated log holds exactly the acknowledged inputs after a kill`() throws {
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        let log = directory.state.journalPath + "-wal"
        journal.layOutLog()
        let length = try SystemFiles.modeAndSize(of: log).size
        #expect(length == 4 << 20)
        for number in 1...1_200 {
            try journal.append(input(UInt64(number)))
            guard [1, 2, 50, 1_200].contains(number) else { continue }
            // Copy the files as a killed process would leave them.
            let left = try TemporaryDirectory()
            for name in directory.names where !name.hasSuffix("-shm") {
                left.write(directory.bytes(of: name), to: name)
            }
            let found = try inputs(of: try Journal(path: left.state.journalPath))
            #expect(found == (1...number).map { input(UInt64($0)) })
        }
        // SQLite has restarted the log in the meantime.
        #expect(try SystemFiles.modeAndSize(of: log).size == length)
    }

    @Test func `tolerates a log that is missing or cannot be extended`() throws {
        let directory = try TemporaryDirectory()
        #expect(throws: SystemError.self) {
            try SystemFiles.lengthen(directory.path + "/x", to: 10)
        }
        #expect(directory.names.isEmpty, "none was made")
        directory.write([1, 2, 3], to: "log")
        try SystemFiles.lengthen(directory.path + "/log", to: 3)
        #expect(directory.bytes(of: "log") == [1, 2, 3])
        try SystemFiles.lengthen(directory.path + "/log", to: 5)
        #expect(directory.bytes(of: "log") == [1, 2, 3, 0, 0])
        let journal = try Journal()
        journal.layOutLog()
        try journal.begin(identity, first: JournalSnapshot(sequence: 0, moment: .zero, payload: []))
    }

    @Test func `migrates to a new format atomically and keeps a backup`() throws {
        let directory = try TemporaryDirectory()
        let path = directory.state.journalPath
        let old = try begin(directory)
        for number in 1...3 { try old.append(input(UInt64(number))) }
        old.close()
        let next = Journal.migrations + ["ALTER TABLE inputs ADD COLUMN author TEXT"]
        // After any interruption, including a kill, either all steps are applied or none.
        #expect(throws: HostingError.self) {
            _ = try Journal(path: path, migrations: next + ["nonsense"])
        }
        let still = try Journal(path: path)
        #expect(try inputs(of: still).count == 3)
        still.close()
        let new = try Journal(path: path, migrations: next)
        #expect(try new.read { try $0.value("SELECT count(author) FROM inputs") } == .integer(0))
        #expect(try new.read { try $0.value("PRAGMA user_version") } == .integer(Int64(next.count)))
        new.close()
        // An older skep reports both versions and leaves the file unchanged.
        let bytes = directory.bytes(of: "cluster.sqlite")
        let rejection = HostingError.newerFormat(
            path: path,
            found: next.count,
            known: next.count - 1
        )
        #expect(throws: rejection) { _ = try Journal(path: path) }
        #expect(directory.bytes(of: "cluster.sqlite") == bytes)
        let copy = try Journal(path: path + ".format-1-1")
        #expect(try inputs(of: copy).count == 3)
        copy.close()
    }

    @Test func `rolls back a write that fails partway`() throws {
        struct Refused: Error {}
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        for _ in 0..<2 {
            #expect(throws: HostingError.self) {
                try journal.write { database in
                    try database.execute("UPDATE meta SET value = 9 WHERE key = 'clock'")
                    throw Refused()
                }
            }
        }
        #expect(try journal.clockMark() == .zero)
        try journal.mark(Moment(nanoseconds: 3), after: 0)
        #expect(try journal.clockMark() == Moment(nanoseconds: 3))
    }

    @Test func `every command survives a round trip`() throws {
        var random = SeededGenerator(seed: 1)
        let node = NodeID(using: &random)
        let service = ServiceID(using: &random)
        var spec = ServiceSpec(name: "ü\u{0}\"", labels: ["\n": "\u{1F600}"])
        spec.update = UpdateConfig(maxFailureRatio: 0.1)
        spec.task.container.stopGracePeriod = .nanoseconds(1)
        let secret = SecretSpec(name: "s", data: .sealed([0, 255], size: 2))
        let commands: [ClusterCommand] = [
            .createService(spec), .updateService(service, version: .max, spec: spec),
            .rollbackService(service, version: 0), .removeService(service),
            .updateNode(node, version: 1, spec: NodeSpec(role: .manager)),
            .removeNode(node, force: true),
            .createNetwork(NetworkSpec(name: "n", subnets: [Subnet(subnet: "10.0.0.0/24")])),
            .removeNetwork(NetworkID(using: &random)), .createSecret(secret),
            .updateSecret(SecretID(using: &random), version: 1, labels: ["a": "b"]),
            .removeSecret(SecretID(using: &random)),
            .createConfig(ConfigSpec(name: "c", data: [0, 1, 255])),
            .updateConfig(ConfigID(using: &random), version: 1, labels: [:]),
            .removeConfig(ConfigID(using: &random)),
            .removeVolume(name: "v", node: node, force: false),
            .updateCluster(version: 3, spec: ClusterSpec()),
            .removeContainer(TaskID(using: &random)),
            .addNode(NewNode(hostname: "h", role: .worker)), .leaveSwarm(node, force: false),
            .fault(.powerOff(node)), .sendRequests(service, count: 10),
            .request(.published(node: node, port: 8_010), count: 3),
        ]
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        for (index, command) in commands.enumerated() {
            try journal.append(
                JournalInput(sequence: UInt64(index + 1), moment: .zero, command: command)
            )
        }
        #expect(try inputs(of: journal).map(\.command) == commands)
        let kinds = try journal.read { database in
            var kinds: [String] = []
            try database.run("SELECT kind FROM inputs") { kinds += [$0[0].text ?? ""] }
            return kinds
        }
        #expect(kinds.first == "createService")
        #expect(Set(kinds).count == commands.count)
    }

    @Test(arguments: [
        "UPDATE inputs SET payload = replace(payload, 'web2', 'web9')",
        "UPDATE inputs SET moment = moment + 1 WHERE sequence = 2",
        "UPDATE inputs SET checksum = x'00' WHERE sequence = 2",
        "DELETE FROM inputs WHERE sequence = 2",
        "DELETE FROM inputs WHERE sequence = 3",
        "DELETE FROM meta WHERE key = 'sequence'",
        "UPDATE meta SET value = 2 WHERE key = 'sequence'",
        "DROP TABLE inputs",
    ])
    func `detects a missing or modified input`(sql: String) throws {
        let directory = try TemporaryDirectory()
        let journal = try begin(directory)
        for number in 1...3 { try journal.append(input(UInt64(number))) }
        journal.close()
        try tamper(directory, sql)
        let again = try Journal(path: directory.state.journalPath)
        do {
            _ = try inputs(of: again)
            Issue.record("it was not noticed")
        } catch let error as HostingError {
            guard case .damaged = error else {
                Issue.record("another error: \(error)")
                return
            }
        }
    }

    @Test func `rejects a modified clock mark`() throws {
        let directory = try TemporaryDirectory()
        try begin(directory).close()
        try tamper(directory, "UPDATE meta SET value = 9000000000000000000 WHERE key = 'clock'")
        let journal = try Journal(path: directory.state.journalPath)
        #expect(throws: HostingError.self) { try journal.clockMark() }
    }

    @Test func `rejects a newer format and another program's database`() throws {
        let directory = try TemporaryDirectory()
        let path = directory.state.journalPath
        try begin(directory).close()
        try tamper(directory, "PRAGMA user_version = 99")
        #expect(throws: HostingError.newerFormat(path: path, found: 99, known: 1)) {
            try Journal(path: path)
        }
        let before = directory.bytes(of: "cluster.sqlite")
        #expect(throws: HostingError.self) { try Journal(path: path) }
        #expect(directory.bytes(of: "cluster.sqlite") == before)

        let other = try TemporaryDirectory()
        try begin(other).close()
        try tamper(other, "PRAGMA application_id = 7")
        #expect(throws: HostingError.foreign(path: other.state.journalPath)) {
            try Journal(path: other.state.journalPath)
        }
        other.write(Array(repeating: 0x41, count: 8_192), to: "cluster.sqlite")
        #expect(throws: HostingError.self) { try Journal(path: other.state.journalPath) }
    }

    @Test func `rejects a file that is not a database and leaves it unchanged`() throws {
        let directory = try TemporaryDirectory()
        let text = Array("my notes\n".utf8)
        directory.write(text, to: "cluster.sqlite")
        #expect(throws: HostingError.self) { try Journal(path: directory.state.journalPath) }
        #expect(directory.bytes(of: "cluster.sqlite") == text)
    }
}

@Suite(.optIn(.system)) struct DiskFullTests {
    @Test func `a full disk rejects commands, loses no data and keeps the cluster running`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        try await host.createService("web0")
        try await host.limitJournal(toPages: 1)
        var rejections: [String] = []
        var accepted: Set<String> = ["web0"]
        for number in 1...60 {
            let message = await failure { try await host.createService("web\(number)") }
            if let message { rejections.append(message) } else { accepted.insert("web\(number)") }
        }
        #expect(!rejections.isEmpty)
        #expect(
            rejections.allSatisfy {
                $0.contains("no space left on the disk that holds \(directory.path)")
            }
        )
        #expect(await Set(host.store.services.map(\.name)) == accepted)
        await kit.run(host, .seconds(60))
        #expect(await host.running("web0") == 2)
        try await host.limitJournal(toPages: 1_000_000)
        try await host.createService("later")
        accepted.insert("later")
        let alive = try await host.bytes()
        await host.close()
        let reopened = try await kit.open()
        #expect(await Set(reopened.store.services.map(\.name)) == accepted)
        #expect(try await reopened.bytes() == alive)
    }
}

@Suite(.optIn(.system)) struct DamagedFileTests {
    @Test(arguments: UInt64(1)...10)
    func `a corrupt file either opens or fails with an error`(seed: UInt64) async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        let host = try await kit.openSwarm()
        for number in 0..<5 { try await host.createService("web\(number)") }
        await host.close()
        let whole = directory.bytes(of: "cluster.sqlite")
        var random = SeededGenerator(seed: seed)
        for _ in 0..<6 {
            var damaged = whole
            for _ in 0...(random.next() % 40) {
                damaged[Int(random.next() % UInt64(damaged.count))] = UInt8(
                    truncatingIfNeeded: random.next()
                )
            }
            if random.next() % 4 == 0 {
                damaged.removeLast(Int(random.next() % UInt64(damaged.count)))
            }
            for name in directory.names { directory.write([], to: name) }
            directory.write(damaged, to: "cluster.sqlite")
            do {
                let reopened = try await kit.open()
                _ = try? await reopened.createService("after")
                await reopened.close()
            } catch {
                #expect(error is HostingError)
            }
        }
    }
}
