import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Simulates a skep process that a user runs operations with.
///
/// It drives the `Operations` target as the console and the subcommands do.
struct SimulatedOperator {
    /// A request, with the context that the invariants need.
    struct Request {
        let command: ClusterCommand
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
        case commandStarted(on: NodeID)
        case waveStarted(after: [ServiceID])
        case deploymentUndone([DeploymentRecord.Baseline])
        case copyStarted(ServiceID, from: NodeID)
        case copyEnded(ServiceID, to: NodeID)
        case backedUp
        case restoreSends(ClusterCommand)
        case restoreEnded(SwarmRestore)
    }

    enum Job {
        /// A rollout command was sent. The wait begins when it is accepted.
        case sending(ServiceID, isRollback: Bool, image: String, isAccepted: Bool)
        case waiting(RolloutWatch, isRollback: Bool)
        case drain(SafeDrain)
        case rebalance(Rebalance)
        case cleanup(MarkerCleanup)
        case staged(StagedDeployment)
        case maintenance(Maintenance, rebootEnds: Moment?)
        case volume(VolumeMove, VolumeMovePlan?, copyEnds: Moment?)
        case restore(SwarmRestore)
    }

    static let interval = Duration.milliseconds(500)
    /// The simulated user's `--timeout` value.
    ///
    /// An operation that takes longer is interrupted.
    private static let timeout = Duration.seconds(200)

    var reports: [Report] = []
    private var jobs: [Int: (job: Job, since: Moment)] = [:]
    private(set) var jobCount = 0
    private var requestsUntilCrash: Int?
    /// The contents of the backup file, which outlasts a crash.
    private var backup: SwarmBackup?

    var isIdle: Bool { jobs.isEmpty }

    // MARK: - User actions

    mutating func perform(_ action: OperatorAction, _ snapshot: ClusterSnapshot) -> [Request] {
        let (store, now) = (snapshot.store, snapshot.now)
        switch action {
        case .edit(let name, let change):
            guard let service = store.service(named: name) else { break }
            var spec = change.applied(to: service.spec)
            if service.updateStatus?.state == .updating {
                spec = UpdatePause.supervised(spec, of: service, in: store, now: now)
            }
            return send(service.updating(to: spec), .skepEdit(change), about: service, snapshot)
        case .pause(let name):
            guard let service = store.service(named: name), UpdatePause.canPause(service) else {
                break
            }
            return recorded(Request(command: UpdatePause.pause(service)), snapshot)
        case .resume(let name): return store.service(named: name).map { resume($0, snapshot) } ?? []
        case .rollBack(let name):
            guard let service = store.service(named: name),
                let rollback = try? Rollback(of: service, in: store, now: now)
            else { break }
            reports.append(.rollbackPlanned(service, image: rollback.spec.task.container.image))
            return send(rollback.command, .rollback, about: service, snapshot)
        case .drain(let name):
            guard let node = NameBindings.node(name, in: store) else { break }
            add(.drain(SafeDrain(node, parallelism: 1, in: store)), now)
        case .rebalance(let name):
            let only = name.flatMap { store.service(named: $0) }?.id
            add(.rebalance(Rebalance(RebalancePlan(store, only: only))), now)
        case .maintain(let names, let stopped):
            guard MaintenanceRecord(in: store) == nil else { break }
            let plan = MaintenancePlan(
                nodes: names.compactMap { NameBindings.node($0, in: store) },
                command: [],
                manner: .init(parallelism: 1, accepted: [], stoppedInPlace: stopped),
                lame: Maintenance.unhealthyServices(in: snapshot).map(\.id.description),
                cluster: "",
                at: snapshot.wallTime(of: now)
            )
            maintain(plan, now)
        case .release(let action): return perform(action, snapshot)
        case .moveVolume(let volume, let name):
            guard let node = NameBindings.node(name, in: store),
                let plan = try? VolumeMovePlan(volume: volume, to: node, in: store)
            else { break }
            add(.volume(VolumeMove(plan, owner: "skep-\(jobCount)"), plan, copyEnds: nil), now)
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
        case .restore: if let backup { add(.restore(SwarmRestore(backup, .init())), now) }
        case .cancel: cancelMoves()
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
            add(
                cancels
                    ? .cleanup(MarkerCleanup(of: node, in: store))
                    : .drain(SafeDrain(node, parallelism: 1, in: store)),
                now
            )
        }
        add(.cleanup(MarkerCleanup(store)), now)
        for service in store.services where service.spec.marker?.kind == .volume {
            if !cancels, let node = service.spec.marker?.destination.flatMap({ store.node($0) }) {
                _ = perform(.moveVolume(service.name, to: node.displayName), snapshot)
            } else {
                add(
                    .volume(
                        VolumeMove(aborting: service, owner: "skep-\(jobCount)"),
                        nil,
                        copyEnds: nil
                    ),
                    now
                )
            }
        }
        _ = perform(.undoDeployment, snapshot)
        for service in store.services where service.spec.canary != nil {
            add(
                .waiting(
                    RolloutWatch([
                        ServiceWatch(service, after: .lastUpdate, now: now, describedBy: nil)
                    ]),
                    isRollback: false
                ),
                now
            )
        }
        return store.services.filter {
            $0.spec.marker?.kind.isRollout == true || $0.spec.canary != nil
        }
        .flatMap { resume($0, snapshot) }
    }

