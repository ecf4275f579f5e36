package import Agents
import Allocation
package import Basics
package import ClusterSession
import Orchestration
import Overlay
package import Scheduling
package import SwarmModel
package import SwarmStore

/// A whole cluster as a value: its objects, managers, nodes and simulated time.
///
/// A `World` turns inputs into effects, and never reads a clock or performs I/O. The same inputs at
/// the same moments give the same result, byte for byte. It can therefore be copied and run ahead,
/// or rebuilt from a snapshot and the later inputs.
package struct World: Codable, Sendable {
    /// The number of times that controllers may wake at a single moment before that counts as a
    /// livelock.
    private static let roundsMaximum = 100_000

    package let name: String
    package internal(set) var now: Moment = .zero
    package internal(set) var store: Store
    /// The managers as Raft peers.
    package internal(set) var managers: ManagerGroup
    /// The leader's uncommitted proposal, which is not visible yet.
    var draft: Proposal?
    /// Identifies the Raft write that produced the current ``store``.
    var shownTicket: ProposalID = 0
    /// The earlier and proposed states of the store that a manager has applied or may still apply,
    /// by Raft write.
    var stores: [ProposalID: Store] = [:]
    /// Whether a newly elected leader has yet to start its controllers.
    var mustTakeOver = false
    /// Whether the swarm has ever had a leader.
    var wasLed = false
    /// The nodes that currently show a manager status.
    var shownManagers: [NodeID] = []
    /// The managers that `docker swarm init --force-new-cluster` removed.
    ///
    /// They do not rejoin automatically.
    var outcasts: Set<NodeID> = []
    /// Increases whenever the visible state may have changed.
    ///
    /// It is not saved.
    package internal(set) var edition: UInt64 = 0
    var random: SeededGenerator
    var allocator = Allocator()
    var orchestrator = Orchestrator()
    var scheduler = Scheduler()
    /// Every node's engine with its simulated containers.
    package internal(set) var agents: Agents
    /// The round-robin position of each load balancer on the overlay networks.
    var turns = RoundRobinState()
    var staleRoutes: StaleRoutes?
    var waiting: [WaitingRequest] = []
    var roleChanges = DeadlineQueue<NodeID>()
    /// The machines' zones and links.
    package internal(set) var topology: Topology
    /// Increases whenever ``networkTopology`` changes.
    ///
    /// It is not saved.
    package internal(set) var topologyEdition: UInt64 = 0
    var credentials: Credentials
    /// The number of machines that have ever joined, used to give each a unique address.
    var joinedCount = 0
    /// The effects to return from the current input.
    ///
    /// Empty between inputs, so it is never saved.
    private var effects: [Effect] = []

    /// Creates a cluster without nodes.
    ///
    /// The first node that is added must be a manager.
    ///
    /// - Parameters:
    ///   - seed: The random seed, which determines all random choices.
    ///   - catalog: The behavior of the simulated containers.
    ///   - name: The name that the console shows.
    ///   - epoch: The wall-clock time of ``Moment/zero``, used for the timestamps in container
    ///     logs.
    ///   - preloadsImages: Whether all images are already on every node, so that none is pulled.
    ///   - links: The default link quality.
    ///   - replicas: Whether containers are simulated or run by a real runtime.
    package init(
        seed: UInt64,
        catalog: ImageCatalog,
        name: String,
        epoch: WallTime = WallTime(nanoseconds: 0),
        preloadsImages: Bool = false,
        links: LinkDefaults = LinkDefaults(),
        replicas: ReplicaSource = .simulation
    ) {
        self.name = name
        managers = ManagerGroup(seed: seed)
        topology = Topology(defaults: links)
        credentials = Credentials(seed: seed)
        random = SeededGenerator(seed: seed)
        let tokens = credentials.joinTokens()
        store = Store(cluster: Cluster(id: ClusterID(using: &random), joinTokens: tokens))
        agents = Agents(catalog: catalog, seed: random.next())
        agents.epoch = epoch
        agents.preloadsImages = preloadsImages
        if replicas == .runtime { agents.useRuntime() }
    }

    /// Applies an input at a moment, after running all earlier deadlines.
    ///
    /// - Parameters:
    ///   - input: The input.
    ///   - moment: The time of the input. A moment before ``now`` counts as ``now``.
    ///   - length: The length of a request's command as JSON, if known. It only avoids encoding the
    ///     command again for the size check.
    /// - Returns: The effects to perform, in order.
    package mutating func apply(
        _ input: Input,
        at moment: Moment,
        encodedLength length: Int? = nil
    ) -> [Effect] {
        advance(to: max(moment, now))
        if case .request(let id, let command, let node) = input {
            let isSmall = TransactionLimit.isSmall(command, encodedLength: length)
            receive(command, as: id, via: node, isSmall: isSmall)
            settle()
            respondToCommands()
        }
        defer { effects.removeAll() }
        return effects
    }

    /// The next moment at which the `World` has work to do, or `nil` if it is idle.
    package var nextDeadline: Moment? {
        var earliest = Self.earlier(agents.nextDeadline, managers.nextDeadline)
        earliest = Self.earlier(earliest, nextRequestDeadline)
        guard canWrite else { return earliest }
        earliest = Self.earlier(earliest, roleChanges.next)
        earliest = Self.earlier(earliest, orchestrator.nextDeadline)
        earliest = Self.earlier(earliest, scheduler.nextDeadline)
        return Self.earlier(earliest, allocator.nextDeadline)
    }

    private static func earlier(_ one: Moment?, _ other: Moment?) -> Moment? {
        guard let one else { return other }
        guard let other else { return one }
        return min(one, other)
    }

    private mutating func advance(to moment: Moment) {
        var rounds = 0
        while let due = nextDeadline, due <= moment {
            rounds = due > now ? 0 : rounds + 1
            precondition(rounds < Self.roundsMaximum, "a controller is stuck in a loop at \(now)")
            now = max(now, due)
            wakeMachines()
            settle()
            respondToCommands()
        }
        now = moment
        store.now = moment
    }

    private mutating func wakeMachines() {
        store.now = now
        if Self.isDue(managers.nextDeadline, at: now) {
            follow(managers.timePassed(topology, now: now))
        }
        if Self.isDue(agents.nextDeadline, at: now) { agents.timePassed(now: now) }
        expireWaiting()
        guard canWrite else { return }
        if Self.isDue(orchestrator.nextDeadline, at: now) { orchestrator.timePassed(now: now) }
        if Self.isDue(scheduler.nextDeadline, at: now) { scheduler.timePassed(now: now) }
        if Self.isDue(allocator.nextDeadline, at: now) { allocator.timePassed(now: now) }
    }

    private static func isDue(_ deadline: Moment?, at now: Moment) -> Bool {
        deadline.map { $0 <= now } ?? false
    }

    /// Runs the controllers on the committed changes until they are idle or a proposal must be
    /// committed first.
    ///
    /// Requests run before the controllers, so that slow commits cannot starve them.
    mutating func settle() {
        store.now = now
        while draft == nil, managers.leadership != nil {
            var client: Proposal.Client?
            let base: Store?
            if mustTakeOver {
                beginLead()
                base = baseForWriting
                takeOver()
            } else {
                reportMachines()
                if managers.isHandingOver { return }
                if let request = takeRequest() {
                    base = baseForWriting
                    client = execute(request)
                } else {
                    let roles = changeMembers()
                    guard canWrite else { continue }
                    base = baseForWriting
                    write(roles)
                    runMachines()
                    if store.changes.isEmpty { return }
                }
            }
            if !store.changes.isEmpty { commit(over: base, for: client) }
        }
    }

    /// Runs a request on the leader, up to the point of the commit.
    ///
    /// - Returns: The client to respond to after the commit, or `nil` if it already has its
    ///   response.
    private mutating func execute(_ request: WaitingRequest) -> Proposal.Client? {
        switch execute(request.command, isSmall: request.isSmall) {
        case .success(let outcome) where !store.changes.isEmpty:
            return Proposal.Client(id: request.id, outcome: outcome)
        case let result:
            respond(request.id, result)
            return nil
        }
    }

    private mutating func reportMachines() {
        guard !store.changes.isEmpty else { return }
        edition += 1
        for change in store.takeChanges() {
            if case .service(let before?, nil) = change { turns.forget(before.id) }
            allocator.observe(change, now: now)
            orchestrator.observe(change, now: now)
            agents.observe(change, now: now)
            scheduler.observe(change, now: now)
            observe(change)
        }
    }

    private mutating func runMachines() {
        store.beginTransaction()
        allocator.run(&store, now: now)
        orchestrator.run(&store, now: now, random: &random)
        agents.run(&store, now: now)
        scheduler.run(&store, now: now, random: &random)
    }

    mutating func respond(_ id: RequestID, _ result: Result<CommandOutcome, EngineError>) {
        effects.append(.response(id, result))
    }
}

