import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// Runs a ``DataRotation``: creates the object, and updates one service after another.
///
/// The first failure ends it, after that service is back on its earlier release. It stores nothing,
/// because each service works with either object, and the same command repeats the rotation.
package struct RotationRun: RolloutFollowing {
    private enum Phase {
        /// `isUncertain` is set after a lost response.
        case creating(isUncertain: Bool)
        case choosing
        case sending(Service)
        /// The service as it was before its update, if it can return to that.
        case watching(Service?)
        case rollingBack(Service)
        case watchingRollback
        case over
    }

    package var watch = RolloutWatch([])
    package var events: [RolloutEvent] = []
    package private(set) var failure: String?
    /// The services that have converged with the new object.
    package private(set) var updated: [ServiceWatch] = []
    /// The names of the services that have not been sent yet.
    package private(set) var remaining: [String]

    private let rotation: DataRotation
    private let data: [UInt8]
    private let text: (any RolloutDescribing)?
    private var phase = Phase.creating(isUncertain: false)
    private var failed: [ServiceWatch] = []
    private var wasWorking = false
    private var isStopped = false

    package init(
        _ rotation: DataRotation,
        data: [UInt8],
        in store: Store,
        describedBy text: (any RolloutDescribing)?
    ) {
        self.rotation = rotation
        self.data = data
        self.text = text
        remaining = rotation.users(in: store).map(\.name)
    }

    package static func dryRun(of rotation: DataRotation) -> any ForecastScript {
        // The file's content does not affect scheduling, so the forecast does not read it.
        OperationDryRun(accepted: rotation.accepted) {
            RotationRun(rotation, data: [0x78], in: $0, describedBy: nil)
        }
    }

    package var services: [ServiceWatch] { updated + (failed.isEmpty ? watch.services : failed) }
    package var isOver: Bool { outcome != nil || isStopped }
    package var isAboutToSucceed: Bool { false }
    package var sendsStackSpecs: Bool { false }
    package var status: String {
        watch.services.isEmpty ? "creating \(rotation.newName)" : watch.status
    }

    package var outcome: RolloutWatch.Outcome? {
        guard case .over = phase else { return nil }
        return failure == nil ? .done : .failed
    }

    package func isUserChange(_ command: ClusterCommand) -> Bool {
        switch phase {
        case .creating, .sending, .rollingBack: true
        case .choosing, .watching, .watchingRollback, .over: false
        }
    }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        if isStopped { return [] }
        switch phase {
        case .creating(let isUncertain):
            guard isUncertain, rotation.newID(in: snapshot.store) != nil else {
                return [rotation.creation(with: data, in: snapshot.store)]
            }
            phase = .choosing
            return step(snapshot)
        case .choosing: return chooseNext(snapshot)
        case .sending(let before): return send(before, snapshot)
        case .rollingBack(let before): return rollBack(to: before, snapshot)
        case .watching, .watchingRollback: return watch.step(snapshot)
        case .over: return []
        }
    }

    private mutating func chooseNext(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        guard rotation.newID(in: store) != nil else { return [] }
        while !remaining.isEmpty {
            guard let service = store.service(named: remaining[0]),
                !rotation.oldNames(in: service.spec).isEmpty
            else {
                remaining.removeFirst()
                continue
            }
            wasWorking =
                Readiness(of: service, in: store) >= .running
                && !Workload(of: service, in: store, now: snapshot.now).exits
            phase = .sending(service)
            return send(service, snapshot)
        }
        phase = .over
        return []
    }

    /// Uses the latest spec, because another client may change the service at the same time.
    private mutating func send(_ before: Service, _ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard let id = rotation.newID(in: snapshot.store) else {
            fail("\(rotation.newName) was removed")
            return []
        }
        guard let service = snapshot.store.service(before.id) else {
            phase = .choosing
            return []
        }
        guard rotation.oldNames(in: service.spec).isEmpty || service.isRolledBack(since: before)
        else {
            phase = .sending(service)
            return [rotation.update(of: service, to: id)]
        }
        remaining.removeFirst()
        follow(service, now: snapshot.now)
        phase = .watching(wasWorking ? before : nil)
        return []
    }

    private mutating func rollBack(to before: Service, _ snapshot: ClusterSnapshot)
        -> [ClusterCommand]
    {
        let store = snapshot.store
        guard let service = store.service(before.id) else {
            phase = .over
            return []
        }
        if service.userSpec.isSameRelease(as: before.userSpec) {
            follow(service, now: snapshot.now)
            phase = .watchingRollback
            return []
        }
        let releases = ReleaseHistory(of: service, in: store, now: snapshot.now).releases
        // Another client's release must stay.
        guard let id = rotation.newID(in: store),
            rotation.update(of: before, to: id).spec?.withoutMarker.isSameRelease(
                as: service.userSpec
            ) == true,
            let target = releases.last(where: { $0.spec.isSameRelease(as: before.userSpec) }),
            let rollback = try? Rollback(
                of: service,
                to: target.number,
                in: store,
                now: snapshot.now
            )
        else {
            phase = .over
            return []
        }
        return [rollback.command]
    }

    private mutating func follow(_ service: Service, now: Moment) {
        watch = RolloutWatch([ServiceWatch(service, after: .change, now: now, describedBy: text)])
    }

    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        switch phase {
        case .watching(let before):
            let events = watch.look(at: snapshot)
            if let outcome = watch.outcome { end(outcome, returningTo: before, in: snapshot.store) }
            return events
        case .watchingRollback:
            _ = watch.look(at: snapshot)
            if watch.outcome == .done { fail("it was rolled back") }
            if let reason = watch.failureReason {
                fail("the rollback failed too: \(reason)")
            }
            return []
        case .creating, .choosing, .sending, .rollingBack, .over: return []
        }
    }

    private mutating func end(
        _ outcome: RolloutWatch.Outcome,
        returningTo before: Service?,
        in store: Store
    ) {
        guard outcome != .done else {
            updated += watch.services
            watch = RolloutWatch([])
            phase = .choosing
            return
        }
        failed = watch.services
        fail(watch.failureReason ?? "an update failed")
        guard outcome == .failed, let before, let service = store.service(before.id),
            rotation.oldNames(in: service.userSpec).isEmpty
        else { return }
        phase = .rollingBack(before)
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>) {
        switch (phase, result) {
        case (.creating, .success): phase = .choosing
        case (.creating, .failure(let error)) where error.isTransient:
            phase = .creating(isUncertain: true)
        case (.creating(isUncertain: true), .failure(let error)) where error.status == 409: break
        case (_, .success): break
        case (_, .failure(let error)):
            guard !error.isTransient, error != .outOfSequence else { return }
            if case .creating = phase { return fail(error.message) }
            if error.status != 404 { fail(error.message) }
        }
    }

    package mutating func fail(_ reason: String) {
        failure = failure.map { "\($0); \(reason)" } ?? reason
        phase = .over
    }

    package mutating func stop(_ reason: StopReason) { isStopped = true }
}

extension Service {
    /// Whether Swarm has already rolled back an update that was sent after the given state.
    fileprivate func isRolledBack(since before: Service) -> Bool {
        isRolledBackBySwarm && updateStatus?.startedAt != before.updateStatus?.startedAt
    }
}
