import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Simulates a skep process that a user runs operations with.
///
/// It uses the same ``ChangePlan`` and ``OperationRunner`` as the console and the subcommands.
struct SimulatedOperator {
    /// A request, with the context that the invariants need.
    struct Request {
        var command: ClusterCommand
        var purpose = OperationWatch.Purpose.operation
        /// The ID of the operation in `jobs` that receives the response, or `nil` if no operation
        /// is waiting for it.
        var job: Int?
    }

    /// A result that skep reports to its user.
    enum Report {
        case rollbackPlanned(Service, image: String)
        case rollbackSucceeded(ServiceID)
        case movesEnded(from: NodeID)
        case stopsInPlace([String], on: NodeID)
        case canaryStarted(ServiceID, CanaryPlan)
        case commandStarted(on: NodeID)
        case waveStarted(after: [ServiceID])
        case deploymentUndone([ServiceBaseline])
        case copyStarted(ServiceID, from: NodeID)
        case copyEnded(ServiceID, to: NodeID)
        case backedUp
        case restoreSends(ClusterCommand)
        case restoreEnded(SwarmRestore)
    }

    static let interval = Duration.milliseconds(500)
    /// The simulated user's `--timeout` value.
    ///
    /// An operation that takes longer is interrupted.
    private static let timeout = Duration.seconds(200)

    var reports: [Report] = []
    var flaw: Flaw?
    private var jobs: [Int: (job: any SimulatedJob, since: Moment)] = [:]
    private(set) var jobCount = 0
    private var requestsUntilCrash: Int?
    /// The contents of the backup file, which outlasts a crash.
    private var backup: SwarmBackup?

    var isIdle: Bool { jobs.isEmpty }

    /// Each operation has its own process.
    var owner: OperationOwner {
        OperationOwner(author: "user", startedAt: WallTime(nanoseconds: Int64(jobCount)))
    }

    // MARK: - User actions

    mutating func perform(_ action: OperatorAction, _ snapshot: ClusterSnapshot) -> [Request] {
        let (store, now) = (snapshot.store, snapshot.now)
        switch action {
        case .edit(let name, let change):
            guard let service = store.service(named: name) else { break }
            let spec = change.applied(to: service.spec)
            return send(service.updating(to: spec), .skepEdit(change), about: service, snapshot)
        case .pause(let name):
            let plan = store.service(named: name).map {
                ServiceRequest(.pause, of: $0.id).plan(in: snapshot)
            }
            guard let command = try? plan?.admitted().first?.command else { break }
            return recorded(Request(command: command), snapshot)
        case .resume(let name): return store.service(named: name).map { resume($0, snapshot) } ?? []
        case .rollBack(let name):
            guard let service = store.service(named: name),
                let rollback = try? Rollback(of: service, in: store, now: now)
            else { break }
            guard ChangePlan([rollback.command], in: snapshot).refusals.isEmpty else { break }
            reports.append(.rollbackPlanned(service, image: rollback.spec.task.container.image))
            return send(rollback.command, .rollback, about: service, snapshot)
        case .drain(let name):
            guard let node = NameBindings.node(name, in: store) else { break }
            if ChangePlan(using: [.node(node.id)], in: snapshot).refusals.isEmpty {
                drain(node, snapshot)
            }
        case .rebalance(let name):
            let only = name.flatMap { store.service(named: $0) }?.id
            let rebalance = Rebalance(RebalancePlan(store, only: only), owner: owner)
            let job = RunningJob(rebalance) { _, rebalance, _ in
                rebalance.isOver ? rebalance.items.map { .movesEnded(from: $0.move.from) } : []
            }
            add(job, now)
        case .maintain(let names, let stopped):
            guard MaintenanceRecord(in: store) == nil else { break }
            let plan = MaintenancePlan(
                nodes: names.compactMap { NameBindings.node($0, in: store) },
                command: [],
                drainOptions: .init(parallelism: 1, accepted: ["data"], stoppedInPlace: stopped),
                alreadyDegraded: Maintenance.unhealthyServices(in: snapshot).map(\.id.description),
                cluster: "",
                at: snapshot.wallTime(of: now)
            )
            maintain(plan, now)
        case .release(let action): return perform(action, snapshot)
        case .moveVolume(let volume, let name):
            guard let node = NameBindings.node(name, in: store),
                let plan = Self.plan(of: volume, to: node, in: store),
                ChangePlan(using: [.volumes(plan)], by: Requester(.volumeMove), in: snapshot)
                    .refusals.isEmpty
            else { break }
            add(RunningJob(VolumeMoveGroup([VolumeMove(plan, owner: owner)])), now)
        case .rotate(let name): rotate(name, snapshot)
        case .backUp:
            do {
                let specs = Dictionary(
                    uniqueKeysWithValues: try store.services.map {
                        ($0.id, try JSONValue(encoding: $0.spec))
                    }
                )
                let saved = try SwarmBackup(
                    store,
                    specs: specs,
                    now: now,
                    time: snapshot.wallTime(of: now)
                )
                backup = try SwarmBackup(json: Array(try OrderedJSON.compact(saved).utf8))
                try backup?.verify(against: store)
            } catch {
                preconditionFailure("skep cannot write and read a backup: \(error)")
            }
            reports.append(.backedUp)
        case .restore:
            guard let backup else { break }
            let job = RunningJob(SwarmRestore(backup, .init())) { _, restore, commands in
                restore.isOver ? [.restoreEnded(restore)] : commands.map(Report.restoreSends)
            }
            add(job, now)
        case .cancel: for id in jobs.keys { jobs[id]?.job.stop(.canceled) }
        case .crash(let count):
            requestsUntilCrash = count
            if count == 0 { crash() }
        case .recover(let cancels): return recover(cancels: cancels, snapshot)
        }
        return []
    }

