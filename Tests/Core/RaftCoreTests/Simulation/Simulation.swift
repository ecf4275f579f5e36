import Basics
import RaftCore

/// Peers, disks and a network that are driven by one seed and checked at every step.
struct Simulation {
    let seed: UInt64
    private var random: SeededGenerator
    private let chances: Chances
    private let configuration: RaftConfiguration
    private(set) var machines: [SimulatedMachine] = []
    private var network: [SimulatedPeer.Message] = []
    /// The network partition of each machine.
    private var parts: [Int] = []
    private(set) var witness = Witness()
    private var lastPayload = 0
    private var lastRead: UInt64 = 0

    private static let mostMachines = 12

    private let flaw: MessageFlaw?

    init(seed: UInt64, flaw: MessageFlaw? = nil) throws(Violation) {
        self.seed = seed
        random = SeededGenerator(seed: seed)
        chances = Chances(&random)
        self.flaw = flaw
        configuration = RaftConfiguration(
            electionTicks: random.pick([3, 5, 10]),
            entriesPerMessage: random.pick([1, 2, 64]),
            entriesInFlight: random.pick([1, 3, 256]),
            usesPreVote: random.pick([true, true, false]),
            checksQuorum: random.pick([true, true, false])
        )
        let voters = (1...random.pick([1, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7])).map { RaftID(UInt64($0)) }
        for _ in voters { try addMachine(voters: voters) }
    }

    private mutating func addMachine(voters: [RaftID]) throws(Violation) {
        let machine = SimulatedMachine(
            id: RaftID(UInt64(machines.count) + 1),
            voters: voters,
            configuration: configuration,
            random: random.split()
        )
        machines.append(machine)
        parts.append(0)
        try machines[machines.count - 1].collect(&witness)
        try writeAll(machines.count - 1)
    }

    // MARK: Running

    /// Runs random steps with faults, then heals all faults and waits for convergence.
    mutating func run(steps: Int) throws(Violation) {
        for _ in 0..<steps { try step() }
        try recover()
    }

    private mutating func step() throws(Violation) {
        let event = chances.event(&random)
        let index = random.below(machines.count)
        switch event {
        case .tickAll: for index in machines.indices { try tick(index) }
        case .tickOne: for _ in 0...random.below(4) { try tick(index) }
        case .deliver: for _ in 0...random.below(chances.burst) { try deliverOne() }
        case .write: for index in machines.indices { try writeOne(index) }
        case .crash: machines[index].crash()
        case .restart: for index in machines.indices { restart(index) }
        case .reboot:
            let leader = machines.firstIndex { $0.isUp && $0.peer.isLeader }
            let index = random.below(2) == 0 ? index : leader ?? index
            machines[index].crash()
            restart(index)
        case .quarrel: try quarrel(index)
        case .split:
            let count = 2 + random.below(2)
            for index in parts.indices { parts[index] = random.below(count) }
        case .heal: for index in parts.indices { parts[index] = 0 }
        case .campaign:
            try on(index) { $0.campaign() }
            try on(random.below(machines.count)) { $0.campaign() }
        case .compact: try compact(index)
        case .read: try read(index)
        case .propose, .changeMembers, .transfer, .reportUnreachable:
            let leaders = machines.indices.filter {
                machines[$0].isUp && machines[$0].peer.isLeader
            }
            if let leader = leaders.isEmpty ? nil : random.pick(leaders) {
                try command(event, leader)
            }
        }
    }

    private mutating func command(_ event: Chances.Event, _ leader: Int) throws(Violation) {
        let target = machines[random.below(machines.count)].id
        switch event {
        case .propose:
            lastPayload += 1
            let payload = lastPayload
            try on(leader) { _ = try? $0.propose(payload) }
        case .changeMembers: try changeMembers(leader)
        case .transfer: try on(leader) { try? $0.transferLeadership(to: target) }
        default: try on(leader) { $0.reportUnreachable(target) }
        }
    }

    /// Runs an action on a peer, if it is up, and checks the result.
    private mutating func on(_ index: Int, _ body: (inout SimulatedPeer) -> Void)
        throws(Violation)
    {
        guard machines[index].isUp else { return }
        body(&machines[index].peer)
        try settle(index)
    }

    private mutating func settle(_ index: Int) throws(Violation) {
        try machines[index].collect(&witness)
        if !chances.hasSlowDisks { try writeAll(index) }
    }

    private mutating func tick(_ index: Int) throws(Violation) {
        guard machines[index].isUp else { return }
        try machines[index].tick()
        try settle(index)
    }

    private mutating func restart(_ index: Int) {
        guard !machines[index].isUp else { return }
        machines[index].restart(configuration, random: random.split())
    }

    private mutating func read(_ index: Int) throws(Violation) {
        lastRead += 1
        let token = lastRead
        witness.asked(token)
        try on(index) { try? $0.readIndex(token: token) }
    }

    private mutating func compact(_ index: Int) throws(Violation) {
        guard machines[index].isUp, machines[index].queue.isEmpty else { return }
        let kept = random.pick([0, 2, 10])
        let state = machines[index].state
        guard let snapshot = machines[index].peer.compact(state, keeping: kept) else { return }
        machines[index].disk.save(snapshot, keeping: kept)
    }

    private mutating func changeMembers(_ leader: Int) throws(Violation) {
        let voters = machines[leader].peer.membership.voters
        let isAdding = voters.count < 2 || (voters.count < 7 && random.below(2) == 0)
        if isAdding {
            guard machines.count < Self.mostMachines else { return }
            let id = RaftID(UInt64(machines.count) + 1)
            var isTaken = false
            try on(leader) { isTaken = (try? $0.proposeMembership(.add(id))) != nil }
            if isTaken { try addMachine(voters: []) }
        } else {
            let id = random.pick(voters)
            try on(leader) { _ = try? $0.proposeMembership(.remove(id)) }
        }
    }

