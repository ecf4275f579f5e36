import Basics
@testable import RaftCore

typealias Peer = RaftPeer<String, [String]>

extension RaftID: ExpressibleByIntegerLiteral {
    package init(integerLiteral value: UInt64) { self.init(value) }
}

/// A few peers with their disks, on a network that the test controls.
struct PeerGroup {
    struct Machine {
        var peer: Peer
        var disk = Peer.Disk()
        var isUp = true
        /// Payloads applied so far, in order.
        var applied: [String] = []
        var appliedIndex: UInt64 = 0
        var reads: [RaftRead] = []
    }

    private(set) var ids: [RaftID] = []
    private(set) var machines: [Machine] = []
    /// Messages that were sent but not yet delivered.
    var network: [Peer.Message] = []
    /// Every message sent so far.
    private(set) var sent: [Peer.Message] = []
    /// Links that drop all messages, as `[from, to]`.
    var cuts: Set<[RaftID]> = []
    /// Returns whether to drop a message.
    var isLost: (Peer.Message) -> Bool = { _ in false }
    let configuration: RaftConfiguration

    init(_ count: Int, configuration: RaftConfiguration = RaftConfiguration()) {
        self.configuration = configuration
        let voters = (1...UInt64(count)).map { RaftID($0) }
        for id in voters { add(id, voters: voters) }
    }

    /// Creates machines that restart from the given logs, each a list of entry terms.
    init(
        logs: [[UInt64]],
        terms: [UInt64],
        configuration: RaftConfiguration = RaftConfiguration()
    ) {
        self.configuration = configuration
        let voters = logs.indices.map { RaftID(UInt64($0) + 1) }
        for (index, id) in voters.enumerated() {
            add(id)
            let last = machines.count - 1
            machines[last].disk = .test(voters: voters, entries: logs[index], term: terms[index])
            start(id)
        }
    }

    /// Starts a new machine.
    ///
    /// Without voters, the machine waits to be added to the group.
    mutating func add(_ id: RaftID, voters: [RaftID] = []) {
        ids.append(id)
        machines.append(
            Machine(
                peer: Peer(
                    id: id,
                    voters: voters,
                    configuration: configuration,
                    random: SeededGenerator(seed: id.rawValue)
                )
            )
        )
        work(id)
    }

    private func index(_ id: RaftID) -> Int {
        guard let index = ids.firstIndex(of: id) else { preconditionFailure("no machine \(id)") }
        return index
    }

    subscript(id: RaftID) -> Peer { machines[index(id)].peer }
    func applied(_ id: RaftID) -> [String] { machines[index(id)].applied }
    func reads(_ id: RaftID) -> [RaftRead] { machines[index(id)].reads }
    func disk(_ id: RaftID) -> Peer.Disk { machines[index(id)].disk }
    func isUp(_ id: RaftID) -> Bool { machines[index(id)].isUp }

    /// The running peers that consider themselves leader.
    var leaders: [RaftID] { ids.filter { isUp($0) && self[$0].isLeader } }

    /// Calls a peer and processes its Readies.
    ///
    /// Its messages are queued in the network.
    @discardableResult
    mutating func on<Result, Failure>(
        _ id: RaftID,
        _ body: (inout Peer) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        let result = try body(&machines[index(id)].peer)
        work(id)
        return result
    }

    private mutating func work(_ id: RaftID) {
        while machines[index(id)].peer.hasReady {
            let ready = machines[index(id)].peer.takeReady()
            machines[index(id)].disk.write(ready)
            network += ready.messages
            sent += ready.messages
            if let snapshot = ready.snapshot { machines[index(id)].restore(snapshot) }
            for entry in ready.committed { machines[index(id)].apply(entry) }
            machines[index(id)].reads += ready.reads
        }
    }

    /// Delivers messages until the network is empty.
    mutating func deliver() {
        while !network.isEmpty {
            let batch = network
            network = []
            for message in batch { arrive(message) }
        }
    }

    /// Delivers the chosen messages until the network is empty, and drops the others.
    mutating func deliver(only isChosen: (Peer.Message) -> Bool) {
        while !network.isEmpty {
            let batch = network.filter(isChosen)
            network = []
            for message in batch { arrive(message) }
        }
    }