    private mutating func resume(_ service: Service, _ snapshot: ClusterSnapshot) -> [Request] {
        if service.spec.canary != nil {
            return perform(.promote(service: service.name, isFull: true), snapshot)
        }
        guard UpdatePause.isPaused(service) || service.spec.marker?.kind.isRollout == true else {
            return []
        }
        let command = UpdatePause.resume(service, in: snapshot.store, now: snapshot.now)
        return send(command, Self.purpose(of: command), about: service, snapshot)
    }

    private mutating func recover(cancels: Bool, _ snapshot: ClusterSnapshot) -> [Request] {
        let (store, now) = (snapshot.store, snapshot.now)
        crash()
        let record = MaintenanceRecord(in: store)
        if var plan = record?.plan {
            plan.resume(isCommandDone: false)
            maintain(plan, now)
        }
        for node in store.nodes
        where node.marker?.kind == .drain && node.id.description != record?.plan.current?.id {
            if cancels {
                add(RunningJob(MarkerCleanup(of: node, in: store)), now)
            } else {
                drain(node, snapshot)
            }
        }
        add(RunningJob(MarkerCleanup(store)), now)
        for service in store.services where service.spec.marker?.kind == .volume {
            if !cancels, let node = service.spec.marker?.destination.flatMap({ store.node($0) }) {
                _ = perform(.moveVolume(service.name, to: node.displayName), snapshot)
            } else {
                add(RunningJob(VolumeMoveGroup([VolumeMove(aborting: service, owner: owner)])), now)
            }
        }
        _ = perform(.undoDeployment, snapshot)
        for service in store.services where service.spec.canary != nil {
            let watch = ServiceWatch(service, after: .lastUpdate, now: now, describedBy: nil)
            add(RunningJob(RolloutWatch([watch])), now)
        }
        return store.services.filter {
            $0.spec.marker?.kind.isRollout == true || $0.spec.canary != nil
        }
        .flatMap { resume($0, snapshot) }
    }

    private mutating func drain(_ node: Node, _ snapshot: ClusterSnapshot) {
        let options = SafeDrain.Options(
            for: node,
            parallelism: nil,
            isStrict: true,
            accepted: [RiskAcceptance(.data)]
        )
        let job = RunningJob(SafeDrain(node, options, owner: owner, in: snapshot.store)) {
            _,
            drain,
            _ in
            [.done, .canceled].contains(drain.phase) ? [.movesEnded(from: drain.node)] : []
        }
        add(job, snapshot.now)
    }