    // MARK: Network

    private mutating func deliverOne() throws(Violation) {
        guard !network.isEmpty else { return }
        let position = chances.isReordering ? random.below(min(network.count, 20)) : 0
        let message = network[position]
        if !random.happens(chances.repeated) { network.remove(at: position) }
        if random.happens(chances.lost) { return }
        try deliver(message)
    }

    private mutating func deliver(_ message: SimulatedPeer.Message) throws(Violation) {
        let from = Int(message.from.rawValue) - 1
        let to = Int(message.to.rawValue) - 1
        guard to < machines.count, machines[to].isUp, parts[from] == parts[to] else { return }
        machines[to].step(flaw?.corrupt(message) ?? message)
        try settle(to)
    }

    /// Makes logs diverge: elects a peer, lets it replicate briefly to one follower, and crashes
    /// it.
    private mutating func quarrel(_ index: Int) throws(Violation) {
        restart(index)
        if random.below(2) == 0 {
            // Expire the other peers' leases on their last leader.
            for index in machines.indices {
                for _ in 0..<configuration.electionTicks { try tick(index) }
            }
        }
        network = []
        try on(index) { $0.campaign() }
        try deliverOnly { $0.kind.isAboutVotes }
        let listener = RaftID(UInt64(random.below(machines.count)) + 1)
        let leader = machines[index].id
        for _ in 0..<random.below(4) {
            try deliverOnly { Set([$0.from, $0.to]) == [leader, listener] }
            try tick(index)
        }
        network = []
        machines[index].crash()
        if random.below(2) == 0 { restart(index) }
    }

    /// Delivers the chosen messages once, and repeats while they are vote messages.
    private mutating func deliverOnly(_ isChosen: (SimulatedPeer.Message) -> Bool)
        throws(Violation)
    {
        for _ in 0..<4 {
            let batch = network.filter(isChosen)
            network.removeAll(where: isChosen)
            for message in batch { try deliver(message) }
            if batch.allSatisfy({ !$0.kind.isAboutVotes }) { return }
        }
    }

    // MARK: Disks

    private mutating func writeAll(_ index: Int) throws(Violation) {
        while machines[index].isUp, !machines[index].queue.isEmpty { try writeOne(index) }
    }

    /// Processes a machine's oldest Ready in the required order.
    private mutating func writeOne(_ index: Int) throws(Violation) {
        guard machines[index].isUp, !machines[index].queue.isEmpty else { return }
        let ready = try machines[index].write(&witness)
        network += ready.messages
        if let snapshot = ready.snapshot {
            machines[index].install(snapshot)
            try witness.check(snapshot.state, of: machines[index].id)
        }
        for entry in ready.committed {
            let applied = try witness.applied(
                entry,
                on: machines[index].state,
                by: machines[index].peer
            )
            machines[index].apply(entry, applied.state)
            if applied.isFirst { try checkQuorumHas(entry, index) }
        }
        for read in ready.reads { try witness.answered(read) }
    }

    /// Checks that a quorum has persisted an entry when it is first applied.
    ///
    /// The quorum can be of the voters at that entry or of the voters before the last change,
    /// because entries that follow a change may be committed together with it.
    private func checkQuorumHas(_ entry: SimulatedPeer.Entry, _ index: Int) throws(Violation) {
        // All initial peers start with the same entries of term 1.
        guard entry.term > 1 else { return }
        let writers = machines.filter { $0.hasWritten(entry.position) }.map(\.id)
        let electorates = [machines[index].voters, machines[index].votersBefore]
        let isSafe = electorates.contains { voters in
            voters.count(where: writers.contains) > voters.count / 2
        }
        if !isSafe {
            throw Violation(
                "Committed without a quorum: \(entry.position) of \(electorates) is on \(writers)"
            )
        }
    }

    // MARK: Recovery

    /// Heals all faults, then checks that committed entries survive and new entries can commit.
    private mutating func recover() throws(Violation) {
        let decidedBefore = witness.decided
        for index in machines.indices {
            restart(index)
            parts[index] = 0
        }
        var proposed: (position: RaftPosition, leader: Int)?
        for _ in 0..<40 * configuration.electionTicks {
            for index in machines.indices { try tick(index) }
            try deliverAll()
            // Without the quorum check, a leader that never learned of its removal may lead
            // forever.
            let leader = machines.indices.filter { machines[$0].peer.isEstablished }
                .max { machines[$0].peer.term < machines[$1].peer.term }
            guard let leader else { continue }
            if proposed?.leader != leader {
                var position: RaftPosition?
                try on(leader) { position = try? $0.propose(.max) }
                proposed = position.map { ($0, leader) }
                try deliverAll()
            }
            if let proposed, hasEverywhere(proposed.position, as: leader) { return }
        }
        throw Violation("Liveness: no agreement after all was healed; decided \(decidedBefore)")
    }

    private mutating func deliverAll() throws(Violation) {
        for index in machines.indices { try writeAll(index) }
        var budget = 20_000
        while !network.isEmpty, budget > 0 {
            let batch = network
            network = []
            for message in batch {
                try deliver(message)
                budget -= 1
            }
            for index in machines.indices { try writeAll(index) }
        }
        if budget <= 0 { throw Violation("Liveness: messages without end") }
    }

    /// Returns whether all voters have applied the log up to a position.
    private func hasEverywhere(_ position: RaftPosition, as leader: Int) -> Bool {
        machines[leader].peer.membership.voters.allSatisfy { voter in
            machines[Int(voter.rawValue) - 1].state.index >= position.index
        }
    }
}