    private mutating func maintain(_ plan: MaintenancePlan, _ now: Moment) {
        let maintenance = Maintenance(plan, owner: "skep-\(jobCount)", steadiness: .seconds(20))
        add(.maintenance(maintenance, rebootEnds: nil), now)
    }

    private mutating func cancelMoves() {
        for (id, entry) in jobs {
            switch entry.job {
            case .drain(var drain):
                drain.cancel()
                jobs[id]?.job = .drain(drain)
            case .rebalance(var rebalance):
                rebalance.cancel()
                jobs[id]?.job = .rebalance(rebalance)
            case .volume(var move, let plan, _):
                move.abort(because: "canceled")
                jobs[id]?.job = .volume(move, plan, copyEnds: nil)
            default: break
            }
        }
    }

    private mutating func crash() { (jobs, requestsUntilCrash) = ([:], nil) }

    @discardableResult
    mutating func add(_ job: Job, _ now: Moment) -> Int {
        jobCount += 1
        jobs[jobCount] = (job, now)
        return jobCount
    }

    // MARK: - Requests

    private static func purpose(of command: ClusterCommand) -> OperationWatch.Purpose {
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
        var image = service.previousSpec?.task.container.image ?? ""
        if case .updateService(_, _, let spec) = command { image = spec.task.container.image }
        let isRollback = if case .rollbackPlanned? = reports.last { true } else { false }
        let job = Job.sending(service.id, isRollback: isRollback, image: image, isAccepted: false)
        let request = Request(command: command, purpose: purpose, job: add(job, snapshot.now))
        return recorded(request, snapshot)
    }

    /// Adds the requests that update the service's release history, and drops the requests that
    /// come after a simulated crash.
    private mutating func recorded(_ request: Request, _ snapshot: ClusterSnapshot) -> [Request] {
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

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, job id: Int, now: Moment) {
        switch jobs[id]?.job {
        case .sending(let service, let isRollback, let image, _):
            jobs[id]?.job = .sending(
                service,
                isRollback: isRollback,
                image: image,
                isAccepted: true
            )
            if case .failure = result { jobs[id] = nil }
        case .waiting(var watch, let isRollback):
            watch.receive(result, now: now)
            jobs[id]?.job = .waiting(watch, isRollback: isRollback)
        case .drain(var drain):
            drain.receive(result, now: now)
            jobs[id]?.job = .drain(drain)
        case .rebalance(var rebalance):
            rebalance.receive(result, now: now)
            jobs[id]?.job = .rebalance(rebalance)
        case .cleanup(var cleanup):
            cleanup.receive(result, now: now)
            jobs[id]?.job = .cleanup(cleanup)
        case .staged(var deployment):
            deployment.receive(result, now: now)
            jobs[id]?.job = .staged(deployment)
        case .maintenance(var maintenance, let end):
            maintenance.receive(result, now: now)
            jobs[id]?.job = .maintenance(maintenance, rebootEnds: end)
        case .volume(var move, let plan, let end):
            move.receive(result, now: now)
            jobs[id]?.job = .volume(move, plan, copyEnds: end)
        case .restore(var restore):
            restore.receive(result, now: now)
            jobs[id]?.job = .restore(restore)
        case nil: break
        }
    }

    // MARK: - Steps