// MARK: - Saving

extension World {
    private enum CodingKeys: CodingKey {
        case name, now, store, managers, random, allocator, orchestrator, scheduler, agents
        case waiting, roleChanges, joinedCount, topology, credentials, turns
        case draft, shownTicket, stores, mustTakeOver, wasLed, shownManagers, outcasts
        case rules, staleRoutes
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        name = try fields.decode(String.self, forKey: .name)
        now = try fields.decode(Moment.self, forKey: .now)
        store = try fields.decode(Store.self, forKey: .store)
        managers = try fields.decode(ManagerGroup.self, forKey: .managers)
        random = try fields.decode(SeededGenerator.self, forKey: .random)
        allocator = try fields.decode(Allocator.self, forKey: .allocator)
        orchestrator = try fields.decode(Orchestrator.self, forKey: .orchestrator)
        scheduler = try fields.decode(Scheduler.self, forKey: .scheduler)
        agents = try fields.decode(Agents.self, forKey: .agents)
        waiting = try fields.decode([WaitingRequest].self, forKey: .waiting)
        roleChanges = try fields.decode(DeadlineQueue<NodeID>.self, forKey: .roleChanges)
        joinedCount = try fields.decode(Int.self, forKey: .joinedCount)
        topology =
            try fields.decodeIfPresent(Topology.self, forKey: .topology)
            ?? Topology(defaults: LinkDefaults())
        credentials =
            try fields.decodeIfPresent(Credentials.self, forKey: .credentials)
            ?? Credentials(seed: store.cluster.id.seed)
        turns =
            try fields.decodeIfPresent(RoundRobinState.self, forKey: .turns) ?? RoundRobinState()
        draft = try fields.decodeIfPresent(Proposal.self, forKey: .draft)
        shownTicket = try fields.decode(ProposalID.self, forKey: .shownTicket)
        stores = try fields.decode([ProposalID: Store].self, forKey: .stores)
        mustTakeOver = try fields.decode(Bool.self, forKey: .mustTakeOver)
        wasLed = try fields.decode(Bool.self, forKey: .wasLed)
        shownManagers = try fields.decode([NodeID].self, forKey: .shownManagers)
        outcasts = try fields.decode(Set<NodeID>.self, forKey: .outcasts)
        rules = try fields.decodeIfPresent(RuleVersion.self, forKey: .rules) ?? .first
        staleRoutes = try fields.decodeIfPresent(StaleRoutes.self, forKey: .staleRoutes)
        scheduler.restore(from: store)
        allocator.restore(from: store, ahead: draft?.store)
    }