    /// Delivers one message, unless the network drops it.
    mutating func arrive(_ message: Peer.Message) {
        guard ids.contains(message.to), isUp(message.to),
            !cuts.contains([message.from, message.to]),
            !isLost(message)
        else { return }
        on(message.to) { $0.step(message) }
    }

    /// Ticks all peers and delivers their messages, `count` times.
    mutating func tick(_ count: Int = 1) {
        for _ in 0..<count {
            for id in ids where isUp(id) { on(id) { $0.tick() } }
            deliver()
        }
    }

    mutating func elect(_ id: RaftID) {
        on(id) { $0.campaign() }
        deliver()
    }

    mutating func cut(_ one: RaftID, _ other: RaftID) {
        cuts.insert([one, other])
        cuts.insert([other, one])
    }

    mutating func isolate(_ id: RaftID) { for other in ids where other != id { cut(id, other) } }
    mutating func heal() { cuts = [] }

    /// Stops a machine as if it lost power.
    mutating func stop(_ id: RaftID) { machines[index(id)].isUp = false }

    /// Starts a machine from its disk.
    mutating func start(_ id: RaftID, isForcedNewGroup: Bool = false) {
        machines[index(id)].restart(id, isForcedNewGroup, configuration)
        work(id)
    }

    /// Makes a machine take a snapshot.
    @discardableResult
    mutating func compact(_ id: RaftID, keeping kept: Int = 0) -> Peer.Snapshot? {
        let state = machines[index(id)].applied
        guard let snapshot = machines[index(id)].peer.compact(state, keeping: kept) else {
            return nil
        }
        machines[index(id)].disk.save(snapshot, keeping: kept)
        return snapshot
    }
}

extension PeerGroup.Machine {
    mutating func restore(_ snapshot: Peer.Snapshot) {
        applied = snapshot.state
        appliedIndex = snapshot.position.index
    }

    mutating func apply(_ entry: Peer.Entry) {
        appliedIndex = entry.index
        if let payload = entry.payload { applied.append(payload) }
    }

    mutating func restart(
        _ id: RaftID,
        _ isForcedNewGroup: Bool,
        _ configuration: RaftConfiguration
    ) {
        peer = Peer(
            id: id,
            restoring: disk,
            isForcedNewGroup: isForcedNewGroup,
            configuration: configuration,
            random: SeededGenerator(seed: id.rawValue &+ 100)
        )
        isUp = true
        reads = []
        applied = []
        appliedIndex = 0
        if let snapshot = disk.snapshot { restore(snapshot) }
    }
}

extension Peer.Disk {
    /// Returns a disk with entries of the given terms.
    ///
    /// Each payload is the entry's position as text.
    static func test(
        voters: [RaftID],
        entries terms: [UInt64],
        term: UInt64,
        vote: RaftID? = nil,
        commit: UInt64 = 0
    ) -> Self {
        var membership = RaftMembership()
        for voter in voters { _ = membership.apply(.add(voter)) }
        var log = EntryLog()
        for (offset, term) in terms.enumerated() { log.append(.test(UInt64(offset) + 1, term)) }
        return Self(
            hardState: RaftHardState(term: term, vote: vote, commit: commit),
            snapshot: RawSnapshot(
                position: RaftPosition(index: 0, term: 0),
                membership: membership,
                body: PayloadBox([String]())
            ),
            log: log
        )
    }
}

extension RawEntry {
    static func test(_ index: UInt64, _ term: UInt64) -> RawEntry {
        RawEntry(index: index, term: term, body: PayloadBox("\(index).\(term)"), kind: .payload)
    }
}

extension Peer {
    /// The terms of all log entries.
    var logTerms: [UInt64] {
        (basePosition.index..<lastPosition.index).compactMap { entry(at: $0 + 1)?.term }
    }

    /// Delivers a fabricated message to the peer.
    mutating func hear(
        _ kind: RaftMessageKind,
        from: RaftID,
        term: UInt64,
        _ details: (inout RawMessage) -> Void = { _ in }
    ) {
        var raw = RawMessage(kind, from: from, to: id, term: term)
        details(&raw)
        step(Message(raw: raw))
    }
}