    mutating func step(_ snapshot: ClusterSnapshot) -> [Request] {
        var requests: [Request] = []
        for id in jobs.keys.sorted() {
            guard let (job, since) = jobs[id] else { continue }
            var commands: [ClusterCommand] = []
            let next = advance(job, snapshot, &commands)
            jobs[id] = snapshot.now - since < Self.timeout ? next.map { ($0, since) } : nil
            for command in commands where jobs[id] != nil {
                let isFault = if case .fault = command { true } else { false }
                var purpose = Self.purpose(of: command)
                // The removal of a marker is not a deployment, even if a deployment's watch sends it.
                if case .staged = job, case .updateService(let service, _, let spec) = command,
                    snapshot.store.service(service).map({
                        $0.spec.marker != nil && $0.userSpec == spec
                    }) != true
                {
                    purpose = .deployment(spec.withoutMarker)
                }
                if case .volume(_, let plan, _) = job { purpose = .volumeMove(plan) }
                let request = Request(command: command, purpose: purpose, job: isFault ? nil : id)
                requests += recorded(request, snapshot)
            }
        }
        return requests
    }

    /// Advances an operation by one step and returns its new state, or `nil` when it has finished.
    private mutating func advance(
        _ job: Job,
        _ snapshot: ClusterSnapshot,
        _ commands: inout [ClusterCommand]
    ) -> Job? {
        let (store, now) = (snapshot.store, snapshot.now)
        if case .maintenance(let maintenance, let end) = job {
            return advance(maintenance, rebootEnds: end, snapshot, &commands)
        }
        guard snapshot.lostContact == nil else { return job }
        switch job {
        case .sending(let id, let isRollback, let image, true):
            guard let service = store.service(id), service.spec.task.container.image == image else {
                return nil
            }
            let watch = ServiceWatch(service, after: .change, now: now, describedBy: nil)
            return .waiting(RolloutWatch([watch]), isRollback: isRollback)
        case .waiting(var watch, let isRollback):
            commands = watch.supervise(snapshot)
            let isReported = watch.services[0].state == .done
            _ = watch.look(at: snapshot)
            if isRollback, !isReported, watch.services[0].state == .done {
                reports.append(.rollbackSucceeded(watch.services[0].id))
            }
            return watch.outcome == nil ? .waiting(watch, isRollback: isRollback) : nil
        case .drain(var drain):
            commands = drain.step(store, now: now)
            if drain.phase == .held { drain.cancel() }
            if drain.isOver { reports.append(.movesEnded(from: drain.node)) }
            return drain.isOver ? nil : .drain(drain)
        case .rebalance(var rebalance):
            commands = rebalance.step(store, now: now)
            guard rebalance.isOver else { return .rebalance(rebalance) }
            reports += rebalance.items.map { .movesEnded(from: $0.move.from) }
            return nil
        case .cleanup(var cleanup):
            commands = cleanup.step(store, now: now)
            return cleanup.isOver ? nil : .cleanup(cleanup)
        case .staged(let deployment): return advance(deployment, snapshot, &commands)
        case .volume(var move, let plan, var end):
            // As in the real command, the move takes no step during the copy.
            if let plan, move.phase == .copying {
                if end == nil { reports.append(.copyStarted(move.service, from: plan.source.id)) }
                end = end ?? now + .seconds(8)
                guard end.map({ $0 <= now }) == true else {
                    return .volume(move, plan, copyEnds: end)
                }
                reports.append(.copyEnded(move.service, to: plan.target.id))
                move.finishCopy()
            }
            commands = move.step(store, now: now)
            return move.isOver ? nil : .volume(move, plan, copyEnds: end)
        case .restore(var restore):
            commands = restore.step(store, now: now)
            reports += restore.isOver ? [.restoreEnded(restore)] : commands.map(Report.restoreSends)
            return restore.isOver ? nil : .restore(restore)
        case .sending, .maintenance: return job
        }
    }

    /// Advances a maintenance run, simulating its per-node command as a reboot.
    private mutating func advance(
        _ maintenance: Maintenance,
        rebootEnds: Moment?,
        _ snapshot: ClusterSnapshot,
        _ commands: inout [ClusterCommand]
    ) -> Job? {
        var (maintenance, end) = (maintenance, rebootEnds)
        commands = maintenance.step(snapshot)
        switch maintenance.request {
        case .checkRisks, .verify: maintenance.approve()
        case .runCommand(let node):
            maintenance.commandStarted()
            reports.append(.commandStarted(on: node))
            commands.append(.fault(.powerOff(node)))
            end = snapshot.now + .seconds(25)
        case nil: break
        }
        if end.map({ $0 <= snapshot.now }) == true,
            let node = maintenance.plan.current.flatMap({ NodeID($0.id) })
        {
            commands.append(.fault(.powerOn(node)))
            maintenance.commandEnded(status: Maintenance.connectionClosedStatus, now: snapshot.now)
            end = nil
        }
        return maintenance.isOver ? nil : .maintenance(maintenance, rebootEnds: end)
    }
}