    package func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(name, forKey: .name)
        try fields.encode(now, forKey: .now)
        try fields.encode(store, forKey: .store)
        try fields.encode(managers, forKey: .managers)
        try fields.encode(random, forKey: .random)
        try fields.encode(allocator, forKey: .allocator)
        try fields.encode(orchestrator, forKey: .orchestrator)
        try fields.encode(scheduler, forKey: .scheduler)
        try fields.encode(agents, forKey: .agents)
        try fields.encode(waiting, forKey: .waiting)
        try fields.encode(roleChanges, forKey: .roleChanges)
        try fields.encode(joinedCount, forKey: .joinedCount)
        try fields.encode(topology, forKey: .topology)
        try fields.encode(credentials, forKey: .credentials)
        try fields.encode(turns, forKey: .turns)
        try fields.encodeIfPresent(draft, forKey: .draft)
        try fields.encode(shownTicket, forKey: .shownTicket)
        try fields.encode(stores, forKey: .stores)
        try fields.encode(mustTakeOver, forKey: .mustTakeOver)
        try fields.encode(wasLed, forKey: .wasLed)
        try fields.encode(shownManagers, forKey: .shownManagers)
        try fields.encode(outcasts, forKey: .outcasts)
        try fields.encode(rules, forKey: .rules)
        try fields.encodeIfPresent(currentStaleRoutes, forKey: .staleRoutes)
    }
}

// MARK: - Queries

extension World {
    /// The leader and the managers' fault tolerance.
    package var managersSummary: ManagersSummary {
        ManagersSummary(
            total: managers.voters.count,
            reachable: managers.voters.count { managers.isReachable($0, topology) },
            leader: managers.leader,
            term: managers.term,
            members: managers.members(topology)
        )
    }

    /// Whether there is a leader that can reach a majority.
    package var canCommit: Bool {
        let voters = managers.voters
        let reachable = voters.count { managers.isReachable($0, topology) }
        return managers.leader != nil && reachable >= voters.count / 2 + 1
    }

    /// Read-only access to the scheduler, for code that explains task placements.
    package var placing: Scheduler { scheduler }

    /// Returns, for each node, whether it would accept a task and, if not, why.
    package func verdicts(for task: SwarmTask) -> [NodeVerdict] {
        scheduler.verdicts(for: task, in: store)
    }
}