    private mutating func maintain(_ plan: MaintenancePlan, _ now: Moment) {
        var plan = plan
        plan.drainOptions.steadiness = .seconds(20)
        let job = RunningJob(Maintenance(plan, owner: owner)) { before, after, _ in
            guard before.drain == nil, let node = after.drain?.node else { return [] }
            return [.stopsInPlace(after.plan.drainOptions.stoppedInPlace ?? [], on: node)]
        }
        add(job, now)
    }

    private mutating func crash() { (jobs, requestsUntilCrash) = ([:], nil) }

    @discardableResult
    mutating func add(_ job: any SimulatedJob, _ now: Moment) -> Int {
        jobCount += 1
        jobs[jobCount] = (job, now)
        return jobCount
    }

    // MARK: - Requests

    static func purpose(of command: ClusterCommand) -> OperationWatch.Purpose {
        switch command {
        case .rollbackService: .rollback
        case .updateService(_, _, let spec) where spec.marker?.kind == .rollback: .rollback
        default: .operation
        }
    }

    mutating func send(
        _ command: ClusterCommand,
        _ purpose: OperationWatch.Purpose,
        about service: Service,
        _ snapshot: ClusterSnapshot
    ) -> [Request] {
        guard
            let writes = try? ChangePlan([command], in: snapshot).admitted().first?.simulatedWrites,
            let command = writes.last
        else { return [] }
        var image = service.previousSpec?.task.container.image ?? ""
        if case .updateService(_, _, let spec) = command { image = spec.task.container.image }
        let isRollback = if case .rollbackPlanned? = reports.last { true } else { false }
        let job = SentChange(service: service.id, image: image, isRollback: isRollback)
        let request = Request(command: command, purpose: purpose, job: add(job, snapshot.now))
        return writes.dropLast().map { Request(command: $0) } + recorded(request, snapshot)
    }

    /// Adds the requests that update the service's release history, and drops the requests that
    /// come after a simulated crash.
    private mutating func recorded(_ request: Request, _ snapshot: ClusterSnapshot) -> [Request] {
        var request = request
        if let flaw {
            request.command = flaw.corrupt(request.command, in: snapshot.store)
        }
        let books = ReleaseBookkeeping(
            around: request.command,
            in: snapshot.store,
            now: snapshot.now
        )
        let requests =
            (books.write.map { [Request(command: $0)] } ?? []) + [request]
            + books.removals.map { Request(command: $0) }
        guard let left = requestsUntilCrash else { return requests }
        requestsUntilCrash = left - requests.count
        if left <= requests.count { crash() }
        return Array(requests.prefix(left))
    }

    /// A move to the service's own node stands for a backup.
    private static func plan(of volume: String, to node: Node, in store: Store) -> VolumeMovePlan? {
        if let move = try? VolumeMovePlan(volume: volume, to: node, in: store) { return move }
        return try? VolumeMovePlan.all(
            for: VolumeTransfer(of: volume, .backup),
            on: node,
            in: store
        ).first
    }

    mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand,
        job id: Int,
        now: Moment
    ) {
        jobs[id]?.job.receive(result, of: command, now: now)
    }

    // MARK: - Steps

    mutating func step(_ snapshot: ClusterSnapshot) -> [Request] {
        var requests: [Request] = []
        for id in jobs.keys.sorted() {
            guard var job = jobs[id]?.job, let since = jobs[id]?.since else { continue }
            if snapshot.now - since >= Self.timeout { job.stop(.interrupted) }
            var own: [Request] = []
            jobs[id] = job.step(snapshot, &own, &reports).map { ($0, since) }
            for var request in own where jobs[id] != nil {
                let isFault = if case .fault = request.command { true } else { false }
                request.job = isFault ? nil : id
                requests += recorded(request, snapshot)
            }
        }
        return requests
    }
}
