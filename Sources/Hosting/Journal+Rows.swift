import Basics
import FoundationEssentials
import SwarmModel

// MARK: - Writing

extension Journal {
    /// Starts the journal of a new cluster with its World before the first input.
    func begin(_ identity: ClusterIdentity, first: JournalSnapshot) throws(HostingError) {
        try write { database in
            try database.setMeta("name", .text(identity.name))
            try database.setMeta("seed", .integer(Int64(bitPattern: identity.seed)))
            try database.setMeta("epoch", .integer(identity.epoch.nanoseconds))
            try database.setMeta("clock", .integer(first.moment.nanoseconds))
            try database.setMeta("sequence", .integer(0))
            try database.insert(first)
        }
    }

    /// Adds an input; returns when it is on the disk.
    ///
    /// Its row is all that is written, so that there is one page to wait for.
    ///
    /// - Parameters:
    ///   - input: the input.
    ///   - payload: its ``JournalInput/payload``, if that is known; `nil` = it is made here.
    /// - Throws: ``HostingError/diskFull(path:)`` and others; then nothing was added.
    func append(_ input: JournalInput, payload: String? = nil) throws(HostingError) {
        // One statement is a transaction by itself.
        try read { database in
            let payload = try payload ?? input.payload
            let kind = JournalInput.kind(ofPayload: payload)
            try database.run(
                "INSERT INTO inputs VALUES (?, ?, ?, ?, ?)",
                [
                    .integer(Int64(input.sequence)), .integer(input.moment.nanoseconds),
                    .text(kind), .text(payload),
                    RowChecksum.of(input.sequence, input.moment, Array(payload.utf8)),
                ]
            )
        }
    }

    /// Notes how far the cluster's time has come, so that it goes on from there, and up to which
    /// input none may be missing.
    func mark(_ moment: Moment, after sequence: UInt64) throws(HostingError) {
        try write { database in
            try database.setMeta("sequence", .integer(Int64(sequence)))
            try database.setMeta("clock", .integer(moment.nanoseconds))
        }
    }

    /// Adds a snapshot and drops the oldest ones, but never the first.
    func save(_ snapshot: JournalSnapshot) throws(HostingError) {
        try write { database in
            try database.insert(snapshot)
            try database.run(
                """
                DELETE FROM snapshots WHERE sequence > 0 AND id NOT IN
                    (SELECT id FROM snapshots ORDER BY id DESC LIMIT ?)
                """,
                [.integer(Int64(Self.keptSnapshots))]
            )
        }
    }

    /// Notes that the cluster goes by other rules from now on.
    func record(_ change: RuleChange) throws(HostingError) {
        try write { try $0.setMeta("rules", .text(change.text)) }
    }

    /// Notes which key the cluster's secrets are sealed with.
    func setKeyFingerprint(_ fingerprint: String) throws(HostingError) {
        try write { try $0.setMeta("key", .text(fingerprint)) }
    }
}

// MARK: - Reading

extension Journal {
    /// `nil` while no cluster was begun.
    func identity() throws(HostingError) -> ClusterIdentity? {
        try read { database in
            guard let name = try database.meta("name")?.text,
                let seed = try database.meta("seed")?.integer,
                let epoch = try database.meta("epoch")?.integer
            else { return nil }
            return ClusterIdentity(
                name: name,
                seed: UInt64(bitPattern: seed),
                epoch: WallTime(nanoseconds: epoch)
            )
        }
    }

    func keyFingerprint() throws(HostingError) -> String? { try read { try $0.meta("key")?.text } }

    /// When the cluster last went over to other rules; `nil` if it never did.
    func ruleChange() throws(HostingError) -> RuleChange? {
        try read { try $0.meta("rules")?.text }.flatMap(RuleChange.init)
    }

    /// How far the cluster's time had come at the last mark; inputs may be later.
    func clockMark() throws(HostingError) -> Moment {
        Moment(nanoseconds: try read { try $0.meta("clock")?.integer ?? 0 })
    }

    /// The snapshots there are, newest first.
    func snapshotNumbers() throws(HostingError) -> [Int64] {
        try read { database in
            var numbers: [Int64] = []
            try database.run("SELECT id FROM snapshots ORDER BY id DESC") { row in
                if let number = row[0].integer { numbers.append(number) }
            }
            return numbers
        }
    }

    /// - Throws: if the snapshot is damaged.
    func snapshot(_ number: Int64) throws(HostingError) -> JournalSnapshot {
        try read { database in
            var found: JournalSnapshot?
            try database.run(
                "SELECT sequence, moment, payload, checksum FROM snapshots WHERE id = ?",
                [.integer(number)]
            ) { row in
                guard let sequence = row[0].integer.flatMap(UInt64.init(exactly:)),
                    let moment = row[1].integer.map(Moment.init(nanoseconds:)),
                    let payload = row[2].blob,
                    RowChecksum.of(sequence, moment, payload) == row[3]
                else { return }
                found = JournalSnapshot(sequence: sequence, moment: moment, payload: payload)
            }
            guard let found else {
                throw DamagedRow(what: "snapshot \(number) is not what was written")
            }
            return found
        }
    }

    /// Hands over every input after `sequence`, in order.
    ///
    /// - Throws: ``HostingError/damaged(path:detail:)`` if one is missing or not what was written.
    func replay(
        after sequence: UInt64,
        _ body: (JournalInput) -> Void
    ) throws(HostingError) {
        try read { database in
            var expected = sequence + 1
            let inputs = """
                SELECT sequence, moment, payload, checksum FROM inputs WHERE sequence > ?
                ORDER BY sequence
                """
            try database.run(inputs, [.integer(Int64(sequence))]) { row in
                guard let input = try JournalInput(row), input.sequence == expected else {
                    throw DamagedRow(what: "input \(expected) is not what was written")
                }
                body(input)
                expected += 1
            }
            let last = try database.meta("sequence")?.integer
            guard let last, last < expected else {
                throw DamagedRow(what: "input \(expected) is missing")
            }
        }
    }
}

extension JournalInput {
    /// `nil` for a row that is damaged.
    fileprivate init?(_ row: SQLRow) throws {
        guard let sequence = row[0].integer.flatMap(UInt64.init(exactly:)),
            let moment = row[1].integer.map(Moment.init(nanoseconds:)),
            let payload = row[2].text.map({ Array($0.utf8) }),
            RowChecksum.of(sequence, moment, payload) == row[3]
        else { return nil }
        self.sequence = sequence
        self.moment = moment
        let read = try JSONDecoder().decode(Payload.self, from: Data(payload))
        command = read.command
        node = read.node
    }
}

extension Database {
    func setMeta(_ key: String, _ value: SQLValue) throws {
        // Changing a row where it is leaves its key's page alone, which replacing it would not.
        try run(
            """
            INSERT INTO meta VALUES (?, ?, ?)
            ON CONFLICT (key) DO UPDATE SET value = excluded.value, checksum = excluded.checksum
            """,
            [.text(key), value, RowChecksum.of(key, value)]
        )
    }

    /// `nil` if there is none.
    fileprivate func meta(_ key: String) throws -> SQLValue? {
        var found: SQLValue?
        try run("SELECT value, checksum FROM meta WHERE key = ?", [.text(key)]) { row in
            guard row[1] == RowChecksum.of(key, row[0]) else {
                throw DamagedRow(what: "\(key) is not what was written")
            }
            found = row[0]
        }
        return found
    }

    func insert(_ snapshot: JournalSnapshot) throws {
        try run(
            "INSERT INTO snapshots (sequence, moment, payload, checksum) VALUES (?, ?, ?, ?)",
            [
                .integer(Int64(snapshot.sequence)), .integer(snapshot.moment.nanoseconds),
                .blob(snapshot.payload),
                RowChecksum.of(snapshot.sequence, snapshot.moment, snapshot.payload),
            ]
        )
    }
}
